package io.discovery.rolling.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which machines may start Puppet. Those named b and c have a held change. */
class RunPermitsTest {
  private static final RollingCommands.Decision WEB =
      new RollingCommands.Decision("web", "kim", "");

  private final Pool pool = new Pool();
  private final RunPermits permits = new RunPermits();
  private long now;

  RunPermitsTest() {
    for (Pool.Machine machine : List.of(pool.b, pool.c)) {
      machine.ask(0);
      machine.postpone();
    }
  }

  private boolean may(String node) {
    return permits.request(pool.state, node, node + 1, false, now, 0).granted();
  }

  private boolean mayEarly(String node) {
    return permits.request(pool.state, node, node + 1, true, now, 0).granted();
  }

  @Test
  void aFreeSlotStartsOneMachine_andAnotherIfThatOneDoesNotReact() {
    assertFalse(may("a"));
    assertTrue(may("b"));
    now += RunPermits.VALID - 1;
    assertFalse(mayEarly("c"));
    now++;
    assertTrue(may("c"));
  }

  @Test
  void aPermitEndsWhenItIsReturned_orItsRunHasNoChange() {
    assertTrue(may("b"));
    permits.release("B");
    assertTrue(may("c"));
    pool.c.withdraw();
    assertTrue(may("b"));
  }

  @Test
  void duringATurnOneMachineMayStartEarly() {
    pool.a.change();
    assertFalse(may("b"));
    assertTrue(mayEarly("b"));
    assertFalse(mayEarly("c"));
    pool.b.ask(0);
    assertFalse(mayEarly("c"));
  }

  @Test
  void nobodyStartsWhileTheBudgetIsUsedUp_orDuringAPause() {
    pool.a.set(CheckStatus.CRITICAL);
    assertFalse(mayEarly("b"));
    pool.a.set(CheckStatus.PASSING);
    pool.a.change();
    pool.apply(new RollingCommands.Pause(WEB));
    assertFalse(mayEarly("b"));
  }

  @Test
  void afterAFailedTurnOnlyItsMachineStarts_untilItIsRepaired() {
    pool.a.change();
    pool.a.report(Outcome.FAILED, RunResult.NONE);
    pool.pass(2);
    assertFalse(mayEarly("b"));
    assertTrue(may("a"));
    pool.a.change();
    pool.a.report("repaired");
    pool.pass(Pool.FIRST_PROOF + 5);
    assertTrue(may("b"));
  }

  @Test
  void theRunsOfUnrelatedMachinesShareOneLimit() {
    int granted = 0;
    for (int i = 0; i < 20; i++) {
      String node = "n" + i;
      pool.apply(
          new Command.Register(Node.ofAgent(node, "", "192.0.2.2"), false, List.of(), List.of()));
      Turn.Request held =
          new Turn.Request(node + 1, List.of(node), false, Turn.State.PENDING, "Puppet", "", 1, "");
      long version = RollingState.in(pool.state).of(node).version();
      pool.apply(new RollingCommands.Declare(node, version, List.of(held)));
      granted += may(node) ? 1 : 0;
    }
    assertEquals(RunPermits.MIN_PERMITS, granted);
  }
}
