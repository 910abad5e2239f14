package io.discovery.rolling.core;

import static io.discovery.rolling.core.ExtraRuns.AFTER_FAILURE;
import static io.discovery.rolling.core.ExtraRuns.AFTER_HOLD;
import static io.discovery.rolling.core.ExtraRuns.AFTER_NO_EFFECT;
import static io.discovery.rolling.core.ExtraRuns.MAX_RUNS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** When a machine asks for an extra run of Puppet. */
class ExtraRunsTest {
  private final Pool pool = new Pool();
  private final Pool.Machine machine = pool.a;
  private ExtraRuns runs = new ExtraRuns(List.of(), 0);
  private long now;

  private void hold(String... ids) {
    machine.ask(0, ids);
    machine.postpone();
  }

  private void failResource() {
    machine.change();
    machine.report(Outcome.FAILED, RunResult.NONE);
    pool.pass(2);
    assertEquals(Phase.FAILED, machine.phase());
  }

  /** Grants every request until none follows. Returns the pause before each run. */
  private List<Long> pauses(Runnable run) {
    List<Long> pauses = new ArrayList<>();
    runs.observe(machine.turns.all(), now);
    while (runs.nextStep() != TimedTurn.NEVER && pauses.size() < 100) {
      pauses.add(runs.nextStep() - now);
      now = runs.nextStep();
      assertNull(runs.due(now - 1));
      runs.started(Objects.requireNonNull(runs.due(now)), now);
      run.run();
      runs.observe(machine.turns.all(), now);
    }
    return pauses;
  }

  @Test
  void aChangeThatIsAlwaysHeldGetsFiveRuns_andTheNextChangeBeginsAnew() {
    hold();
    assertEquals(
        List.of(AFTER_HOLD, AFTER_HOLD, AFTER_FAILURE, AFTER_FAILURE, AFTER_FAILURE),
        pauses(this::hold));
    machine.withdraw();
    assertEquals(List.of(), pauses(() -> {}));
    assertEquals(List.of(), runs.counts());
    hold();
    assertEquals(List.of(AFTER_HOLD), pauses(machine::withdraw));
  }

  @Test
  void aFailedResourceIsRetriedFiveTimes() {
    failResource();
    assertEquals(Collections.nCopies(MAX_RUNS, AFTER_FAILURE), pauses(this::failResource));
  }

  @Test
  void aRunInNoopIsRepeatedRarely() {
    hold();
    assertEquals(AFTER_NO_EFFECT, pauses(() -> {}).get(1));
  }

  @Test
  void runsThatRestartTheAgentCountToo() {
    hold();
    Runnable run =
        () -> {
          runs = new ExtraRuns(runs.counts(), now);
          hold();
        };
    assertEquals(MAX_RUNS, pauses(run).size());
  }

  @Test
  void runsThatHoldTwoServicesAlternatelyEnd() {
    machine.instances.put("cache", CheckStatus.PASSING);
    List<String> ids = new ArrayList<>(List.of("web", "cache"));
    hold("web");
    Runnable run =
        () -> {
          Collections.reverse(ids);
          hold(ids.getFirst());
          machine.turns.withdraw(List.of(ids.getLast()), "Puppet", 0);
        };
    assertEquals(MAX_RUNS, pauses(run).size());
  }

  @Test
  void noRunIsDueDuringAnotherTurn() {
    machine.instances.put("cache", CheckStatus.PASSING);
    hold("web");
    machine.ask(0, "cache");
    assertEquals(List.of(), pauses(() -> {}));
    assertNull(runs.due(AFTER_NO_EFFECT));
  }

  @Test
  void aScriptsRestartAKilledRunAndAFailedCheckGetNoRun() {
    assertEquals("", machine.restart(false));
    machine.postpone();
    assertEquals(List.of(), pauses(() -> {}));
    for (Outcome outcome : List.of(Outcome.UNKNOWN, Outcome.SUCCEEDED)) {
      machine.change();
      machine.set(CheckStatus.CRITICAL);
      if (outcome == Outcome.SUCCEEDED) {
        machine.report("bad");
      } else {
        machine.report(outcome, RunResult.NONE);
      }
      pool.pass(Pool.TIMEOUT + 1);
      assertEquals(Phase.FAILED, machine.phase());
      assertEquals(List.of(), pauses(() -> {}));
    }
  }
}
