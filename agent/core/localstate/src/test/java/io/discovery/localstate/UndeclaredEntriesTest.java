package io.discovery.localstate;

import static io.discovery.fixtures.Texts.assertStartsWith;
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
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.Session;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Services and checks in the catalog that the agent of their node does not declare. */
class UndeclaredEntriesTest {
  private static final long MAX_UNTIL_COMPARED = 2 * FullComparison.INTERVAL;

  private final SimulatedMachine m = LocalStateTest.passing();

  private static Check external(String id, String serviceId) {
    return new Check(id, id, CheckStatus.PASSING, "", "", serviceId, serviceId, List.of(), "", 0);
  }

  private void registerInCatalog(List<Service> services, List<Check> checks) {
    m.apply(new Command.Register(SimulatedMachine.NODE, true, services, checks));
    m.observe();
    m.commit();
  }

  private void pass(long nanos) {
    for (long passed = 0; passed < nanos; passed += SECOND) {
      m.passAndCommit(SECOND);
    }
  }

  @Test
  void aServiceFromTheCatalogApiStaysUntilTheNextFullComparison() {
    pass(MAX_UNTIL_COMPARED);
    long compared = m.now;
    registerInCatalog(
        List.of(Service.of("backup", "backup", 1)), List.of(external("backed_up", "backup")));
    int seconds = 0;
    while (m.hasService("backup")) {
      assertNotNull(m.inCatalog("backed_up"));
      pass(SECOND);
      seconds++;
    }
    assertTrue(m.now - compared <= MAX_UNTIL_COMPARED + SECOND, seconds + " s");
    assertNull(m.inCatalog("backed_up"));
    assertTrue(m.hasService("web"));
  }

  @Test
  void aServiceFromTheCatalogApiStaysForAtLeastAMinuteAfterTheStart() {
    registerInCatalog(List.of(Service.of("backup", "backup", 1)), List.of());
    pass(FullComparison.INTERVAL - SECOND);
    assertTrue(m.hasService("backup"));
  }

  @Test
  void theLogContainsTheReasonForADeregistrationAndTheRemedy() {
    registerInCatalog(List.of(Service.of("backup", "nightly", 1)), List.of(external("disk", "")));
    assertEquals(1, m.logged("service registered id=backup name=nightly source=catalog").size());
    pass(MAX_UNTIL_COMPARED);
    String why =
        " reason=\"not registered with this node's agent\"; register it with the agent, or in the"
            + " catalog under a node that runs no agent";
    assertEquals(
        List.of("service deregistered id=backup name=nightly" + why),
        m.logged("service deregistered"));
    assertEquals(
        List.of("check deregistered id=disk name=disk" + why), m.logged("check deregistered"));
  }

  @Test
  void aSessionWithSuchACheckStaysValidUntilTheComparison() {
    registerInCatalog(List.of(), List.of(external("holder", "")));
    Session session = Samples.session("s1", SimulatedMachine.NAME, "holder");
    m.apply(new Command.SessionCreate(session));
    pass(FullComparison.INTERVAL - SECOND);
    assertEquals(1, m.catalog.sessions().all().size());
    pass(FullComparison.INTERVAL + SECOND);
    assertNull(m.inCatalog("holder"));
    assertEquals(0, m.catalog.sessions().all().size());
  }

  @Test
  void aRemovedServiceIsDeregisteredAtOnceButNotALaterOneWithTheSameId() {
    m.undeclare("web.json");
    assertFalse(m.hasService("web"));
    registerInCatalog(List.of(Service.of("web", "web", 1)), List.of());
    pass(SECOND);
    assertTrue(m.hasService("web"));
  }

  @Test
  void aServiceThatALateCommandRestoresIsDeregisteredAtOnce() {
    m.file("db.json", declares(service("db")));
    Output.Submission late = m.submitted.remove();
    m.take(new Input.Settled(late.number(), new CommandOutcome.Failed("no answer")));
    m.passAndCommit(SECOND);
    assertTrue(m.hasService("db"));
    m.undeclare("db.json");
    assertFalse(m.hasService("db"));
    m.apply(late.command());
    m.observe();
    assertTrue(m.hasService("db"));
    pass(SECOND);
    assertFalse(m.hasService("db"));
  }

