package io.discovery.rolling.part;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.rolling.part.RollingCommands.Decision;
import io.discovery.rolling.part.Turn.State;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the servers remember of turns and of the decisions of operators. */
class RollingChangeTest {
  private static final long HOUR = 3_600_000;

  private final History history = new History(new RollingPart());

  /** The time that passes before the next command, ms. */
  private long delay = 10_000;

  private ApplyResult apply(Command command) {
    ApplyResult applied = history.applyAfter(delay, command);
    delay = 0;
    return applied;
  }

  @BeforeEach
  void registerPool() {
    for (String node : List.of("a", "b", "c")) {
      apply(History.register(node, Service.of("web", "web", 80)));
      apply(History.register(node, Service.of("db", "db", 81)));
    }
  }

  private static Turn.Request request(String id, State state, String service, long catalogAge) {
    Turn.Run run = new Turn.Run(List.of(), catalogAge, "", List.of(), false);
    return new Turn.Request(id, List.of(service), false, state, "kim", "", 60_000, "broken", run);
  }

  private ApplyResult declare(String node, Turn.Request... requests) {
    return apply(
        new RollingCommands.Declare(node, rolling().of(node).version(), List.of(requests)));
  }

  private void complete(String node, String id, String service) {
    declare(node, request(id, State.WAITING, service, 0));
    declare(node, request(id, State.DONE, service, 0));
  }

  private RollingState rolling() {
    return RollingState.in(history.now());
  }

  private Turn turn(String node) {
    return rolling().of(node).turns().getFirst();
  }

  private List<State> states(String node) {
    return rolling().of(node).turns().stream().map(Turn::state).toList();
  }

  private RestartBudget budget() {
    return new RestartBudget(history.now(), "web");
  }

  private static Command withId(String id) {
    return new Command.Register(Node.ofAgent("a", id, "192.0.2.1"), false, List.of(), List.of());
  }

  private static Decision about(String service) {
    return new Decision(service, "kim", "");
  }

  @ParameterizedTest
  @CsvSource({
    "FAILED, DONE, 1, true",
    "FAILED, release, 1, true",
    "FAILED, leave, 1, true",
    "FAILED, reinstall, 1, true",
    "HELD, release, 1, true",
    "HELD, withdraw, 1, true",
    "HELD, DONE, 1, false",
    "FAILED, FAILED, 1, false",
    "PENDING, release, 1, false",
    "FAILED, DONE, 0, false"
  })
  void aTurnOfPuppetThatEndsAfterAFailureOrWithoutAResultOutdatesWaitingCatalogs(
      State from, String end, long catalogAge, boolean outdated) {
    apply(new RollingCommands.Pause(about("web")));
    declare("a", request("1", from, "web", catalogAge));
    declare("b", request("1", State.WAITING, "web", 1));
    ApplyResult ended =
        switch (end) {
          case "release" -> apply(new RollingCommands.Release("a", about("")));
          case "leave" -> apply(new Command.DeregisterNode("a"));
          case "reinstall" -> {
            apply(withId("old"));
            yield apply(withId("new"));
          }
          case "withdraw" -> declare("a", request("2", State.PENDING, "db", 0));
          default -> declare("a", request("1", State.valueOf(end), "web", catalogAge));
        };
    assertEquals(outdated, budget().isOutdated("b", turn("b")));
    assertEquals(outdated, ended.changed().contains(new RollingState.TurnsOf("b")));
  }

  @ParameterizedTest
  @CsvSource({
    "101, PASSING, true",
    "100, PASSING, false",
    "0, PASSING, false",
    "101, CRITICAL, false"
  })
  void onlyACatalogFromBeforeTheRepairIsKeptFromAnInstanceThatServes(
      long catalogAge, CheckStatus status, boolean outdated) {
    apply(History.register("b", Service.of("web", "web", 80), History.check("c", "web", status)));
    declare("a", request("1", State.FAILED, "web", 1));
    declare("a", request("1", State.DONE, "web", 1));
    delay = 100;
    declare("b", request("1", State.PENDING, "web", catalogAge));
    assertEquals(outdated, budget().isOutdated("b", turn("b")));
    assertEquals(outdated ? RestartBudget.OUTDATED : "", budget().obstacle("b", turn("b")));
  }

  @ParameterizedTest
  @CsvSource({
    "HELD, 0, a restarts",
    "HELD, 1, a has its turn",
    "FAILED, 0, its restart (broken)",
    "FAILED, 1, its turn (broken)"
  })
  void theObstacleSaysWhatTheHolderDoes(State state, long catalogAge, String words) {
    declare("a", request("1", state, "web", catalogAge));
    declare("b", request("1", State.WAITING, "web", 0));
    assertContains(budget().obstacle("b", turn("b")), words);
  }

