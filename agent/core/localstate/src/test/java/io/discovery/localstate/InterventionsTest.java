package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.intervention.Intervention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Temporary decisions of operators about services and nodes. */
class InterventionsTest {
  /** 2026-12-17, 13:00 UTC. */
  private static final long ONE_O_CLOCK = 1_797_512_400_000L;

  private static final long MINUTE = 60_000;
  private static final Intervention.Key WEB =
      new Intervention.Key(Intervention.Kind.MAINTENANCE, "web");
  private static final Intervention.Key NODE =
      new Intervention.Key(Intervention.Kind.MAINTENANCE, "");
  private static final Intervention.Key WEIGHT =
      new Intervention.Key(Intervention.Kind.WEIGHT, "web");

  private SimulatedMachine m = serving();

  private static SimulatedMachine serving() {
    SimulatedMachine m = SimulatedMachine.ready();
    m.declare("web.json", declares(service("web")));
    return m;
  }

  private static Intervention maintenance(Intervention.Key key, long minutes) {
    return new Intervention(
        key, 0, "new disk", "alice", ONE_O_CLOCK, ONE_O_CLOCK + minutes * MINUTE);
  }

  private static void begin(SimulatedMachine m, Intervention given) {
    m.handle(new Input.Intervene(m.ticket(), given));
  }

  private static Check checkOf(SimulatedMachine m, Intervention.Key key) {
    return Objects.requireNonNull(m.inCatalog(key.checkId()), key.checkId());
  }

  private static Service web(SimulatedMachine m) {
    return Objects.requireNonNull(Objects.requireNonNull(m.entry()).services().get("web")).value();
  }

  /** The interventions in the store after all changes. */
  private static List<Intervention> stored(SimulatedMachine m) {
    Map<String, Intervention> kept = new TreeMap<>();
    for (Output.Storing each : m.stored) {
      if (each instanceof Output.Storing.PutIntervention put) {
        kept.put(put.intervention().key().checkId(), put.intervention());
      } else if (each instanceof Output.Storing.DropIntervention drop) {
        kept.remove(drop.key().checkId());
      }
    }
    return new ArrayList<>(kept.values());
  }