  @Test
  void aServiceWhoseFileWasRemovedDuringADowntimeIsDeregisteredAtTheStart() {
    Snapshot old = m.catalog;
    m.declare("db.json", declares(service("db")));
    Snapshot now = m.catalog;
    m.files.remove("db.json");
    m.state =
        new LocalState(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 8));
    m.take(new Input.CatalogEntry(old.index(), old.registry().node(SimulatedMachine.NAME)));
    m.take(new Input.Restored(List.of(), List.of()));
    m.take(new Input.FilesInEffect(new TreeMap<>(m.files)));
    m.catalog = now;
    m.commit();
    assertFalse(m.hasService("db"));
    assertTrue(m.hasService("web"));
  }

  @Test
  void aRestoredCheckIsDeregisteredAlthoughTheAgentHasRenamedItsService() {
    pass(2 * WriteConflicts.PAUSE);
    m.apply(new Command.DeregisterNode(SimulatedMachine.NAME));
    m.apply(
        new Command.Register(
            SimulatedMachine.NODE,
            false,
            List.of(Service.of("web", "old_name", 80)),
            List.of(external("restored", "web"))));
    m.observe();
    for (Output.Submission each : List.copyOf(m.submitted)) {
      if (each.command() instanceof Command.DeregisterCheck) {
        m.submitted.remove(each);
        m.take(new Input.Settled(each.number(), new CommandOutcome.Failed("no answer")));
      }
    }
    m.commit();
    assertNotNull(m.inCatalog("restored"));
    pass(SECOND);
    assertNull(m.inCatalog("restored"));
  }

  @Test
  void aCheckFromTheCatalogApiStaysWhenTheAgentRenamesItsService() {
    registerInCatalog(List.of(), List.of(external("probe", "web")));
    m.file("web.json", declares(new ServiceDefinition(Service.of("web", "www", 80), List.of())));
    pass(FullComparison.INTERVAL - SECOND);
    assertNotNull(m.inCatalog("probe"));
  }

  @Test
  void aRestartWithoutChangesLogsNothing() {
    m.notices.clear();
    m.restart(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 8));
    pass(MAX_UNTIL_COMPARED);
    assertEquals(List.of(), m.logged("service"));
    assertEquals(List.of(), m.logged("check registered"));
  }

  @Test
  void registrationsAndDeregistrationsAreLoggedWithTheirSource() {
    m.declare("db.json", declares(service("db", tcp("db_tcp", "db"))));
    m.declare("db.json", declares(service("db")));
    m.undeclare("db.json");
    m.handle(new Input.Register(m.ticket(), service("my db"), true));
    assertEquals(
        List.of(
            "service registered id=db name=db source=db.json",
            "check registered id=db_tcp name=db_tcp service=db source=db.json",
            "check deregistered id=db_tcp name=db_tcp source=db.json",
            "service deregistered id=db name=db source=db.json",
            "service registered id=\"my db\" name=\"my db\" source=api"),
        m.notices);
  }

  @Test
  void repeatedRepairsAreLoggedOnceUntilTheNextFullComparison() {
    for (int i = 0; i < 10; i++) {
      m.apply(new Command.DeregisterService(SimulatedMachine.NAME, "web"));
      m.observe();
      m.commit();
      pass(2 * SECOND);
    }
    assertEquals(
        List.of(
            "service registered id=web name=web source=web.json; another writer had changed or"
                + " removed it in the catalog"),
        m.logged("service registered"));
  }

  @Test
  void aFirstStartWithThousandsOfServicesDoesNotFloodTheLog() {
    ServiceDefinition[] many = new ServiceDefinition[2_000];
    for (int i = 0; i < many.length; i++) {
      many[i] = service("s" + i);
    }
    m.notices.clear();
    m.declare("many.json", declares(many));
    assertEquals(SyncNotices.MAX_LINES + 1, m.notices.size());
    assertStartsWith(
        m.notices.getLast(),
        "too many of this node's catalog entries changed to log each one; not logged:"
            + " services=1950 checks=0");
  }

  @Test
  void fullComparisonsAreLessFrequentInLargeClusters() {
    assertEquals(1, FullComparison.factor(1));
    assertEquals(1, FullComparison.factor(128));
    assertEquals(2, FullComparison.factor(129));
    assertEquals(2, FullComparison.factor(256));
    assertEquals(3, FullComparison.factor(257));
    assertEquals(7, FullComparison.factor(8192));
  }
}
