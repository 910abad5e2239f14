package io.discovery.rolling.part;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.MaxUnavailable;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.rolling.part.RollingCommands.Decision;
import io.discovery.rolling.part.Turn.State;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartBudgetTest {
  private Snapshot state = History.beginning(FeatureLevel.SUPPORTED, new RollingPart());
  private long now = 1000;

  /** Applies the command as the log has it, and checks that a snapshot keeps the result. */
  private ApplyResult apply(Command command) {
    Command logged = History.readBack(command, new RollingPart());
    assertEquals(command, logged);
    ApplyResult applied = Apply.apply(state, state.index() + 1, now, logged);
    state = applied.next();
    assertEquals(RollingState.in(state), RollingState.in(History.readBack(state)));
    return applied;
  }

  private ApplyResult register(String node, String service, String limit, CheckStatus status) {
    return register(node, service, Map.of(MaxUnavailable.KEY, limit), status);
  }

  private ApplyResult register(
      String node, String service, Map<String, String> given, CheckStatus status) {
    SortedMap<String, String> meta = new TreeMap<>(given);
    return apply(
        new Command.Register(
            new Node(node, "", "192.0.2.1", new TreeMap<>(), new TreeMap<>()),
            false,
            List.of(Samples.withMeta(meta, Samples.service(service))),
            List.of(
                new Check(service, "", status, "", "", service, service, List.of(), "ttl", 0))));
  }

  private void pool(String service, String limit, String... nodes) {
    for (String node : nodes) {
      register(node, service, limit, CheckStatus.PASSING);
    }
  }

  /** Declares one turn; without a service it is a reboot. */
  private ApplyResult declare(String node, State wanted, String... services) {
    Turn.Request request =
        new Turn.Request(
            "1", List.of(services), services.length == 0, wanted, "kim", "", 60_000, "");
    return apply(
        new RollingCommands.Declare(
            node, RollingState.in(state).of(node).version(), List.of(request)));
  }

  @Test
  void aDelayedDeclarationDoesNotReplaceNewerTurns() {
    register("a", "web", "1", CheckStatus.PASSING);
    Command delayed =
        new RollingCommands.Declare("a", RollingState.in(state).of("a").version(), List.of());
    declare("a", State.WAITING, "web");
    assertEquals(Command.Result.Conflict.class, apply(delayed).result().getClass());
    assertEquals(List.of("a"), holders());
  }

  private List<String> holders() {
    return List.copyOf(RollingState.in(state).holding());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 3", "25%, 2", "1%, 1", "100%, 9", "0, 1", "many, 1", "101%, 1"})
  void theLimitIsANumberOrAShareRoundedDownButAtLeastOne(String limit, int expected) {
    List<String> nodes = IntStream.range(0, 9).mapToObj(i -> "n" + i).toList();
    pool("web", limit, nodes.toArray(String[]::new));
    nodes.forEach(node -> declare(node, State.WAITING, "web"));
    assertEquals(nodes.subList(0, expected), holders());
  }

  @Test
  void theLowestLimitOfTheInstancesApplies() {
    pool("web", "3", "a", "b");
    pool("web", "2", "c");
    assertEquals(2, new RestartBudget(state, "WEB").limit());
    pool("web", "", "d");
    assertEquals(1, new RestartBudget(state, "WEB").limit());
  }

  @Test
  void serversOfLevel11IgnoreAnUnstatedLimitAndThePuppetRun() {
    state = History.beginning(FeatureLevel.EXTERNAL, new RollingPart());
    pool("web", "2", "a");
    pool("web", "", "b");
    assertEquals(2, new RestartBudget(state, "web").limit());
    Turn.Run run = new Turn.Run(List.of("web"), 5, "digest", List.of("File[a]"), true);
    Turn.Request request =
        new Turn.Request("1", List.of("web"), false, State.WAITING, "", "", 1, "", run);
    apply(new RollingCommands.Declare("a", 0, List.of(request)));
    Turn stored = RollingState.in(state).of("a").turns().getFirst();
    assertEquals(Turn.Run.NONE, stored.request().run());
    assertEquals(Turn.Admission.NONE, stored.admission());
  }

  @Test
  void aStoppedAgentCountsUntilItsInstanceIsBack() {
    pool("web", "1", "a", "b");
    apply(new RollingCommands.Stop("b"));
    apply(new Command.DeregisterNode("b"));
    declare("a", State.WAITING, "web");
    pool("other", "1", "b");
    assertEquals(List.of(), holders());
    pool("web", "1", "b");
    assertEquals(List.of("a"), holders());
    assertEquals(Map.of(), RollingState.in(state).budgets().stopped());
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aStoppedAgentNoLongerCountsAfterAReleaseOrAnHour(boolean release) {
    pool("web", "1", "a", "b");
    apply(new RollingCommands.Stop("b"));
    apply(new Command.DeregisterNode("b"));
    now += release ? 0 : BudgetState.STOPPED_MILLIS;
    if (release) {
      assertEquals(
          Command.Result.DONE,
          apply(new RollingCommands.Release("b", new Decision("", "", ""))).result());
    }
    declare("a", State.WAITING, "web");
    assertEquals(List.of("a"), holders());
  }

  @Test
  void criticalInstancesThatTheThresholdProtectsTakeTurns() {
    for (String node : List.of("a", "b")) {
      register(node, "web", Map.of(InstanceSelection.THRESHOLD, "50"), CheckStatus.CRITICAL);
    }
    declare("a", State.WAITING, "web");
    declare("b", State.WAITING, "web");
    assertEquals(List.of("a"), holders());
  }

  @Test
  void anAllowanceGoesBeforeBudgetAndPause_untilItEnds() {
    pool("web", "1", "a", "b", "c");
    apply(new RollingCommands.Pause(new Decision("", "kim", "")));
    declare("a", State.WAITING, "web");
    apply(new RollingCommands.Allow(new Decision("WEB", "kim", "move"), 5000));
    declare("b", State.WAITING, "web");
    now += 5000;
    declare("c", State.WAITING, "web");
    assertEquals(List.of("a", "b"), holders());
  }

  @Test
  void theEntryThatFreesASlotGrantsItToTheOldestTurnAndWakesNoOtherNode() {
    pool("web", "1", "a", "b", "c");
    List.of("a", "c", "b").forEach(node -> declare(node, State.WAITING, "web"));
    Set<Topic> changed = declare("a", State.DONE, "web").changed();
    assertEquals(Set.of(new RollingState.TurnsOf("a"), new RollingState.TurnsOf("c")), changed);
    assertEquals(List.of("c"), holders());
  }

  @Test
  void anInstanceThatIsDownUsesTheBudgetAndMayRestartItself() {
    pool("web", "1", "a", "b");
    register("c", "web", "1", CheckStatus.CRITICAL);
    declare("a", State.WAITING, "web");
    declare("c", State.WAITING, "web");
    assertEquals(List.of("c"), holders());
    declare("c", State.DONE, "web");
    assertEquals(List.of(), holders());
    register("c", "web", "1", CheckStatus.PASSING);
    assertEquals(List.of("a"), holders());
  }

  @Test
  void aHolderKeepsItsSlotWithoutItsServiceButNotWithoutItsNode() {
    pool("web", "1", "a", "b");
    declare("a", State.WAITING, "web");
    declare("b", State.WAITING, "web");
    apply(new Command.DeregisterService("a", "web"));
    assertEquals(List.of("a"), holders());
    apply(new Command.DeregisterNode("A"));
    assertEquals(List.of("b"), holders());
  }

  @Test
  void aRebootTakesAllSlotsOrNone() {
    pool("web", "1", "a", "b");
    pool("db", "1", "a", "c");
    declare("c", State.WAITING, "db");
    declare("a", State.WAITING);
    declare("b", State.WAITING, "web");
    assertEquals(List.of("b", "c"), holders());
    declare("b", State.DONE, "web");
    declare("c", State.DONE, "db");
    assertEquals(List.of("a"), holders());
    assertTrue(RollingState.in(state).isRebooting("a", 60_999));
    assertFalse(RollingState.in(state).isRebooting("a", 61_000));
  }

  @Test
  void aMachineThatIsDownGetsNoTurnToReboot() {
    pool("web", "1", "a", "b");
    List<Check> down = List.of(SerfHealth.FAILED.check());
    apply(new Command.Register(Node.ofAgent("a", "", "192.0.2.1"), false, List.of(), down));
    declare("a", State.WAITING);
    assertEquals(List.of(), holders());
  }

  @Test
  void aPauseAndAReleaseStandAgainstTheAgent() {
    pool("web", "1", "a", "b");
    declare("a", State.WAITING, "web");
    declare("b", State.WAITING, "web");
    apply(new RollingCommands.Pause(new Decision("", "kim", "freeze")));
    apply(new RollingCommands.Release("a", new Decision("web", "kim", "")));
    declare("a", State.FAILED, "web");
    assertEquals(List.of(), holders());
    apply(new RollingCommands.Resume(new Decision("", "kim", "")));
    assertEquals(List.of("b"), holders());
  }

  @Test
  void aDelayedDeclarationFreesNothing() {
    pool("web", "1", "a");
    declare("a", State.WAITING, "web");
    assertEquals(
        Command.Result.CONFLICT, apply(new RollingCommands.Declare("a", 0, List.of())).result());
    assertEquals(List.of("a"), holders());
  }

  private void fail(String node) {
    apply(
        new Command.Register(
            History.node(node, "192.0.2.1"),
            false,
            List.of(),
            List.of(History.check(Check.SERF_HEALTH, "", CheckStatus.CRITICAL))));
  }

  @ParameterizedTest
  @CsvSource({"PENDING, a", "HELD, b"})
  void aDeadMachineCountsFor15Minutes_unlessItDiedInItsTurn(State ofDead, String holder) {
    pool("web", "1", "a", "b");
    declare("b", ofDead, "web");
    fail("b");
    now += Departures.AWAITED_MILLIS - 1;
    declare("a", State.WAITING, "web");
    assertFalse(holders().contains("a"));
    now++;
    declare("a", State.WAITING, "web");
    assertEquals(List.of(holder), holders());
  }

  @Test
  void eachNewInstanceReplacesOneAbsentMachine_butOneThatReturnsReplacesNone() {
    pool("web", "1", "a", "b", "c", "d");
    for (String node : List.of("b", "c")) {
      apply(new RollingCommands.Stop(node));
      apply(new Command.DeregisterNode(node));
    }
    fail("d");
    pool("web", "1", "b");
    assertEquals(2, budget().unavailable());
    pool("web", "1", "e");
    assertEquals(1, budget().unavailable());
    pool("web", "1", "f");
    assertEquals(0, budget().unavailable());
    now++;
    fail("f");
    assertEquals(1, budget().unavailable());
  }

  @Test
  void aMachineThatDiedBeforeTheUpgradeCountsFromTheFirstRequest() {
    state = History.beginning(FeatureLevel.GUARDED_CHANGES, new RollingPart());
    pool("web", "1", "a", "b");
    fail("b");
    assertEquals(RollingState.EMPTY, RollingState.in(state));
    state = Apply.configured(state, state.index() + 1, FeatureLevel.ROLLOUTS);
    declare("a", State.PENDING, "web");
    assertEquals(0, new RestartBudget(state, "web", now + Departures.AWAITED_MILLIS).unavailable());
  }

  @Test
  void aStandbyNeedsTheMark_aPrimary_andALivingMachine() {
    Map<String, String> marked = Map.of(Standby.KEY, "true");
    pool("web", "1", "a");
    register("b", "web", "1", CheckStatus.CRITICAL);
    assertEquals(1, budget().unavailable());
    register("b", "web", marked, CheckStatus.CRITICAL);
    assertEquals(0, budget().unavailable());
    register("a", "web", marked, CheckStatus.CRITICAL);
    assertEquals(2, budget().unavailable());
    pool("web", "1", "a");
    fail("b");
    assertEquals(1, budget().unavailable());
  }

  @ParameterizedTest
  @CsvSource({"13, 2, 1", "13, 100%, 2", "12, 2, 2"})
  void aFailedRebootStopsOthersUnlessTheServiceHasNoLimit(int level, String limit, int held) {
    state = History.beginning(level, new RollingPart());
    pool("web", limit, "a", "b", "c");
    declare("a", State.FAILED);
    declare("b", State.WAITING);
    assertEquals(held, holders().size());
  }

  @Test
  void theServersEndAnAcceptedLossWithoutItsAgent() {
    pool("web", "1", "a", "b");
    Turn.Run run =
        new Turn.Run(
            List.of(),
            5,
            "",
            List.of(),
            false,
            new Turn.Assessment(true, true, List.of(Doubt.FEWER_CHECKS)));
    apply(
        new RollingCommands.Declare(
            "a",
            0,
            List.of(
                new Turn.Request("1", List.of("web"), false, State.FAILED, "", "", 1, "", run))));
    apply(new RollingCommands.Accept(new Decision("WEB", "kim", "")));
    assertEquals(List.of(), holders());
    assertEquals(
        List.of(Doubt.FEWER_CHECKS), RollingState.in(state).budgets().accepted("web", now));
    apply(new RollingCommands.Resume(new Decision("web", "kim", "")));
    assertEquals(Map.of(), RollingState.in(state).budgets().acceptances());
  }

  @ParameterizedTest
  @CsvSource({"13, a b", "14, a"})
  void maintenanceExemptsAChangeFromTheBudgetButNotFromPauseAndOrder(int level, String first) {
    state = History.beginning(level, new RollingPart());
    pool("web", "1", "a", "b", "c");
    apply(new RollingCommands.Pause(new Decision("", "kim", "")));
    Turn.Run works = new Turn.Run(List.of("web"), 5, "", List.of(), false);
    Check maintenance =
        new Check("m", "", CheckStatus.CRITICAL, "", "", "", "", List.of(), Check.MAINTENANCE, 0);
    for (String name : List.of("a", "b")) {
      Node node = state.registry().node(name).orElseThrow().node().value();
      apply(new Command.Register(node, false, List.of(), List.of(maintenance)));
      Turn.Request request =
          new Turn.Request("1", List.of("web"), false, State.WAITING, "", "", 1, "", works);
      apply(new RollingCommands.Declare(name, 0, List.of(request)));
    }
    assertEquals(level < FeatureLevel.REPAIRS, !holders().isEmpty());
    apply(new RollingCommands.Resume(new Decision("", "kim", "")));
    assertEquals(first, String.join(" ", holders()));
    assertTrue(budget().stillAdmits("a", turn("a")));
  }

  private Turn turn(String node) {
    return RollingState.in(state).of(node).turns().getFirst();
  }

  private RestartBudget budget() {
    return new RestartBudget(state, "web");
  }

  @Test
  void serversOfLevel11KeepBudgetAndPauseExceptForAnInstanceThatIsDown() {
    state = History.beginning(FeatureLevel.EXTERNAL, new RollingPart());
    pool("web", "2", "a", "b", "c");
    apply(new RollingCommands.Pause(new Decision("", "kim", "")));
    List.of("a", "b", "c").forEach(node -> declare(node, State.WAITING, "web"));
    assertEquals(List.of(), holders());
    apply(new RollingCommands.Resume(new Decision("", "kim", "")));
    assertEquals(List.of("a", "b"), holders());
    register("c", "web", "2", CheckStatus.CRITICAL);
    assertEquals(List.of("a", "b", "c"), holders());
  }

  @Test
  void aPeerThatFailsAfterTheGrantStopsATurnUnlessItIsExemptOrTheOutageIsAllowed() {
    pool("web", "1", "a", "b");
    declare("a", State.WAITING, "web");
    assertTrue(budget().stillAdmits("a", turn("a")));
    register("b", "web", "1", CheckStatus.CRITICAL);
    assertFalse(budget().stillAdmits("a", turn("a")));
    declare("b", State.WAITING, "web");
    assertTrue(budget().stillAdmits("b", turn("b")));
    apply(new RollingCommands.Allow(new Decision("web", "kim", ""), 5000));
    assertTrue(budget().stillAdmits("a", turn("a")));
  }

  @ParameterizedTest
  @CsvSource({"3, is critical", "5, 2 more are unavailable"})
  void theObstacleNamesThreeInstancesOrThePause(int critical, String end) {
    pool("web", "1", "a");
    IntStream.range(0, critical).forEach(i -> register("n" + i, "web", "1", CheckStatus.CRITICAL));
    declare("a", State.WAITING, "web");
    String obstacle = budget().obstacle("a", turn("a"));
    assertTrue(obstacle.endsWith(end), obstacle);
    apply(new RollingCommands.Pause(new Decision("web", "kim", "freeze")));
    assertTrue(budget().obstacle("a", turn("a")).contains("kim: freeze"));
  }
}
