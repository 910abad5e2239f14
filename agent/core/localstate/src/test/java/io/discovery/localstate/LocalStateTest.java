package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.script;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LocalStateTest {

  private SimulatedMachine m = passing();

  @Test
  void aServiceIsRegisteredTogetherWithItsCheckWhichRunsAtOnce() {
    m = SimulatedMachine.ready();
    m.commands = 0;
    m.file("web.json", declares(service("web", tcp("web_tcp", "web"))));
    assertEquals(1, m.commands);
    assertTrue(m.run("web_tcp").isPresent());
    m.commit();
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"), "the initial status");
    m.finds("web_tcp", CheckStatus.PASSING, "TCP connect localhost:8140: Success");
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertEquals(List.of(), List.copyOf(m.submitted));
  }

  @Test
  void anUnchangedResultSendsNoCommand() {
    m.commands = 0;
    m.pass(13 * SECOND);
    m.finds("web_tcp", CheckStatus.PASSING, "ok");
    assertEquals(0, m.commands);
  }

  @Test
  void aServiceWhoseFileIsRemovedIsDeregisteredWithItsChecks() {
    m.pass(13 * SECOND);
    assertTrue(m.run("web_tcp").isPresent());
    m.remove("web.json");
    assertFalse(m.run("web_tcp").isPresent());
    m.commit();
    assertFalse(m.hasService("web"));
    assertNull(m.status("web_tcp"));
    assertTrue(m.view.services().isEmpty());
    assertTrue(m.view.checks().isEmpty());
  }

  @Test
  void aCheckWithoutItsServiceIsPending() {
    m = SimulatedMachine.ready();
    m.declare("check.json", declares(tcp("web_tcp", "web")));
    assertFalse(m.run("web_tcp").isPresent());
    assertNull(m.status("web_tcp"));
    assertEquals(Map.of("web_tcp", "web"), m.view.pending());
    m.file("web.json", declares(service("web")));
    assertTrue(m.run("web_tcp").isPresent());
    m.commit();
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
    assertTrue(m.view.pending().isEmpty());
    m.undeclare("web.json");
    assertEquals(Map.of("web_tcp", "web"), m.view.pending());
    assertNull(m.status("web_tcp"));
    assertFalse(m.run("web_tcp").isPresent());
    assertEquals(List.of(), m.warnings);
  }

  @Test
  void anUnchangedCheckKeepsStateAndTimerOverAReload() {
    long due = m.wakeAt;
    m.file("other.json", declares(service("other")));
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    assertFalse(m.run("web_tcp").isPresent());
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertEquals(due, m.wakeAt);
  }

  @Test
  void aChangedCheckGetsItsInitialStatusAndRunsAtOnce() {
    m.file("web.json", declares(service("web", script("web_tcp", "web"))));
    assertTrue(m.run("web_tcp").isPresent());
    m.commit();
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
    assertEquals("script", Objects.requireNonNull(m.inCatalog("web_tcp")).type());
  }

  @Test
  void aCheckWithAChangedIntervalKeepsItsStatusAndRunsAtOnce() {
    CheckDefinition was = tcp("web_tcp", "web");
    Duration interval = was.interval().plusSeconds(5);
    CheckDefinition is =
        new CheckDefinition(
            "web_tcp", was.name(), "", "web", was.initialStatus(), was.kind(), interval, interval);
    m.declare("web.json", declares(service("web", is)));
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertTrue(m.run("web_tcp").isPresent());
  }

  @Test
  void aCheckKeepsItsStatusOverARestartAndRunsAtOnce() {
    m.restart(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 8));
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertEquals("ok", Objects.requireNonNull(m.view.checks().get("web_tcp")).output());
    assertTrue(m.run("web_tcp").isPresent());
  }

  @Test
  void aCheckKeepsItsStatusIfTheCatalogIsReadAfterTheFiles() {
    m.state =
        new LocalState(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 8));
    m.running.clear();
    m.file("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.take(new Input.Restored(List.of(), List.of()));
    assertEquals(
        List.of(),
        List.copyOf(m.submitted),
        "no command may be sent before the first view of the catalog");
    m.observe();
    m.commit();
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
  }

  @Test
  void nothingIsDeregisteredBeforeFilesAndStoreAreRead() {
    m.state =
        new LocalState(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 8));
    m.observe();
    m.take(new Input.Restored(List.of(), List.of()));
    m.passAndCommit(120 * SECOND);
    assertTrue(m.hasService("web"));
    m.undeclare("web.json");
    assertFalse(m.hasService("web"));
  }

  @Test
  void theClustersOwnCheckIsNeverChanged() {
    Check serf = Samples.alive();
    m.apply(new Command.Register(SimulatedMachine.NODE, true, List.of(), List.of(serf)));
    m.observe();
    m.passAndCommit(120 * SECOND);
    assertEquals(serf, m.inCatalog(Check.SERF_HEALTH));
    m.declare("serf.json", declares(tcp(Check.SERF_HEALTH, "")));
    assertEquals(serf, m.inCatalog(Check.SERF_HEALTH));
    assertTrue(m.notices.getLast().contains("choose another"), m.notices.toString());
  }

  @Test
  void entriesThatAnotherClientRemovedAreRegisteredAgain() {
    m.apply(new Command.DeregisterService(SimulatedMachine.NAME, "web"));
    m.observe();
    m.commit();
    m.passAndCommit(SECOND);
    assertTrue(m.hasService("web"));
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    m.apply(new Command.DeregisterNode(SimulatedMachine.NAME));
    m.observe();
    m.passAndCommit(SECOND);
    assertEquals(CheckStatus.PASSING, m.status("web_tcp"));
    assertNotNull(m.entry());
  }

  @Test
  void aConflictingWriterIsCorrectedOnlyOnceASecond() {
    m.pass(SECOND);
    m.commands = 0;
    for (int i = 0; i < 1000; i++) {
      Service other = Service.of("web", "web", 4711);
      m.apply(new Command.Register(SimulatedMachine.NODE, true, List.of(other), List.of()));
      m.observe();
      m.passAndCommit(SECOND / 100);
    }
    assertTrue(m.commands >= 9 && m.commands <= 11, m.commands + " commands in 10 seconds");
    m.passAndCommit(SECOND);
    assertEquals(
        List.of(80),
        Objects.requireNonNull(m.entry()).services().values().stream()
            .map(service -> service.value().port())
            .toList());
  }

  @Test
  void aNewServiceWithoutACheckIsRegisteredAfterTheSettleTime() {
    m = SimulatedMachine.ready(Duration.ofSeconds(3));
    m.declare("web.json", declares(service("web")));
    m.passAndCommit(2 * SECOND);
    assertFalse(m.hasService("web"));
    m.passAndCommit(SECOND);
    assertTrue(m.hasService("web"));
  }

  @Test
  void aSettlingServiceIsRegisteredTogetherWithItsFirstCheck() {
    m = SimulatedMachine.ready(Duration.ofSeconds(3));
    m.file("web.json", declares(service("web")));
    m.pass(SECOND);
    m.declare("check.json", declares(tcp("web_tcp", "web")));
    assertTrue(m.hasService("web"));
    assertEquals(CheckStatus.CRITICAL, m.status("web_tcp"));
  }

  @Test
  void servicesWithChecksOrInTheCatalogDoNotSettle() {
    m = SimulatedMachine.ready(Duration.ofSeconds(3));
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    assertTrue(m.hasService("web"));
    m.declare("web.json", declares(service("web")));
    m.restart(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ofSeconds(3), 1));
    assertTrue(m.hasService("web"));
    assertNull(m.status("web_tcp"));
  }

  @Test
  void aTtlCheckWithoutAReportBecomesCriticalAndKeepsItsLastOutput() {
    m = SimulatedMachine.ready();
    m.declare("web.json", declares(service("web", ttl("web_ttl", "web"))));
    assertTrue(m.running.isEmpty());
    m.handle(new Input.Report(m.ticket(), "web_ttl", CheckStatus.PASSING, "fine"));
    assertEquals(CheckStatus.PASSING, m.status("web_ttl"));
    m.passAndCommit(19 * SECOND);
    assertEquals(CheckStatus.PASSING, m.status("web_ttl"));
    m.passAndCommit(SECOND);
    assertEquals(CheckStatus.CRITICAL, m.status("web_ttl"));
    assertEquals(
        "TTL expired (last output before timeout follows): fine",
        Objects.requireNonNull(m.inCatalog("web_ttl")).output());
  }

  @Test
  void otherReportsAreRefusedWithTheMessageThatClientsRecognise() {
    m.take(new Input.Report(m.ticket(), "nope", CheckStatus.PASSING, ""));
    assertEquals(
        new Output.Refusal(true, "CheckID \"nope\" does not have associated TTL"), m.refusal);
    m.take(new Input.Report(m.ticket(), "web_tcp", CheckStatus.PASSING, ""));
    assertEquals(
        new Output.Refusal(false, "CheckID \"web_tcp\" does not have associated TTL"), m.refusal);
  }

  @Test
  void aChangingOutputIsWrittenToTheCatalogAtMostEveryThirtySeconds() {
    m.commands = 0;
    m.pass(13 * SECOND);
    for (int i = 0; i < 60; i++) {
      m.finds("web_tcp", CheckStatus.PASSING, "it is " + m.now);
      m.passAndCommit(10 * SECOND);
    }
    assertTrue(m.commands >= 19 && m.commands <= 21, m.commands + " commands in 10 minutes");
    String here = Objects.requireNonNull(m.view.checks().get("web_tcp")).output();
    m.finds("web_tcp", CheckStatus.WARNING, "warned");
    assertEquals(
        CheckStatus.WARNING, m.status("web_tcp"), "a changed status must be written at once");
    assertTrue(here.startsWith("it is "));
  }

  @Test
  void aSlowRunIsNotStartedTwiceAndDoesNotDelayOthers() {
    m = SimulatedMachine.ready();
    CheckDefinition slow = script("slow", "");
    m.file("checks.json", declares(slow, script("quick", "")));
    long first = m.run("slow").orElseThrow().number();
    int quickRuns = 0;
    for (int second = 0; second < 14; second++) {
      if (m.run("quick").isPresent()) {
        m.finds("quick", CheckStatus.PASSING, "");
        quickRuns++;
      }
      m.pass(SECOND);
      assertEquals(first, m.run("slow").orElseThrow().number());
    }
    assertTrue(quickRuns >= 2, quickRuns + " runs");
  }

  @Test
  void aRunWithoutAResultIsCancelledAndCountsAsCritical() {
    m = SimulatedMachine.ready();
    m.file("check.json", declares(script("lost", "")));
    long first = m.run("lost").orElseThrow().number();
    m.pass(15 * SECOND);
    assertFalse(m.running.containsKey(first));
    m.handle(new Input.Finished(first, CheckStatus.PASSING, "late"));
    assertEquals(CheckStatus.CRITICAL, m.status("lost"));
    assertTrue(
        Objects.requireNonNull(m.inCatalog("lost"))
            .output()
            .startsWith("The check returned no result"));
  }

  @Test
  void theNumberOfConcurrentScriptsIsLimited() {
    m = SimulatedMachine.ready();
    CheckDefinition[] checks = new CheckDefinition[100];
    for (int i = 0; i < checks.length; i++) {
      checks[i] = script("check" + i, "");
    }
    m.file("checks.json", declares(checks));
    assertEquals(Schedule.MAX_SCRIPTS, m.running.size());
    int ended = 0;
    while (!m.running.isEmpty()) {
      m.ends(m.running.values().iterator().next().check().id(), CheckStatus.PASSING, "");
      ended++;
      assertTrue(m.running.size() <= Schedule.MAX_SCRIPTS);
    }
    assertEquals(100, ended);
  }

  @Test
  void runsOfChecksDeclaredTogetherAreSpreadOverTheInterval() {
    m = SimulatedMachine.ready();
    CheckDefinition[] checks = new CheckDefinition[200];
    for (int i = 0; i < checks.length; i++) {
      checks[i] = tcp("check" + i, "");
    }
    m.file("checks.json", declares(checks));
    List.copyOf(m.running.values())
        .forEach(run -> m.ends(run.check().id(), CheckStatus.PASSING, ""));
    m.pass(15 * SECOND);
    List.copyOf(m.running.values())
        .forEach(run -> m.ends(run.check().id(), CheckStatus.PASSING, ""));
    int most = 0;
    int all = 0;
    for (int second = 0; second < 10; second++) {
      m.pass(SECOND);
      most = Math.max(most, m.running.size());
      all += m.running.size();
      List.copyOf(m.running.values())
          .forEach(run -> m.ends(run.check().id(), CheckStatus.PASSING, ""));
    }
    assertEquals(200, all, "each once per interval");
    assertTrue(most < 40, most + " in one second");
  }

  /** A machine with one service whose check passes. */
  static SimulatedMachine passing() {
    SimulatedMachine m = SimulatedMachine.ready();
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.finds("web_tcp", CheckStatus.PASSING, "ok");
    m.notices.clear();
    return m;
  }
}
