package io.discovery.rolling.core;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.rolling.core.Pool.FIRST_PROOF;
import static io.discovery.rolling.core.Pool.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.catalog.registry.MaxUnavailable;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.RestartBudget;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Standby;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The order of a rollout, and the faults that the checks of a changed instance do not show. */
class RolloutRulesTest {
  private static final List<String> WEB = List.of("web");
  private static final int DAY = 86_400;
  private static final Connections REFUSED =
      new Connections(true, List.of(), Map.of("peer", "is refused"));

  private final Pool pool = new Pool();
  private final Pool.Machine a = pool.a;
  private final Pool.Machine b = pool.b;
  private final Pool.Machine c = pool.c;

  RolloutRulesTest() {
    pool.meta.put(MaxUnavailable.KEY, "100%");
    List.of(a, b, c).forEach(it -> it.instances.put("other", PASSING));
    pool.pass(1);
  }

  private void settle() {
    pool.pass(2);
    pool.skip(FIRST_PROOF);
    pool.skip(TIMEOUT);
  }

  private void prove(Pool.Machine machine) {
    machine.report("1");
    settle();
    assertEquals(Phase.DONE, phase(machine));
  }

  /** A turn that is over is soon forgotten. */
  private static Phase phase(Pool.Machine machine) {
    return machine.turns.all().isEmpty() ? Phase.DONE : machine.phase();
  }

  private void commit(Pool.Machine machine, Doubt fault) {
    machine.change();
    switch (fault) {
      case REMOVED -> machine.instances.remove("web");
      case FEWER_CHECKS -> machine.checkCount = 0;
      case UNREACHABLE -> machine.connections = REFUSED;
      case REDIRECTED -> machine.redirect = "192.0.2.9";
      case OTHER_SERVICE -> machine.instances.put("other", CRITICAL);
    }
    boolean lost = fault == Doubt.REMOVED;
    machine.report(
        Outcome.SUCCEEDED,
        new RunResult(
            lost ? List.of() : WEB,
            List.of(),
            List.of("File[a]"),
            "1",
            "",
            false,
            lost ? WEB : List.of(),
            false));
    settle();
  }

  private void accept() {
    pool.apply(new RollingCommands.Accept(new RollingCommands.Decision("web", "kim", "")));
    settle();
  }

  private List<String> holders() {
    return List.copyOf(RollingState.in(pool.state).holding());
  }

  @ParameterizedTest
  @EnumSource(Doubt.class)
  void aDoubtStopsTheRollout_untilTheCommandThatItsMessageNames(Doubt fault) {
    commit(a, fault);
    a.restartAgent(false);
    settle();
    b.ask(0);
    assertEquals(List.of(fault), a.turn().evidence().doubts());
    String obstacle =
        new RestartBudget(pool.state, "web")
            .obstacle("b", RollingState.in(pool.state).of("b").turns().getFirst());
    assertContains(obstacle, "discovery rolling accept -service web");
    accept();
    assertEquals(Phase.READY, b.phase());
    b.postpone();
    for (Pool.Machine next : List.of(b, c)) {
      pool.skip(5000);
      commit(next, fault);
      assertEquals(List.of(), holders());
    }
  }

  @ParameterizedTest
  @EnumSource(Doubt.class)
  void aSecondRunDoesNotMakeTheFaultNormal_butTheRevertEndsIt(Doubt fault) {
    commit(a, fault);
    commit(a, fault);
    assertEquals(Phase.FAILED, a.phase());
    a.instances.putAll(b.instances);
    a.checkCount = 1;
    a.redirect = "";
    a.connections = b.connections;
    settle();
    assertEquals(List.of(), holders());
  }

  @Test
  void anAcceptanceCoversNoOtherDoubt() {
    commit(a, Doubt.REDIRECTED);
    accept();
    commit(b, Doubt.UNREACHABLE);
    assertEquals(Phase.FAILED, b.phase());
  }

  @Test
  void anAcceptanceCoversNoFailingCheck() {
    commit(a, Doubt.FEWER_CHECKS);
    a.set(CRITICAL);
    accept();
    assertEquals(List.of("a"), holders());
  }

  @Test
  void whatWasWrongBeforeFailsNoTurn() {
    a.connections = REFUSED;
    a.redirect = "192.0.2.9";
    a.instances.put("other", CRITICAL);
    a.change();
    prove(a);
  }

  @Test
  void aServiceInItsOwnTurnFailsNoOtherTurn() {
    a.change();
    a.report("1");
    a.change("other");
    a.instances.put("other", CRITICAL);
    pool.skip(FIRST_PROOF);
    assertEquals(Phase.DONE, a.turns.all().getFirst().phase());
  }

  @Test
  void anUnreachableInstanceStaysSoWhileThePeersReboot() {
    commit(a, Doubt.UNREACHABLE);
    a.connections = Connections.NONE;
    settle();
    assertEquals(Phase.FAILED, a.phase());
  }

  @Test
  void aRenamedInstanceIsComparedWithTheOldOne() {
    a.change("web", "www");
    a.instances.remove("web");
    a.instances.put("www", PASSING);
    a.connections = REFUSED;
    a.report("1");
    settle();
    assertEquals(Phase.FAILED, a.phase());
  }

  @ParameterizedTest
  @CsvSource({"REMOVED", "FEWER_CHECKS"})
  void aLossGoesThroughAfterOneDayForAllMachines(Doubt loss) {
    commit(a, loss);
    pool.skip(DAY / 2);
    commit(a, loss);
    b.ask(0);
    assertEquals(Phase.WAITING, b.phase());
    pool.skip(DAY / 2);
    commit(b, loss);
    commit(c, loss);
    assertEquals(List.of(), holders());
  }

