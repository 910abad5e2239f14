package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates rolling restarts: runs of {@link Kind#ROLLING}. {@code -Dsimulator.runs=N} sets the
 * number of runs, {@code -Dsimulator.first=N} the first one.
 */
class RollingSimulationTest {
  private static final long RUNS = ParallelRuns.runs(20);
  private static final long FIRST = Kind.ROLLING.firstSeed() + Long.getLong("simulator.first", 1);

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 15;

  /** The lowest counts in a hundred runs; a simulation without these events proves nothing. */
  private static final Map<Coverage.Counter, Integer> AT_LEAST =
      Map.of(
          Coverage.Counter.ELECTIONS, 700,
          Coverage.Counter.TURNS_GRANTED, 1_500,
          Coverage.Counter.TURNS_FAILED, 100,
          Coverage.Counter.BAD_COMMITS, 30,
          Coverage.Counter.REBOOTS, 300);

  @Test
  @Tag("seeds")
  void noTurnExceedsTheBudgetAndEveryRestartHappensOnceFaultsStop() throws InterruptedException {
    Coverage coverage = ParallelRuns.simulate(FIRST, RUNS);
    System.out.print(coverage);
    if (RUNS >= MIN_TO_COUNT) {
      AT_LEAST.forEach(
          (what, count) ->
              assertTrue(
                  coverage.of(what) * 100 >= count * RUNS,
                  what + ": " + coverage.of(what) + " in " + RUNS + " runs"));
    }
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    List<String> once = SimulationRunner.trace(FIRST);
    assertEquals(once, SimulationRunner.trace(FIRST));
    assertEquals("no violation", once.getLast());
  }
}
