package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.localstate.SimulatedMachine.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ResultHandling;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A machine that returns is the same machine, however it has ended. */
class ResumptionTest {
  private static final Settings SETTINGS =
      new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7);
  private static final Duration TTL = Duration.ofHours(26);
  private static final Duration DEREGISTER = Duration.ofHours(1);

  enum End {
    RESTART(true, true, 2),
    LONG_STOP(true, true, 600),
    REBOOT(true, false, 20),
    KILL(false, true, 5),
    POWER_LOSS(false, false, 60);

    final boolean orderly;
    final boolean sameBoot;
    final int seconds;

    End(boolean orderly, boolean sameBoot, int seconds) {
      this.orderly = orderly;
      this.sameBoot = sameBoot;
      this.seconds = seconds;
    }
  }

  private final SimulatedMachine m = SimulatedMachine.ready();

  /** The probe is one that would hide a dead program longest. */
  ResumptionTest() {
    ResultHandling handling =
        new ResultHandling(0, 3, 3, Duration.ZERO, DEREGISTER, 100, ResultHandling.Flaps.DEFAULT);
    Duration second = Duration.ofSeconds(1);
    CheckKind tcp = new CheckKind.Tcp("localhost", 80);
    m.file(
        "web.json",
        SimulatedMachine.declares(
            SimulatedMachine.afterRun(
                SimulatedMachine.service(
                    "web",
                    new CheckDefinition(
                        "port", "", "", "web", PASSING, tcp, second, second, handling),
                    SimulatedMachine.check("backup", "web", new CheckKind.Ttl(TTL))))));
    report(PASSING);
    probe(PASSING, 15);
  }

  private void report(CheckStatus status) {
    m.take(new Input.Report(m.ticket(), "backup", status, "done"));
  }

  private void probe(CheckStatus status, long seconds) {
    for (long end = m.now + seconds * SECOND; m.now < end; m.pass(SECOND)) {
      m.run("port").ifPresent(_ -> m.ends("port", status, ""));
      m.commit();
    }
  }

  /** The new process has no server yet, and a run of Puppet is in progress. */
  private void comesBackFrom(End end) {
    Resumption next = m.stop(end.orderly, end.sameBoot, Duration.ofSeconds(end.seconds));
    if (end.orderly && end != End.RESTART) {
      m.apply(new Command.DeregisterNode(SimulatedMachine.NAME));
    }
    m.puppetRuns = true;
    m.start(SETTINGS, next);
  }

  private CheckStatus status(String id) {
    return Objects.requireNonNull(m.view.checks().get(id)).status();
  }

  private boolean isStarting() {
    return isStarting("port");
  }

  private boolean isStarting(String id) {
    return m.state.serviceReport(m.now, "web").declared().getFirst().checks().stream()
        .anyMatch(it -> it.check().id().equals(id) && it.starting());
  }

  @ParameterizedTest
  @EnumSource
  void anAnnouncedServiceIsNotNew(End end) {
    comesBackFrom(end);
    assertEquals(Set.of("backup", "port"), m.view.checks().keySet());
  }

  @ParameterizedTest
  @EnumSource
  void aReportLastsUntilItsTtlEnds(End end) {
    report(PASSING);
    long expiry = m.now + TTL.toNanos();
    probe(PASSING, 61);
    comesBackFrom(end);
    comesBackFrom(end);
    m.start(SETTINGS, m.stop(true, false, Duration.ofNanos(expiry - m.now - SECOND)));
    assertEquals(PASSING, status("backup"));
    m.start(SETTINGS, m.stop(true, true, Duration.ofSeconds(1)));
    assertEquals(CRITICAL, status("backup"));
  }

  @ParameterizedTest
  @EnumSource
  void aReportedFailureIsNotForgotten(End end) {
    report(CRITICAL);
    comesBackFrom(end);
    m.observe();
    assertEquals(CRITICAL, status("backup"));
  }

  @ParameterizedTest
  @EnumSource
  void onlyAfterARestartAProbeIsHealthyBeforeItHasRun(End end) {
    comesBackFrom(end);
    m.observe();
    CheckStatus expected = end == End.RESTART ? PASSING : CRITICAL;
    assertEquals(expected, status("port"));
    m.finds("port", CRITICAL, "");
    assertEquals(expected, m.status("port"));
  }

  @ParameterizedTest
  @EnumSource(names = "RESTART", mode = EnumSource.Mode.EXCLUDE)
  void aProgramHasNotFailedWhileItMayBeStarting(End end) {
    comesBackFrom(end);
    assertTrue(isStarting());
    probe(CRITICAL, 600);
    comesBackFrom(End.RESTART);
    probe(CRITICAL, 290);
    assertTrue(isStarting());
    probe(CRITICAL, 10);
    assertFalse(isStarting());
  }

  @ParameterizedTest
  @CsvSource({"60, true", "300, false"})
  void aFailureOutlastsARebootUnlessTheShutdownMayHaveCausedIt(int seconds, boolean starting) {
    probe(CRITICAL, seconds);
    comesBackFrom(End.REBOOT);
    assertEquals(starting, isStarting());
  }

  @Test
  void aReportThatARestartMayHaveLostIsNoFailure() {
    m.pass(TTL.toNanos() - 16 * SECOND);
    comesBackFrom(End.RESTART);
    assertEquals(CRITICAL, status("backup"));
    assertTrue(isStarting("backup"));
  }

  @Test
  void aRebootFromAVersionWithoutCheckpointsMakesNoServiceNew() {
    comesBackFrom(End.REBOOT);
    m.start(SETTINGS, Resumption.UPGRADE);
    m.observe();
    assertEquals(Set.of("backup", "port"), m.view.checks().keySet());
  }

  @ParameterizedTest
  @CsvSource({"id-1, PASSING", "reinstalled, CRITICAL"})
  void withoutACheckpointOnlyAReportOfTheSameNodeComesFromTheCatalog(String id, CheckStatus ttl) {
    Node node = new Node(SimulatedMachine.NAME, id, "10.0.0.1", new TreeMap<>(), new TreeMap<>());
    m.start(new Settings(node, Declaration.NONE, Duration.ZERO, 7), Resumption.FIRST_START);
    m.observe();
    assertEquals(ttl, status("backup"));
  }

  @Test
  void aProgramThatHasStartedCanFail() {
    comesBackFrom(End.REBOOT);
    probe(PASSING, 2);
    probe(CRITICAL, 5);
    assertFalse(isStarting());
  }

  @Test
  void aRestartDoesNotPostponeTheDeregistration() {
    probe(CRITICAL, DEREGISTER.toSeconds() - 10);
    comesBackFrom(End.RESTART);
    assertFalse(isStarting());
    probe(CRITICAL, 20);
    assertEquals(Set.of(), m.view.services().keySet());
  }

  @Test
  void aFlappingCheckStillFlapsAfterARestart() {
    for (int i = 0; i < 10; i++) {
      report(i % 2 == 0 ? CRITICAL : PASSING);
    }
    comesBackFrom(End.RESTART);
    assertEquals(Set.of("backup"), m.view.flapping());
  }

  @Test
  void reportsThatOnlyRenewTheTtlAreStoredOnceAMinute() {
    int before = m.checkpoints;
    for (int i = 0; i < 120; i++) {
      report(PASSING);
      probe(PASSING, 1);
    }
    assertEquals(before + 2, m.checkpoints);
  }
}