  @Test
  void aMachineWithAnotherRoleHoldsNoGoodCommit_andPermitsNoLaterLoss() {
    pool.meta.clear();
    commit(a, Doubt.REMOVED);
    b.ask(new Order.PuppetRun(WEB, 0, true), WEB);
    b.start();
    prove(b);
    pool.skip(DAY);
    commit(b, Doubt.REMOVED);
    assertEquals(List.of("b"), holders());
  }

  @Test
  void aServiceOnOneMachineHasNoRolloutToStop() {
    b.instances.clear();
    c.instances.clear();
    commit(a, Doubt.REMOVED);
    assertEquals(List.of(), holders());
  }

  @Test
  void aChangeBeginsOnOneMachineAndThenWidens() {
    a.change();
    b.ask(0);
    c.ask(0);
    assertEquals(List.of("a"), holders());
    prove(a);
    assertEquals(List.of("b", "c"), holders());
  }

  @Test
  void theProofOfAnEarlierCommitWidensNothing() {
    a.change();
    prove(a);
    b.ask(0);
    c.ask(0);
    assertEquals(List.of("b"), holders());
  }

  @Test
  void theProofOfAnInstanceThatWasDownWidensNothing() {
    a.set(CRITICAL);
    a.change();
    a.set(PASSING);
    b.ask(0);
    c.ask(0);
    prove(a);
    assertEquals(List.of("b"), holders());
  }

  @Test
  void aTurnWithoutALeaderWidensNothing() {
    a.answered = false;
    a.ask(0);
    a.turns.force(a.turn().order().id(), pool.now());
    pool.pass(1);
    a.start();
    a.answered = true;
    List.of(b, c).forEach(it -> it.ask(0));
    prove(a);
    assertEquals(List.of("b"), holders());
  }

  @Test
  void theProofOfACatalogFromBeforeARepairWidensNothing() {
    a.change();
    List.of(b, c).forEach(it -> it.ask(0));
    prove(a);
    List.of(b, c).forEach(Pool.Machine::start);
    b.report(
        Outcome.FAILED, new RunResult(WEB, List.of(), List.of("File[a]"), "1", "error", false));
    b.change();
    pool.pass(1);
    a.ask(0);
    c.report("1");
    pool.pass(FIRST_PROOF);
    assertEquals(List.of("b"), holders());
  }

  @Test
  void anInstanceThatWasBrokenBeforeStopsNoRollout() {
    a.set(CRITICAL);
    a.change();
    a.report("1");
    settle();
    assertEquals(Phase.FAILED, a.phase());
    b.change();
    prove(b);
  }

  @Test
  void anInstanceThatItsLastTurnHasRepairedCountsInTheNextRollout() {
    a.set(CRITICAL);
    a.change();
    a.set(PASSING);
    a.report("1");
    a.change();
    pool.pass(20);
    b.ask(0);
    assertEquals(List.of("a"), holders());
  }

  @Test
  void aFailureThatHasChangedNothingLeavesNoTrace_butRepairsNothing() {
    RunResult unchanged =
        new RunResult(WEB, List.of(), List.of(), "1", "Exec has failed", false, List.of(), true);
    a.change();
    b.ask(0);
    a.report(Outcome.FAILED, unchanged);
    assertEquals(List.of(), RollingState.in(pool.state).of("a").turns());
    assertEquals(Phase.READY, b.phase());
    b.postpone();
    commit(b, Doubt.UNREACHABLE);
    b.change();
    b.report(Outcome.FAILED, unchanged);
    assertEquals(Phase.FAILED, b.phase());
  }

  @Test
  void aDrainNeverEmptiesAService() {
    List<Pool.Machine> all = List.of(a, b, c);
    all.forEach(it -> it.restart(false));
    assertEquals(List.of(true, true, false), all.stream().map(Pool.Machine::isDrained).toList());
    pool.pass(Pool.GRACE);
    all.forEach(Pool.Machine::start);
    c.set(CRITICAL);
    assertFalse(a.isDrained() && b.isDrained());
  }

  private void makePrimary() {
    pool.meta.clear();
    pool.meta.put(Standby.KEY, "true");
    b.set(CRITICAL);
    c.set(CRITICAL);
  }

  @Test
  void standbysGoFirstInEachRollout_andThePrimaryIsNotDrained() {
    makePrimary();
    for (int commit = 0; commit < 2; commit++) {
      a.ask(0);
      b.change();
      c.ask(0);
      assertEquals(List.of("b"), holders());
      prove(b);
      c.start();
      prove(c);
      a.drain();
      a.start();
      assertFalse(a.isDrained());
      prove(a);
    }
  }

  @Test
  void anInstanceThatWasDownOrHasFailedItsTurnAndStaysSoIsNotDrained() {
    a.set(CRITICAL);
    b.change();
    b.set(CRITICAL);
    b.report("1");
    settle();
    for (Pool.Machine each : List.of(a, b)) {
      each.change();
      each.report("2");
      pool.pass(1);
      assertEquals(Phase.CHECKING, each.phase());
      assertFalse(each.isDrained());
    }
  }

  @Test
  void anInstanceThatServedBesideOthersDoesNotPassAsAStandby() {
    makePrimary();
    b.set(PASSING);
    c.set(PASSING);
    a.change();
    a.set(CRITICAL);
    a.report("1");
    settle();
    assertEquals(Phase.FAILED, a.phase());
  }

  @Test
  void aChangeOfOnlyThePrimaryWaits35Minutes_andMustLeaveAPrimary() {
    makePrimary();
    a.ask(0);
    pool.skip(35 * 60);
    a.change();
    a.set(CRITICAL);
    a.report("1");
    settle();
    assertEquals(Phase.FAILED, a.phase());
    b.set(PASSING);
    settle();
    assertEquals(List.of(), holders());
  }
}
