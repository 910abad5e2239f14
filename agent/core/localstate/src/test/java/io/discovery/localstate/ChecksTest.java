package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.catalog.registry.CheckStatus.WARNING;
import static io.discovery.localstate.SimulatedMachine.NODE;
import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.check;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.script;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static io.discovery.localstate.SimulatedMachine.ttl;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.alerts.Risk;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ResultHandling;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requested runs, changed definitions, and where the results of checks appear. */
class ChecksTest {
  private final SimulatedMachine m = SimulatedMachine.ready();

  private void declare(CheckDefinition given) {
    m.declare("web.json", declares(service("web", given)));
  }

  /** A check that becomes critical at the second failure and is retried after a second. */
  private static CheckDefinition port(long interval, long deregisterAfter) {
    ResultHandling handling =
        new ResultHandling(
            0,
            2,
            2,
            Duration.ofSeconds(1),
            Duration.ofSeconds(deregisterAfter),
            4096,
            ResultHandling.Flaps.DEFAULT);
    return new CheckDefinition(
        "a",
        "a",
        "",
        "web",
        CRITICAL,
        tcp("a", "web").kind(),
        Duration.ofSeconds(interval),
        Duration.ofSeconds(5),
        handling);
  }

  private void report(String output) {
    m.handle(new Input.Report(m.ticket(), "a", PASSING, output));
  }

  private String output(String id) {
    return requireNonNull(m.inCatalog(id)).output();
  }

