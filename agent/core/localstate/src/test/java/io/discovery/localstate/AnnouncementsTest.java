package io.discovery.localstate;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.afterRun;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** New services that are announced after the Puppet run that creates them. */
class AnnouncementsTest {
  private static final ServiceDefinition WEB = afterRun(service("web", tcp("web_tcp", "web")));
  private static final Settings SETTINGS =
      new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7);

  private SimulatedMachine m = duringARun();

  /** A machine during a run of the Puppet agent, which has just written the service's file. */
  private static SimulatedMachine duringARun() {
    SimulatedMachine m = SimulatedMachine.ready();
    m.puppetRuns = true;
    m.file("web.json", declares(WEB));
    m.passAndCommit(SECOND);
    return m;
  }

  private static void passAndCommit(SimulatedMachine m, long seconds) {
    for (long second = 0; second < seconds; second++) {
      m.passAndCommit(SECOND);
    }
  }

  private static String reason(SimulatedMachine m) {
    return Objects.requireNonNull(m.inCatalog("announce:web")).output();
  }

  @Test
  void aServiceThatTakesThePlaceOfAnAnnouncedOneDoesNotWait() {
    m = SimulatedMachine.ready();
    m.declare("old.json", declares(service("web")));
    m.puppetRuns = true;
    m.declare(
        "new.json",
        declares(
            afterRun(new ServiceDefinition(Service.of("same", "web", 80), List.of())),
            afterRun(new ServiceDefinition(Service.of("other", "web", 81), List.of()))));
    assertTrue(m.heldBack("same"));
    m.undeclare("old.json");
    assertTrue(m.announced("same"));
    assertTrue(m.heldBack("other"));
  }

  @Test
  void aNewServiceIsRegisteredTogetherWithTheCheckThatHoldsItBack() {
    m = SimulatedMachine.ready();
    m.file("web.json", declares(WEB));
    Command.Register command = (Command.Register) m.submitted.getFirst().command();
    assertEquals(List.of("web"), command.services().stream().map(Service::id).toList());
    assertEquals(
        List.of("announce:web", "web_tcp"),
        command.checks().stream().map(Check::id).sorted().toList());
    assertEquals(1, m.submitted.size());
    m.commit();
    assertTrue(m.heldBack("web"));
    assertEquals("Announcement", Objects.requireNonNull(m.inCatalog("announce:web")).name());
    assertTrue(m.run("web_tcp").isPresent(), "its own checks run meanwhile");
  }

  @Test
  void aNewServiceIsAnnouncedAtTheEndOfTheRun() {
    m.finds("web_tcp", CheckStatus.CRITICAL, "refused");
    passAndCommit(m, 120);
    assertTrue(m.heldBack("web"));
    assertTrue(reason(m).startsWith("waiting for the end of the Puppet run, which is in progress"));
    assertEquals(m.inCatalog("announce:web"), m.view.checks().get("announce:web"));
    m.puppetRuns = false;
    passAndCommit(m, 1);
    assertTrue(m.announced("web"));
    assertNull(m.view.checks().get("announce:web"));
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
    assertFalse(m.watchRun, "no service waits, so the run is not watched");
  }

  @Test
  void aRunThatHangsHoldsBackAServiceForAtMostFiveMinutes() {
    passAndCommit(m, 298);
    assertTrue(m.heldBack("web"));
    passAndCommit(m, 1);
    assertTrue(m.announced("web"));
    assertTrue(m.notices.getLast().contains("find out why the run takes so long"));
    assertFalse(m.watchRun);
  }

  @Test
  void withoutARunANewServiceWaitsForTheSettleTime() {
    m = SimulatedMachine.ready();
    m.file("web.json", declares(WEB));
    passAndCommit(m, 9);
    assertTrue(m.heldBack("web"));
    assertEquals(
        "waiting for the end of a Puppet run, in case one starts; otherwise the wait ends after"
            + " 10.0s (settle_run)",
        reason(m));
    passAndCommit(m, 1);
    assertTrue(m.announced("web"));
  }

  @Test
  void aNewServiceWaitsForARunThatStartsWithinTheSettleTime() {
    m = SimulatedMachine.ready();
    m.file("web.json", declares(WEB));
    passAndCommit(m, 9);
    m.puppetRuns = true;
    passAndCommit(m, 100);
    assertTrue(m.heldBack("web"));
    assertTrue(reason(m).contains("which is in progress"), reason(m));
    m.puppetRuns = false;
    passAndCommit(m, 1);
    assertTrue(m.announced("web"));
  }

  @Test
  void withASettleTimeOfZeroANewServiceStillWaitsForARunInProgress() {
    Settings atOnce =
        new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, Duration.ZERO, 7);
    m = new SimulatedMachine(atOnce);
    m.boot();
    m.puppetRuns = true;
    m.file("web.json", declares(WEB));
    passAndCommit(m, 20);
    assertTrue(m.heldBack("web"));
    m.puppetRuns = false;
    passAndCommit(m, 1);
    assertTrue(m.announced("web"));
    m.file("db.json", declares(afterRun(service("db"))));
    passAndCommit(m, 1);
    assertTrue(m.announced("db"));
  }

  @Test
  void withoutReportsAboutRunsTheMaximumWaitStillApplies() {
    m = SimulatedMachine.ready();
    m.declare("web.json", declares(WEB));
    m.now = m.now + 299 * SECOND;
    m.handle(new Input.TimePassed());
    assertTrue(m.heldBack("web"));
    m.now = m.now + SECOND;
    m.handle(new Input.TimePassed());
    assertTrue(m.announced("web"));
  }

  @Test
  void aServiceThatIsAlreadyAnsweredIsNeverHeldBack() {
    m.puppetRuns = false;
    passAndCommit(m, 1);
    m.puppetRuns = true;
    m.declare(
        "web.json",
        declares(afterRun(new ServiceDefinition(Service.of("web", "web", 81), List.of()))));
    assertTrue(m.announced("web"), "with another port and without its check");
    m.files.remove("web.json");
    m.declare("other.json", declares(WEB));
    assertTrue(m.announced("web"), "in another file");
    m.restart(SETTINGS);
    m.passAndCommit(SECOND);
    assertTrue(m.announced("web"), "after a restart");
    m.undeclare("other.json");
    passAndCommit(m, 3000);
    m.declare("web.json", declares(WEB));
    assertTrue(m.announced("web"), "back after less than an hour");
    assertFalse(m.watchRun);
  }

  @Test
  void aServiceThatReturnsAfterAnHourIsNew() {
    m.puppetRuns = false;
    passAndCommit(m, 1);
    m.undeclare("web.json");
    m.passAndCommit(3600 * SECOND);
    m.declare("web.json", declares(WEB));
    assertTrue(m.heldBack("web"));
  }

  @Test
  void theNumberOfRememberedServicesIsLimited() {
    m = SimulatedMachine.ready();
    for (int i = 0; i <= Announcements.MAX_REMEMBERED; i++) {
      m.files.put("one.json", declares(service("s" + i)));
      m.take(new Input.FilesInEffect(m.files));
    }
    m.remove("one.json");
    m.file("first.json", declares(afterRun(service("s0"))));
    m.file("last.json", declares(afterRun(service("s1"))));
    assertTrue(m.view.checks().containsKey("announce:s0"), "forgotten, so new");
    assertFalse(m.view.checks().containsKey("announce:s1"));
  }

  @Test
  void aChangedAnnouncePolicyAloneSendsNoCommand() {
    m = LocalStateTest.passing();
    m.puppetRuns = true;
    m.commands = 0;
    m.file("web.json", declares(WEB));
    m.file("web.json", declares(service("web", tcp("web_tcp", "web"))));
    passAndCommit(m, 1);
    assertEquals(0, m.commands);
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
  }

  @Test
  void changingThePolicyToAtOnceEndsTheWait() {
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    assertTrue(m.announced("web"));
    assertFalse(m.watchRun);
  }

  @Test
  void afterARestartTheWaitContinuesUntilItsMaximum() {
    passAndCommit(m, 200);
    m.restart(SETTINGS);
    passAndCommit(m, 80);
    assertTrue(m.heldBack("web"));
    passAndCommit(m, 21);
    assertTrue(m.announced("web"));
  }

  @Test
  void afterARestartUnneededAnnouncementChecksAreDeregistered() {
    SimulatedMachine atOnce = duringARun();
    atOnce.files.put("web.json", declares(service("web", tcp("web_tcp", "web"))));
    atOnce.restart(SETTINGS);
    assertTrue(atOnce.announced("web"));
    SimulatedMachine gone = duringARun();
    gone.files.clear();
    gone.restart(SETTINGS);
    assertFalse(gone.hasService("web"));
    assertNull(gone.inCatalog("announce:web"));
    SimulatedMachine api = SimulatedMachine.ready();
    Check left =
        new Check("announce:x", "", CheckStatus.CRITICAL, "", "", "", "", List.of(), "", 0);
    api.apply(new Command.Register(SimulatedMachine.NODE, true, List.of(), List.of(left)));
    api.observe();
    api.commit();
    assertNull(api.inCatalog("announce:x"), "even if another client registered it");
  }

  @Test
  void aWaitingServiceIsRemovedCompletelyAndIsNewWhenItReturns() {
    m.undeclare("web.json");
    assertFalse(m.hasService("web"));
    assertNull(m.inCatalog("announce:web"));
    assertTrue(m.view.checks().isEmpty());
    assertFalse(m.watchRun);
    m.declare("web.json", declares(WEB));
    assertTrue(m.heldBack("web"));
    m.handle(new Input.DeregisterService(m.ticket(), "web"));
    assertFalse(m.hasService("web"));
    m.handle(new Input.Reloaded());
    assertTrue(m.heldBack("web"));
    m.puppetRuns = false;
    passAndCommit(m, 10);
    assertTrue(m.announced("web"));
  }

  @Test
  void newServicesAreDeterminedByTheFirstViewOfTheCatalog() {
    m.puppetRuns = false;
    passAndCommit(m, 1);
    m.state = new LocalState(SETTINGS);
    m.running.clear();
    m.file("web.json", declares(WEB));
    m.file("db.json", declares(afterRun(service("db"))));
    m.take(new Input.Restored(List.of(), List.of()));
    assertFalse(m.watchRun, "it is not known yet which services are new");
    m.pass(60 * SECOND);
    m.puppetRuns = true;
    m.observe();
    m.passAndCommit(0);
    assertTrue(m.announced("web"));
    assertTrue(m.heldBack("db"));
    assertTrue(m.watchRun);
  }

  @Test
  void aNewServiceWaitsForACheckAndForTheRunAtTheSameTime() {
    m = SimulatedMachine.ready(Duration.ofSeconds(3));
    m.puppetRuns = true;
    m.file("web.json", declares(afterRun(service("web"))));
    passAndCommit(m, 2);
    assertFalse(m.hasService("web"));
    assertNotNull(m.view.checks().get("announce:web"), "the agent's own view shows the reason");
    m.declare("check.json", declares(tcp("web_tcp", "web")));
    assertTrue(m.heldBack("web"));
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
    m.file("db.json", declares(afterRun(service("db"))));
    m.puppetRuns = false;
    passAndCommit(m, 2);
    assertTrue(m.announced("web"));
    assertFalse(m.hasService("db"), "it still settles");
    passAndCommit(m, 1);
    assertTrue(m.heldBack("db"), "no run was seen since it appeared");
    passAndCommit(m, 7);
    assertTrue(m.announced("db"));
  }

  @Test
  void aLateCheckIsRegisteredBeforeTheServiceIsAnnounced() {
    m.file("late.json", declares(ttl("web_late", "web")));
    m.puppetRuns = false;
    m.pass(SECOND);
    Output.Submission late = m.submitted.remove();
    m.take(new Input.Settled(late.number(), new CommandOutcome.Failed("lost")));
    assertEquals(List.of(), List.copyOf(m.submitted), "not before the check");
    m.pass(SECOND);
    assertTrue(m.submitted.getFirst().command() instanceof Command.Register);
    m.commit();
    assertTrue(m.announced("web"));
    assertEquals(CheckStatus.CRITICAL, m.status("web_late"));
  }

  @Test
  void aWaitingServiceIsNeverAnsweredWhenAnotherClientRemovesItsEntries() {
    m.apply(new Command.DeregisterCheck(SimulatedMachine.NAME, "announce:web"));
    m.observe();
    m.apply(new Command.DeregisterService(SimulatedMachine.NAME, "web"));
    m.observe();
    for (int i = 0; i < 30; i++) {
      m.pass(SECOND / 10);
      while (!m.submitted.isEmpty()) {
        Output.Submission next = m.submitted.remove();
        Command.Result result = m.apply(next.command());
        assertFalse(m.announced("web"), "announced by " + next);
        m.observe();
        m.take(new Input.Settled(next.number(), m.outcome(result)));
      }
    }
    assertTrue(m.heldBack("web"));
  }

  @Test
  void idsOfAnnouncementChecksAreReserved() {
    m.take(new Input.RegisterCheck(m.ticket(), ttl("announce:web", "web")));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("choose another"));
    m.take(new Input.Register(m.ticket(), service("x", ttl("announce:x", "x")), false));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("choose another"));
    m.take(new Input.DeregisterCheck(m.ticket(), "announce:web"));
    assertTrue(Objects.requireNonNull(m.refusal).message().contains("at_once"));
    m.take(new Input.Report(m.ticket(), "announce:web", CheckStatus.PASSING, ""));
    assertTrue(Objects.requireNonNull(m.refusal).message().endsWith("associated TTL"));
    m.file("bad.json", declares(ttl("announce:y", "")));
    assertContains(m.notices.getLast(), "choose another");
    m.commit();
    assertTrue(m.heldBack("web"));
    assertNull(m.inCatalog("announce:y"));
  }

  @Test
  void servicesThatAreRegisteredOverTheApiAreAnnouncedAtOnce() {
    m = SimulatedMachine.ready();
    m.puppetRuns = true;
    m.handle(new Input.Register(m.ticket(), WEB, false));
    assertTrue(m.announced("web"));
    assertFalse(m.watchRun);
  }
}