  @Test
  void aGrantAndItsTimeStandUntilTheAgentReportsAnotherState() {
    declare("a", request("1", State.WAITING, "web", 0));
    Turn granted = turn("a");
    apply(new RollingCommands.Pause(about("")));
    for (State repeated : List.of(State.WAITING, State.HELD)) {
      delay = 100;
      declare("a", request("1", repeated, "web", 0));
      assertEquals(granted, turn("a"));
    }
    declare("a", request("1", State.FAILED, "web", 0));
    assertEquals(granted.sinceMillis() + 200, turn("a").sinceMillis());
  }

  @ParameterizedTest
  @CsvSource({"PENDING, web, 0", "FAILED, web, 0", "DONE, web, 100", "PENDING, db, 100"})
  void aNewTurnIsDueSinceTheOpenTurnThatItRepeats(State old, String service, long later) {
    declare("a", request("1", State.PENDING, "web", 0));
    declare("a", request("1", old, "web", 0));
    long first = history.now().clusterTime();
    delay = 100;
    declare("a", request("2", State.PENDING, service, 0));
    assertEquals(first + later, turn("a").admission().dueMillis());
  }

  @ParameterizedTest
  @CsvSource({"FAILED, web", "PENDING, shop"})
  void aNewTurnKeepsTheOldNameOfAServiceOnlyIfItsSlotWasHeld(State old, String name) {
    declare("a", request("1", old, "web", 0));
    apply(History.register("a", Service.of("web", "shop", 80)));
    declare("a", request("2", State.WAITING, "web", 0));
    assertEquals(Map.of("web", name), turn("a").instances());
  }

  @Test
  void aCompleteTurnCountsOnceAndAnUnknownOneNever() {
    complete("a", "1", "web");
    declare("a", request("1", State.DONE, "web", 0), request("2", State.DONE, "db", 0));
    assertEquals(List.of(State.DONE), states("a"));
    declare("a");
    assertEquals(List.of(State.DONE), states("a"));
  }

  @ParameterizedTest
  @CsvSource({"c, 3599999, 2", "c, 3600000, 1", "b, 0, 1"})
  void theProgressOfAServiceIsResetByASecondTurnOrAfterAnHour(String node, long gap, int kept) {
    complete("a", "1", "web");
    complete("a", "2", "db");
    complete("b", "1", "web");
    declare("b", request("2", State.PENDING, "db", 0));
    delay = gap;
    declare(node, request("3", State.PENDING, "web", 0));
    assertEquals(Collections.nCopies(kept, State.DONE), states("a"));
    assertTrue(turn("a").concerns("db"));
  }

  @Test
  void aPendingTurnTakesNoSlotBesideAnotherTurnOfItsNode() {
    declare("a", request("1", State.PENDING, "web", 0), request("2", State.WAITING, "db", 0));
    declare("b", request("1", State.WAITING, "web", 0));
    assertEquals(List.of(State.PENDING, State.HELD), states("a"));
    assertEquals(List.of(State.HELD), states("b"));
  }

  @ParameterizedTest
  @CsvSource({"WEB, HELD", "'', RELEASED"})
  void aReleaseEndsTheTurnsOfOneServiceOrOfAll(String service, State other) {
    declare("a", request("1", State.WAITING, "web", 0), request("2", State.WAITING, "db", 0));
    apply(new RollingCommands.Release("a", about(service)));
    assertEquals(List.of(State.RELEASED, other), states("a"));
    delay = 1;
    assertEquals(
        Command.Result.CONFLICT, apply(new RollingCommands.Release("a", about(service))).result());
  }

