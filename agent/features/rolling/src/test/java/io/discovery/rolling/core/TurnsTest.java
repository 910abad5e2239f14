package io.discovery.rolling.core;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.catalog.registry.CheckStatus.WARNING;
import static io.discovery.rolling.core.Pool.FIRST_PROOF;
import static io.discovery.rolling.core.Pool.GRACE;
import static io.discovery.rolling.core.Pool.LATER_PROOF;
import static io.discovery.rolling.core.Pool.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.RestartBudget;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import java.util.List;
import org.junit.jupiter.api.Test;

class TurnsTest {
  private static final List<String> WEB = List.of("web");
  private static final int DAY = 86_400;

  private final Pool pool = new Pool();
  private final Pool.Machine a = pool.a;
  private final Pool.Machine b = pool.b;
  private final Pool.Machine c = pool.c;

  private static RunResult result(String failure, boolean held, String... resources) {
    return new RunResult(WEB, List.of(), List.of(resources), "1", failure, held);
  }

  /** Lets the time pass, in which the turn must be done only at the end. */
  private void assertProves(Pool.Machine machine, int seconds) {
    pool.pass(seconds - 1);
    assertEquals(Phase.CHECKING, machine.phase());
    assertFalse(machine.isDrained());
    pool.pass(1);
    assertEquals(Phase.DONE, machine.phase());
  }

  private void failOn(Pool.Machine machine) {
    machine.change();
    machine.set(CRITICAL);
    machine.report("bad");
    pool.pass(TIMEOUT);
    assertEquals(Phase.FAILED, machine.phase());
  }

  @Test
  void theFirstMachineProvesLonger_andSoDoesOneWithAnotherCommit() {
    a.change();
    a.report("1");
    assertProves(a, FIRST_PROOF);
    b.change();
    b.report("1");
    assertProves(b, LATER_PROOF);
    c.change();
    c.report("2");
    assertProves(c, FIRST_PROOF);
  }

  @Test
  void aChangeGetsItsSlotAtOnce_andIsDrainedOnlyWhenItAsks() {
    a.ask(0);
    a.start();
    b.ask(0);
    assertFalse(a.isDrained());
    assertEquals(Phase.WAITING, b.phase());
    a.drain();
    pool.pass(GRACE - 1);
    assertEquals(Phase.DRAINING, a.phase());
    pool.pass(1);
    a.start();
    assertTrue(a.isDrained());
  }

  @Test
  void aProgramThatDiesDuringItsProofKeepsTheSlot_alsoIfItIsStartedAgainAndAgain() {
    a.change();
    a.report("1");
    b.ask(0);
    for (int i = 0; i < 5; i++) {
      pool.pass(30);
      a.set(CRITICAL);
      assertEquals(Phase.FAILED, a.phase());
      a.set(PASSING);
    }
    assertEquals(Phase.WAITING, b.phase());
    pool.pass(FIRST_PROOF);
    assertEquals(Phase.DONE, a.phase());
  }

  @Test
  void aProofNeedsAResultFromItsEnd() {
    a.change();
    a.report("1");
    a.measures = false;
    pool.pass(2 * FIRST_PROOF);
    assertEquals(Phase.CHECKING, a.phase());
    a.measures = true;
    pool.pass(1);
    assertEquals(Phase.DONE, a.phase());
  }

  @Test
  void aWarningFailsOnlyAnInstanceThatPassedBefore() {
    a.set(WARNING);
    a.change();
    a.report("1");
    assertProves(a, FIRST_PROOF);
    b.change();
    b.set(WARNING);
    b.report("1");
    pool.pass(TIMEOUT);
    assertEquals(Phase.FAILED, b.phase());
    // The warning is not the new normal for the next attempt.
    b.change();
    b.report("2");
    pool.pass(TIMEOUT);
    assertEquals(Phase.FAILED, b.phase());
  }

  @Test
  void aCheckOfTheMachineCountsIfTheTurnHasMadeItWorse() {
    a.node = CRITICAL;
    a.change();
    a.report("1");
    assertProves(a, FIRST_PROOF);
    b.change();
    b.node = CRITICAL;
    b.report("1");
    pool.pass(TIMEOUT);
    assertEquals(Phase.FAILED, b.phase());
  }