  @Test
  void aRequestRunsOnlyThePeriodicChecksOfThatService() {
    m.file(
        "web.json",
        declares(service("web", tcp("a", "web"), ttl("t", "web")), service("db", tcp("b", "db"))));
    m.finds("a", PASSING, "");
    m.finds("b", PASSING, "");
    Output requested = m.take(new Input.RunChecks("web", false));
    assertEquals(List.of("a"), requested.start().stream().map(run -> run.check().id()).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theResultOfAnEarlierRunCountsUnlessTheRequestDiscardsIt(boolean discard) {
    declare(tcp("a", "web"));
    long earlier = m.run("a").orElseThrow().number();
    assertEquals(discard ? 1 : 0, m.take(new Input.RunChecks("web", discard)).start().size());
    m.handle(new Input.Finished(earlier, PASSING, ""));
    assertEquals(discard ? CRITICAL : PASSING, m.status("a"));
  }

  @Test
  void aChangedDefinitionCancelsTheRunOfTheOldOne() {
    declare(tcp("a", "web"));
    declare(script("a", "web"));
    assertEquals(
        List.of(script("a", "web")), m.running.values().stream().map(Output.Run::check).toList());
  }

  @Test
  void aFailureAfterAChangeOfTheIntervalStillNeedsConfirmation() {
    declare(port(600, 0));
    m.finds("a", PASSING, "");
    declare(port(900, 0));
    m.finds("a", CRITICAL, "");
    assertEquals(PASSING, m.status("a"));
    assertEquals(1, m.logged("check result not confirmed yet id=a").size());
  }

  @ParameterizedTest
  @CsvSource({"60, 0, true", "0, 60, false"})
  void aChangedCriticalTimeAppliesToACheckThatIsAlreadyCritical(
      long before, long after, boolean stays) {
    declare(port(600, before));
    m.finds("a", CRITICAL, "");
    declare(port(600, after));
    m.passAndCommit(60 * SECOND);
    assertEquals(stays, m.hasService("web"));
    assertEquals(!stays, m.warnings.stream().anyMatch(line -> line.contains("id=web check=a")));
  }

  @Test
  void aRemovedCriticalCheckDoesNotDeregisterItsServiceLater() {
    declare(port(600, 60));
    m.finds("a", CRITICAL, "refused");
    m.take(new Input.RunChecks("web", false));
    m.finds("a", CRITICAL, "an output that is not written yet");
    declare(ttl("b", "web"));
    m.passAndCommit(60 * SECOND);
    assertTrue(m.hasService("web"));
  }

  @Test
  void theServiceOfAFileThatACriticalCheckHasDeregisteredReturnsWithThatCheck() {
    declare(port(600, 60));
    m.finds("a", CRITICAL, "refused");
    for (int minute = 0; minute < 3; minute++) {
      m.passAndCommit(61 * SECOND);
      assertFalse(m.hasService("web"));
      m.take(new Input.RunChecks("web", false));
      m.finds("a", CRITICAL, "refused");
    }
    assertEquals(Map.of(), m.view.checks());
    assertEquals("a", m.state.serviceReport(m.now, "web").gone().getFirst().failedCheck());
    assertEquals(1, m.warnings.stream().filter(it -> !it.contains("no result")).count());
    m.take(new Input.RunChecks("web", false));
    m.finds("a", PASSING, "");
    assertTrue(m.hasService("web"));
    assertEquals(PASSING, Objects.requireNonNull(m.inCatalog("a")).status());
  }

  @Test
  void aCheckOfPuppetsRunsIsCriticalOnlyForAServiceOfItsOwn() {
    CheckKind puppet = new CheckKind.Puppet(Duration.ofHours(1), "");
    declare(SimulatedMachine.check("own", "web", puppet));
    m.declare("node.json", declares(SimulatedMachine.check("node", "", puppet)));
    m.finds("own", CRITICAL, "the last run has failed");
    m.finds("node", CRITICAL, "the last run has failed");
    assertEquals(CRITICAL, Objects.requireNonNull(m.inCatalog("own")).status());
    assertEquals(WARNING, Objects.requireNonNull(m.inCatalog("node")).status());
  }

  @Test
  void aCheckWhoseServiceStaysMissingIsLoggedOnceAndReportedWithALikelyService() {
    m.declare("web.json", declares(service("web"), service("db", ttl("db", "db"))));
    m.declare("check.json", declares(ttl("port", "nginx")));
    m.passAndCommit(59 * SECOND);
    assertEquals(List.of(), m.warnings);
    m.passAndCommit(600 * SECOND);
    ServiceReport.Stray stray = new ServiceReport.Stray("port", "nginx", "check.json");
    assertEquals(List.of(stray.text() + "; " + stray.remedy()), m.warnings);
    assertEquals(List.of(stray), m.state.serviceReport(m.now, "web").strays());
    assertEquals(List.of(), m.state.serviceReport(m.now, "db").strays());
  }

  @Test
  void aRemovedCheckIsNotRetried() {
    declare(port(600, 0));
    m.finds("a", PASSING, "");
    m.take(new Input.RunChecks("web", false));
    m.finds("a", CRITICAL, "");
    m.remove("web.json");
    m.pass(2 * SECOND);
    assertTrue(m.running.isEmpty());
  }

  @Test
  void aScriptThatIsRemovedWhileItWaitsForASlotNeverRuns() {
    m.file(
        "many.json",
        new Declaration(
            List.of(),
            IntStream.range(0, Schedule.MAX_SCRIPTS).mapToObj(i -> script("s" + i, "")).toList()));
    declare(script("a", "web"));
    m.remove("web.json");
    m.finds("s0", PASSING, "");
    assertFalse(m.runs.containsKey("a"));
  }

  @Test
  void aDelayedOutputReachesTheCatalogWithoutAnotherResult() {
    declare(check("a", "web", new CheckKind.Ttl(Duration.ofHours(1))));
    report("first");
    report("second");
    m.passAndCommit(29 * SECOND);
    assertEquals("first", output("a"));
    m.passAndCommit(SECOND);
    assertEquals("second", output("a"));
  }

  @Test
  void measuredReportedAndDerivedResultsAreFindings() {
    declare(tcp("a", "web"));
    m.file(
        "db.json",
        declares(
            service("db", ttl("t", "db"), check("alias", "db", new CheckKind.Alias("", "web")))));
    Output measured =
        m.take(new Input.Finished(m.run("a").orElseThrow().number(), WARNING, "slow"));
    assertEquals(
        List.of("a", "alias"), measured.findings().stream().map(Output.Finding::checkId).toList());
    assertEquals(WARNING, requireNonNull(m.view.checks().get("alias")).status());
    assertEquals(
        List.of(new Output.Finding("t", PASSING, "ok", false)),
        m.take(new Input.Report(m.ticket(), "t", PASSING, "ok")).findings());
  }

  @Test
  void aChangeOfStatusIsLoggedWithTheFirstLineOfTheOutput() {
    declare(ttl("a", "web"));
    report("fine\ndetails");
    report("still fine");
    List<String> lines = m.logged("check result id=a");
    assertEquals(1, lines.size());
    assertTrue(lines.getFirst().endsWith("to=passing output=fine"));
  }

  @ParameterizedTest
  @CsvSource({"0, ''", "4, 0123 ... (10 bytes)", "10, 0123456789"})
  void outputsAreLimitedInTheCatalogUnlessNotificationsNeedThem(int bytes, String expected) {
    m.restart(new Settings(NODE, Declaration.NONE, Duration.ZERO, Duration.ZERO, 3, bytes));
    declare(tcp("a", "web"));
    m.file(
        "puppet.json",
        declares(check("puppet", "", new CheckKind.Puppet(Duration.ofHours(1), ""))));
    m.file("risks.json", declares(service(Risk.SERVICE, tcp("risk", Risk.SERVICE))));
    String whole = "0123456789";
    List.of("a", "puppet", "risk").forEach(id -> m.finds(id, WARNING, whole));
    assertEquals(expected, output("a"));
    assertEquals(whole, requireNonNull(m.view.checks().get("a")).output());
    assertEquals(whole, output("puppet"));
    assertEquals(whole, output("risk"));
  }
}
