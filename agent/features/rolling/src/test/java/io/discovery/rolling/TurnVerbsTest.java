package io.discovery.rolling;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.command.VerbRun;
import io.discovery.fixtures.Await;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.Turn;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The exit statuses and answers of {@code rolling} for scripts, and of {@code rolling change}. */
@Timeout(120)
class TurnVerbsTest {
  private static final String GO = "discovery: the turn has come";
  private static final String REPORT =
      "{'Outcome': '%s', 'Result': {'Services': ['web'], 'Resources': ['File[/a]'], 'Failure':"
          + " '%s'}}";

  @AutoClose private final FeatureAgent agent;
  private final OtherMachines others;
  private final Path data;

  TurnVerbsTest(@TempDir Path data) {
    this.data = data;
    agent = new FeatureAgent(new RollingFeature(), data);
    agent.registerLocal("{'Name': 'web'}");
    others = new OtherMachines(agent);
    others.register("web2");
  }

  private String options() {
    return "-grace=0s -min-healthy=0s " + agent.addressOption();
  }

  private VerbRun rolling(String words) {
    return VerbRun.of(new RollingFeature(), ("rolling " + options() + " " + words).strip());
  }

  /** Runs {@code rolling change} with these lines as its input. */
  private VerbRun change(String... lines) {
    return changeWithin("5m", lines);
  }

  private VerbRun changeWithin(String wait, String... lines) {
    InputStream original = System.in;
    byte[] input = String.join("\n", lines).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    System.setIn(new ByteArrayInputStream(input));
    try {
      return VerbRun.of(
          new RollingFeature(), "rolling change -service=web " + options(), "-wait=" + wait);
    } finally {
      System.setIn(original);
    }
  }

  private String openTurns() {
    return agent.get("/v1/agent/rolling").strip();
  }

  private void awaitStatus(String text) {
    var _ =
        Await.value(
            () -> VerbRun.of(new RollingFeature(), "rolling status " + agent.addressOption()).out(),
            status -> status.contains(text));
  }

  @Test
  void aMistakeRunsNothing() {
    Path ran = data.resolve("ran");
    for (String words :
        List.of("-service=web", "-- touch " + ran, "-reboot -service=web -- touch " + ran)) {
      rolling(words).fails(2, "Specify \"-service ID -- COMMAND\"");
    }
    rolling("-service=wbe -- touch " + ran).fails(1, "no service with the id \"wbe\"");
    assertFalse(Files.exists(ran));
  }

  @Test
  void aPostponedRestartExitsWith75_andIsDoneByTheNextCommand() {
    Path ran = data.resolve("ran");
    others.declare("web2", Turn.State.WAITING);
    rolling("-service=web -wait=0s -- touch " + ran).fails(75, "Postponed", "and web2 restarts");
    assertFalse(Files.exists(ran));
    others.declare("web2", Turn.State.DONE);
    assertTrue(rolling("-service=web -- touch " + ran).succeeds().endsWith("the checks pass.\n"));
    assertTrue(Files.exists(ran));
    assertEquals("[]", openTurns());
  }

  @Test
  void aCommandThatCannotStartOrDoesNotEndFails_andFreesTheSlotOfAHealthyInstance() {
    rolling("-service=web -- " + data.resolve("missing")).fails(1, "missing", "the checks pass");
    rolling("-service=web -timeout=200ms -- sleep 100").fails(1, "was killed after 200ms");
    assertEquals("[]", openTurns());
    assertEquals(List.of(), agent.local().view().interventions());
  }

  @Test
  void aPuppetRunGetsAnAnswerForEachStep_andCompletesItsTurn() {
    assertEquals(
        List.of(GO, GO, "The turn is complete."),
        change("change", "drain", REPORT.formatted("SUCCEEDED", "")).succeeds().lines().toList());
    assertEquals("[]", openTurns());
  }

  @Test
  void aFailedResourceFailsTheTurnAlthoughTheInstanceIsHealthy_untilALaterRunCompletesIt() {
    change("change", REPORT.formatted("FAILED", "Exec[reload] has failed"))
        .fails(1, "keeps its slot", "Exec[reload] has failed");
    awaitStatus("changed: File[/a]");
    assertTrue(agent.get("/v1/agent/why/web").contains("revert or correct the commit"));
    agent.put("/v1/rolling/pause", "");
    change("change", REPORT.formatted("SUCCEEDED", "")).succeeds();
    assertEquals("[]", openTurns());
  }

  @Test
  void aRunThatEndsWithoutAReportFailsItsTurn() {
    change("change").fails(1);
    awaitStatus("the Puppet run has ended in the middle of its turn");
  }

  @Test
  void aHeldChangeIsShown_untilARunWithdrawsIt() {
    agent.put("/v1/rolling/pause?reason=freeze", "");
    VerbRun held = changeWithin("0s", "change");
    held.fails(75, "restarts are paused", "freeze");
    assertLacks(held.out(), GO);
    assertTrue(agent.get("/v1/agent/why/web").contains("Puppet has held a change on"));
    change("withdraw").succeeds();
    assertEquals("[]", openTurns());
  }

  @Test
  void aRunWithoutAChangeTakesNoTurn() {
    assertEquals("", change().succeeds());
    assertEquals("[]", openTurns());
  }

  @Test
  void anUnknownLineIsWrongUsage() {
    change("change", "restart").fails(2, "A line of the input is not");
  }

  @Test
  void aLostInstanceSucceeds_andNamesTheCommandThatLetsTheOthersFollow() {
    String out =
        change("change", "{'Outcome': 'succeeded', 'Result': {'Lost': ['web']}}").succeeds();
    assertContains(out, "run: discovery rolling accept -service web");
    awaitStatus("no longer declares web");
    assertEquals(
        List.of(Doubt.REMOVED), new TurnFile(data).read().turns().getFirst().evidence().doubts());
    String accept = "rolling accept " + agent.addressOption();
    VerbRun.of(new RollingFeature(), accept, "-service=wbe").fails(1, "There is no service");
    VerbRun.of(new RollingFeature(), accept, "-service=web").succeeds();

    var _ = Await.value(this::openTurns, "[]"::equals);
  }
}
