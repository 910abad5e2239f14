package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates forwarding, sessions and locks: runs of {@link Kind#LOCKS}. {@code -Dsimulator.runs=N}
 * sets the number of runs, {@code -Dsimulator.first=N} the first one.
 */
class LockSimulationTest {
  private static final long RUNS = ParallelRuns.runs(150);

  private static final long FIRST = Kind.LOCKS.firstSeed() + Long.getLong("simulator.first", 1);

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 100;

  /** The lowest counts in a hundred runs; a simulation without these events proves nothing. */
  private static final Map<Coverage.Counter, Integer> AT_LEAST =
      new EnumMap<>(
          Map.of(
              Coverage.Counter.ELECTIONS, 900,
              Coverage.Counter.RESTORES, 300,
              Coverage.Counter.ACKNOWLEDGED, 50_000,
              Coverage.Counter.FOLLOWER_READS, 3_000,
              Coverage.Counter.FORWARDED, 50_000,
              Coverage.Counter.LOCKS_TAKEN, 1_000,
              Coverage.Counter.SESSIONS_EXPIRED, 1_500,
              Coverage.Counter.UNANSWERED, 2_000));

  @Test
  @Tag("seeds")
  void answersAreConsistentAndLocksExclusiveDespiteFaults() throws InterruptedException {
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