  /** Kills the agent and starts it again at this wall-clock time. */
  private static void restart(SimulatedMachine m, long wallClock) {
    m.state =
        new LocalState(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 8));
    m.running.clear();
    m.submitted.clear();
    m.observe();
    m.take(new Input.FilesInEffect(new TreeMap<>(m.files)));
    assertEquals(
        List.of(),
        List.copyOf(m.submitted),
        "no command may be sent before the stored interventions are read");
    m.take(new Input.Restored(List.of(), List.of(), stored(m), wallClock));
    m.handle(new Input.TimePassed());
  }

  @Test
  void theOutputOfACheckTellsOlderVersionsTheSameAsItsDecision() {
    for (Intervention.Kind kind : Intervention.Kind.values()) {
      for (long until : List.of(20_000L, Intervention.NO_EXPIRY)) {
        Check check =
            new Intervention(new Intervention.Key(kind, "web"), 0, "", "ann", 0, until).check(null);
        assertEquals(
            new Check.Decision("ann", until, kind == Intervention.Kind.WEIGHT), check.decision());
        assertEquals(check.decision(), check.withDecision(null).decided());
      }
    }
  }

  @Test
  void maintenanceHasAReasonAnAuthorAndAnEnd() {
    begin(m, maintenance(WEB, 30));
    Check check = checkOf(m, WEB);
    assertEquals("_service_maintenance:web", check.id());
    assertEquals(CheckStatus.CRITICAL, check.status());
    assertEquals("new disk", check.notes());
    assertEquals("under maintenance by alice until 2026-12-17T13:30:00Z", check.output());
    assertEquals(check.withDecision(check.decided()), m.view.checks().get(check.id()));
    assertEquals(List.of(maintenance(WEB, 30)), m.view.interventions());
    m.passAndCommit(30 * 60 * SECOND - 1);
    assertNotNull(m.inCatalog(WEB.checkId()));
    m.passAndCommit(1);
    assertNull(m.inCatalog(WEB.checkId()));
    assertEquals(List.of(), m.view.interventions());
    assertEquals(List.of(), stored(m));
  }

  @Test
  void callersWaitUntilTheCatalogShowsTheirIntervention() {
    long begun = m.ticket();
    m.take(new Input.Intervene(begun, maintenance(WEB, 30)));
    assertFalse(m.finished.contains(begun));
    m.commit();
    assertTrue(m.finished.contains(begun));
    long ended = m.ticket();
    m.take(new Input.EndIntervention(ended, WEB));
    assertFalse(m.finished.contains(ended));
    m.commit();
    assertTrue(m.finished.contains(ended));
    assertNull(m.inCatalog(WEB.checkId()));
  }

  @Test
  void maintenanceOfANodeWithoutAnEndLastsUntilItIsEnded() {
    begin(m, new Intervention(NODE, 0, "", "", ONE_O_CLOCK, Intervention.NO_EXPIRY));
    assertEquals("no reason given", checkOf(m, NODE).notes());
    assertEquals("under maintenance until it is ended", checkOf(m, NODE).output());
    assertEquals("", checkOf(m, NODE).serviceId());
    m.passAndCommit(24 * 3600 * SECOND);
    assertNotNull(m.inCatalog("_node_maintenance"));
    m.handle(new Input.EndIntervention(m.ticket(), NODE));
    assertNull(m.inCatalog("_node_maintenance"));
  }

  @Test
  void anInterventionContinuesAfterARestartAndEndsOnTime() {
    begin(m, maintenance(WEB, 30));
    restart(m, ONE_O_CLOCK + 20 * MINUTE);
    assertEquals(CheckStatus.CRITICAL, checkOf(m, WEB).status());
    m.passAndCommit(10 * 60 * SECOND);
    assertNull(m.inCatalog(WEB.checkId()));
  }

  @Test
  void anInterventionAlsoExpiresWhileTheAgentIsStopped() {
    begin(m, maintenance(WEB, 30));
    restart(m, ONE_O_CLOCK + 40 * MINUTE);
    assertNull(m.inCatalog(WEB.checkId()));
    assertEquals(List.of(), stored(m));
  }

  @Test
  void aServiceThatIsRemovedAndDeclaredAgainIsStillUnderMaintenance() {
    begin(m, maintenance(WEB, 600));
    m.undeclare("web.json");
    assertNull(m.inCatalog(WEB.checkId()));
    m.pass(59 * 60 * SECOND);
    m.file("web.json", declares(service("web")));
    Command.Register back = (Command.Register) m.submitted.getFirst().command();
    assertTrue(
        back.checks().stream().anyMatch(check -> check.id().equals(WEB.checkId())),
        "the service must not be answered at any time");
    m.commit();
    m.passAndCommit(60 * 60 * SECOND);
    assertNotNull(m.inCatalog(WEB.checkId()));
  }

  @Test
  void aServiceThatIsDeregisteredAndRegisteredAgainIsNotUnderMaintenance() {
    m = SimulatedMachine.ready();
    m.take(new Input.Register(m.ticket(), service("web"), false));
    begin(m, maintenance(WEB, 600));
    assertNotNull(m.inCatalog(WEB.checkId()));

    m.handle(new Input.DeregisterService(m.ticket(), "web"));
    m.handle(new Input.Register(m.ticket(), service("web"), false));

    assertNull(m.inCatalog(WEB.checkId()));
    assertEquals(List.of(), stored(m));
  }

  @Test
  void interventionsOfAServiceEndAnHourAfterItsRemoval() {
    begin(m, maintenance(WEB, 600));
    m.remove("web.json");
    m.pass(60 * 60 * SECOND);
    assertEquals(List.of(), m.view.interventions());
    assertEquals(List.of(), stored(m));
  }

  @Test
  void aChangedWeightIsShownAsAPassingCheck() {
    begin(m, new Intervention(WEIGHT, 0, "", "bob", ONE_O_CLOCK, ONE_O_CLOCK + 5 * MINUTE));
    assertEquals(new Weights(0, 0), web(m).weights());
    assertEquals(CheckStatus.PASSING, checkOf(m, WEIGHT).status());
    assertEquals("drained by bob until 2026-12-17T13:05:00Z", checkOf(m, WEIGHT).output());
    begin(m, new Intervention(WEIGHT, 7, "", "bob", ONE_O_CLOCK, ONE_O_CLOCK + 5 * MINUTE));
    assertEquals(new Weights(7, 1), web(m).weights(), "the weight for warnings must not increase");
    restart(m, ONE_O_CLOCK);
    assertEquals(new Weights(7, 1), web(m).weights());
    m.passAndCommit(5 * 60 * SECOND);
    assertEquals(Weights.DEFAULT, web(m).weights());
    assertNull(m.inCatalog(WEIGHT.checkId()));
  }

  @Test
  void invalidRequestsAreRefusedWithARemedy() {
    m.take(
        new Input.Intervene(
            m.ticket(),
            maintenance(new Intervention.Key(Intervention.Kind.MAINTENANCE, "wbe"), 30)));
    assertEquals(
        new Output.Refusal(
            true,
            "Unknown service \"wbe\": No service registered with ID \"wbe\";"
                + " /v1/agent/services lists the known ids"),
        m.refusal);
    begin(m, maintenance(WEB, 30));
    m.take(new Input.DeregisterCheck(m.ticket(), WEB.checkId()));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("maint -disable"));
    m.take(new Input.RegisterCheck(m.ticket(), tcp("_node_maintenance", "")));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("choose another"));
    m.take(new Input.Report(m.ticket(), WEB.checkId(), CheckStatus.PASSING, ""));
    assertTrue(Objects.requireNonNull(m.refusal).message().endsWith("associated TTL"));
  }

  @Test
  void maintenanceWithoutAnEndOutlastsTheOneThatItReplaces() {
    begin(m, maintenance(WEB, 1));
    Intervention endless = new Intervention(WEB, 0, "", "bob", ONE_O_CLOCK, Intervention.NO_EXPIRY);
    begin(m, endless);
    m.pass(120 * SECOND);
    assertEquals(List.of(endless), m.view.interventions());
    assertTrue(m.logged("intervention begun").getLast().contains("by bob"));
  }

  @Test
  void maintenanceOfARemovedServiceCanBeEndedOnce() {
    begin(m, maintenance(WEB, 30));
    m.remove("web.json");
    m.take(new Input.EndIntervention(m.ticket(), WEB));
    assertEquals(List.of(), stored(m));
    assertEquals(1, m.logged("intervention ended").size());
    m.take(new Input.EndIntervention(m.ticket(), WEB));
    assertTrue(Objects.requireNonNull(m.refusal).unknown());
  }

  @Test
  void maintenanceOfAServiceThatIsMissingAfterARestartEndsAnHourLater() {
    begin(m, maintenance(WEB, 600));
    m.files.clear();
    restart(m, ONE_O_CLOCK);
    m.commit();
    m.pass(3599 * SECOND);
    assertEquals(1, stored(m).size());
    m.pass(SECOND);
    assertEquals(List.of(), stored(m));
  }
}