  @Test
  void aFailedResourceFailsTheTurnUntilARunRepairsIt() {
    a.change();
    a.report(Outcome.FAILED, result("Service[nginx] has failed", false, "File[a]"));
    a.restartAgent(true);
    pool.pass(10 * TIMEOUT);
    assertEquals("Service[nginx] has failed", a.turn().problem());
    assertFalse(a.isDrained());
    b.ask(0);
    assertEquals(Phase.WAITING, b.phase());

    pool.apply(new RollingCommands.Pause(new RollingCommands.Decision("", "kim", "")));
    c.set(CRITICAL);
    a.change();
    a.report("2");
    assertProves(a, FIRST_PROOF);
    assertEquals(1, a.turns.all().size());
  }

  @Test
  void aKilledRunKeepsTheSlotOnlyIfItHasChangedSomething() {
    a.ask(0);
    a.renews = false;
    b.ask(0);
    pool.pass(30);
    assertEquals(Phase.PENDING, a.phase());
    b.start();
    b.renews = false;
    pool.pass(TIMEOUT);
    assertEquals(Phase.FAILED, b.phase());
    // It was only slow.
    b.report("1");
    assertProves(b, FIRST_PROOF);
  }

  @Test
  void theNextRunTakesOverAtOnceFromOneThatWasKilled() {
    a.change();
    b.ask(0);
    a.change();
    assertEquals(1, a.turns.all().size());
    assertFalse(b.phase().holds());
  }

  @Test
  void aRebootHoldsUpNoRepair() {
    failOn(a);
    assertEquals("", a.restart(true));
    pool.pass(GRACE);
    a.start();
    a.restartAgent(true);
    assertEquals(Phase.CHECKING, a.phase());
    a.change();
    a.set(PASSING);
    a.report("2");
    pool.pass(FIRST_PROOF);
    assertEquals(List.of(), List.copyOf(RollingState.in(pool.state).holding()));
  }

  @Test
  void afterARebootTheChecksDecideAboutEachInstance() {
    a.instances.put("db", PASSING);
    a.begin(List.of("db", "web"), true, null);
    pool.pass(GRACE);
    a.start();
    a.instances.put("db", CRITICAL);
    a.restartAgent(true);
    assertEquals(Phase.CHECKING, a.phase());
    assertFalse(a.isDrained());
  }

  @Test
  void anInstanceThatRecoversBeforeTheServersHaveItsTurnIsNotExempt() {
    a.answered = false;
    a.set(CRITICAL);
    a.ask(0);
    a.set(PASSING);
    a.answered = true;
    pool.pass(1);
    assertEquals(
        WEB, RollingState.in(pool.state).of("a").turns().getFirst().request().run().served());
  }

  @Test
  void anInstanceThatFailsDuringItsRunIsNotExempt() {
    failOn(a);
    b.set(CRITICAL);
    b.ask(new Order.PuppetRun(WEB, 0, false), WEB);
    assertEquals(Phase.WAITING, b.phase());
    b.postpone();
    b.ask(0);
    assertEquals(Phase.READY, b.phase());
  }

  @Test
  void aCatalogFromBeforeTheRepairGetsNoSlot() {
    failOn(a);
    b.ask(0);
    c.answered = false;
    c.ask(0);
    a.change();
    a.set(PASSING);
    assertEquals(Phase.PENDING, b.phase());
    assertEquals(RestartBudget.OUTDATED, b.turn().problem());
    a.report("2");
    c.restartAgent(false);
    c.answered = true;
    pool.pass(FIRST_PROOF);
    assertEquals(RestartBudget.OUTDATED, c.turn().problem());
    c.ask(DAY);
    assertEquals(Phase.PENDING, c.phase());
    c.ask(1);
    assertEquals(Phase.READY, c.phase());
  }

  @Test
  void aPeerThatFailsDuringTheGracePeriodPostponesTheRestart() {
    a.restart(false);
    assertTrue(a.isDrained());
    b.set(CRITICAL);
    assertEquals(Phase.PENDING, a.phase());
    assertFalse(a.isDrained());
  }

  @Test
  void noRestartBeginsWhileNoServerConfirmsTheBudget() {
    a.restart(false);
    a.answered = false;
    pool.pass(2 * GRACE);
    assertEquals(Phase.DRAINING, a.phase());
  }

  @Test
  void aRunThatCannotDrainAfterItsFirstChangeKeepsItsSlot_butGetsNoExemption() {
    a.ask(0);
    a.start();
    b.set(CRITICAL);
    a.drain();
    assertFalse(a.isDrained() || a.turn().problem().isEmpty());
    a.report(
        Outcome.POSTPONED, result("Service[nginx] has not been refreshed yet", true, "File[a]"));
    assertEquals(Phase.FAILED, a.phase());
    a.ask(0);
    assertEquals(Phase.WAITING, a.phase());
    b.set(PASSING);
    assertEquals(Phase.READY, a.phase());
  }