  @ParameterizedTest
  @CsvSource({"web, WEB, false", "web, '', false", "'', web, false", "web, db, true"})
  void aPauseEndsAnEarlierAllowanceOfItsService(String allowed, String paused, boolean stays) {
    apply(new RollingCommands.Allow(about(allowed), HOUR));
    apply(new RollingCommands.Pause(about(paused)));
    assertEquals(stays, budget().isAllowed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyARestoreFromAnotherClusterBringsItsPauses(boolean foreign) {
    apply(new RollingCommands.Pause(about("web")));
    List<Command> restore = RestoreSource.commands(history.now(), 100);
    apply(new RollingCommands.Resume(about("web")));
    var end = (Command.RestoreEnd) restore.removeLast();
    restore.forEach(this::apply);
    apply(new Command.RestoreEnd(end.id(), end.parts(), end.digest(), foreign));
    assertEquals(foreign, rolling().pauseOf("web") != null);
  }

  @Test
  void resumingEndsOneAllowanceAndTellsTheHolders() {
    apply(new RollingCommands.Allow(about("web"), HOUR));
    apply(new RollingCommands.Allow(about("db"), HOUR));
    declare("a", request("1", State.WAITING, "web", 0));
    Command resume = new RollingCommands.Resume(about("web"));
    assertEquals(Set.of(new RollingState.TurnsOf("a")), apply(resume).changed());
    assertEquals(Set.of("db"), rolling().budgets().allowances().keySet());
    assertEquals(Command.Result.CONFLICT, apply(resume).result());
  }

  @Test
  void anAllowanceForAllOutlastsThatOfAServiceButNotADay() {
    apply(new RollingCommands.Allow(about("web"), HOUR));
    apply(new RollingCommands.Allow(about(""), Long.MAX_VALUE));
    delay = HOUR;
    declare("a");
    assertTrue(budget().isAllowed());
    delay = 23 * HOUR;
    declare("a");
    assertFalse(budget().isAllowed());
  }

  @Test
  void pausesAndAllowancesAreLimitedAndExpiredOnesMakeRoom() {
    for (int i = 0; i < RollingState.MAX_PAUSES; i++) {
      assertEquals(Command.Result.DONE, apply(new RollingCommands.Pause(about("s" + i))).result());
    }
    assertInstanceOf(
        Command.Result.Refused.class, apply(new RollingCommands.Pause(about("web"))).result());
    for (int i = 0; i < RollingState.MAX_PAUSES; i++) {
      assertEquals(
          Command.Result.DONE, apply(new RollingCommands.Allow(about("s" + i), HOUR)).result());
    }
    Command allow = new RollingCommands.Allow(about("web"), HOUR);
    assertInstanceOf(Command.Result.Refused.class, apply(allow).result());
    delay = HOUR;
    assertEquals(Command.Result.DONE, apply(allow).result());
  }

  @ParameterizedTest
  @CsvSource({"59999, 0, 1", "60000, 0, 0", "0, 899999, 1", "0, 900000, 0"})
  void aStoppedAgentCountsFor15MinutesIfItLeavesWithinAMinute(long leaving, long away, int count) {
    apply(new RollingCommands.Stop("a"));
    delay = leaving;
    apply(new Command.DeregisterNode("a"));
    delay = away;
    apply(new RollingCommands.Stop("b"));
    assertEquals(count, budget().unavailable());
    assertEquals(count == 1, budget().has("A", "web"));
    assertTrue(budget().has("b", "web"));
  }

  @Test
  void aTurnThatOvertakesTheRegistrationAfterABootIsHeld() {
    declare("b", request("1", State.FAILED, "web", 1));
    apply(new RollingCommands.Stop("a"));
    apply(new Command.DeregisterNode("a"));
    apply(withId(""));
    Turn.Run run = new Turn.Run(List.of("web"), 1, "", List.of(), false);
    declare("a", new Turn.Request("1", List.of("web"), false, State.WAITING, "", "", 1, "", run));
    assertEquals(List.of(State.WAITING), states("a"));
  }

  @Test
  void aRestoredRegistryFreesTheSlotsOfAbsentNodesAndOfStoppedOnesThatItHas() {
    declare("a", request("1", State.WAITING, "web", 0));
    declare("b", request("1", State.WAITING, "web", 0));
    apply(new RollingCommands.Stop("c"));
    apply(new Command.DeregisterNode("c"));
    Snapshot before = history.now();
    apply(new Command.DeregisterNode("a"));
    apply(History.register("c", Service.of("web", "web", 80)));
    ApplyResult restored =
        new ApplyResult(
            history.now().with(RollingState.in(before)),
            Command.Result.DONE,
            Set.of(new Topic.Everything()));
    assertEquals(
        Set.of("b"), RollingState.in(RollingChange.follow(before, restored).next()).holding());
  }

  @ParameterizedTest
  @CsvSource({
    "256, 0, 0, 0, 0, false",
    "1, 256, 256, 32, 512, false",
    "257, 0, 0, 0, 0, true",
    "1, 257, 0, 0, 0, true",
    "1, 0, 257, 0, 0, true",
    "1, 0, 0, 33, 0, true",
    "1, 0, 0, 0, 513, true"
  })
  void aDeclarationBeyondALimitIsRefused(
      int turns, int ids, int served, int resources, int text, boolean refused) {
    Turn.Run run =
        new Turn.Run(
            Collections.nCopies(served, "web"), 0, "", Collections.nCopies(resources, "r"), false);
    List<String> services = Collections.nCopies(ids, "web");
    String reason = "x".repeat(text);
    Turn.Request[] requests = new Turn.Request[turns];
    for (int i = 0; i < turns; i++) {
      requests[i] =
          new Turn.Request("t" + i, services, false, State.PENDING, "", reason, 1, "", run);
    }
    assertEquals(refused, declare("a", requests).result() instanceof Command.Result.Refused);
    assertEquals(refused ? 0 : turns, states("a").size());
  }

  @Test
  void aTurnGetsAnInstanceThatIsRegisteredAfterIt() {
    declare("a", request("1", State.HELD, "api", 0));
    apply(History.register("a", Service.of("api", "api", 82)));
    assertEquals(Map.of("api", "api"), turn("a").instances());
  }
}