  @Test
  void aRunThatHasChangedNothingOrOnlyAPartStaysPending_untilItsChangesAreWithdrawn() {
    a.ask(0);
    long first = a.turn().order().requestedAt();
    a.start();
    a.report(Outcome.POSTPONED, result("", true));
    assertEquals(Phase.PENDING, a.phase());
    a.change();
    a.report(Outcome.SUCCEEDED, result("", true, "File[a]"));
    pool.pass(FIRST_PROOF);
    assertEquals(Phase.PENDING, a.phase());
    assertEquals(first, a.turn().order().requestedAt());
    a.withdraw();
    assertEquals(List.of(), RollingState.in(pool.state).of("a").turns());
    a.ask(0);
    a.withdraw();
    assertEquals(Phase.ABORTED, a.phase(), "its run was killed a moment ago");
  }

  @Test
  void aRenamedInstanceIsJudgedByItsNewId_andKeepsTheOldSlot() {
    a.change("web", "www");
    a.instances.clear();
    a.instances.put("www", CRITICAL);
    a.report("1");
    pool.pass(TIMEOUT);
    b.ask(0, "web", "www");
    assertEquals(Phase.WAITING, b.phase());
    a.change("www");
    pool.pass(2);
    b.ask(0, "web", "www");
    assertEquals(Phase.WAITING, b.phase());
    a.set(PASSING);
    a.report("2");
    assertProves(a, FIRST_PROOF);
    assertEquals(Phase.READY, b.phase());
  }

  @Test
  void aRenamedServiceKeepsTheOldSlotThroughSeveralAttempts() {
    a.change();
    a.service = "www";
    a.set(CRITICAL);
    a.report("1");
    pool.pass(TIMEOUT);
    a.change();
    pool.pass(2);
    b.ask(0);
    assertEquals(Phase.WAITING, b.phase());
  }

  @Test
  void theRemovalOfAnInstanceEndsItsTurn_unlessThatTurnHasLostIt() {
    failOn(a);
    pool.pass(1);
    a.instances.clear();
    pool.pass(11);
    assertEquals(Phase.ABORTED, a.phase());
    b.change();
    b.instances.clear();
    b.report(Outcome.SUCCEEDED, result("", false, "File[a]"));
    pool.pass(2 * TIMEOUT);
    assertEquals("web is not registered", b.turn().problem());
  }

  @Test
  void anAllowedOutageGoesThrough_andProvesNothing() {
    failOn(a);
    RollingCommands.Decision decision = new RollingCommands.Decision("web", "kim", "move");
    pool.apply(new RollingCommands.Allow(decision, 600_000));
    pool.pass(1);
    assertEquals(Phase.DONE, a.phase());
    b.change();
    b.set(CRITICAL);
    b.report("1");
    assertEquals(Phase.DONE, b.phase());
    pool.apply(new RollingCommands.Resume(decision));
    a.set(PASSING);
    b.set(PASSING);
    c.change();
    c.report("1");
    assertProves(c, FIRST_PROOF);
  }

  @Test
  void anInstanceThatIsMeantToStayDownNeedNotComeBack() {
    a.set(CRITICAL);
    a.change();
    a.report(Outcome.SUCCEEDED, new RunResult(WEB, WEB, List.of("File[a]"), "1", "", false));
    assertEquals(Phase.DONE, a.phase());
    a.set(PASSING);
    b.change();
    b.set(CRITICAL);
    b.report(Outcome.SUCCEEDED, new RunResult(WEB, WEB, List.of("Service[web]"), "1", "", false));
    pool.pass(TIMEOUT);
    assertEquals(Phase.FAILED, b.phase());
  }

  @Test
  void aRestartOfTheAgentDoesNotBeginTheTimeoutAgain() {
    a.restart(false);
    pool.pass(GRACE);
    a.start();
    a.set(CRITICAL);
    a.end(true);
    a.restartAgent(false);
    a.turns.resume(a.turn().order().id(), 0, Long.MAX_VALUE);
    pool.pass(10);
    assertEquals(Phase.CHECKING, a.phase());
    pool.pass(6);
    assertEquals(Phase.FAILED, a.phase());
  }

  @Test
  void aCommandThatFailsWithoutHarmFreesItsSlot_andASecondOneMustWait() {
    a.restart(false);
    pool.pass(GRACE);
    a.start();
    assertEquals("the restart of web by kim is in progress", a.restart(false));
    a.end(false);
    assertEquals(Phase.ABORTED, a.phase());
    assertEquals(List.of(), List.copyOf(RollingState.in(pool.state).holding()));
  }
}
