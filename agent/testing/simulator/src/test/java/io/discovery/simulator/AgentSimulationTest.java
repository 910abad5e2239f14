package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates agents that register services: runs of {@link Kind#AGENTS}. {@code -Dsimulator.runs=N}
 * sets the number of runs, {@code -Dsimulator.first=N} the first one.
 */
class AgentSimulationTest {
  private static final long RUNS = ParallelRuns.runs(30);

  private static final long FIRST = Kind.AGENTS.firstSeed() + Long.getLong("simulator.first", 1);

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 25;

  /** The lowest counts in a hundred runs; a simulation without these events proves nothing. */
  private static final Map<Coverage.Counter, Integer> AT_LEAST =
      new EnumMap<>(
          Map.of(
              Coverage.Counter.ELECTIONS, 700,
              Coverage.Counter.RESTORES, 300,
              Coverage.Counter.AGENT_STARTS, 2_000,
              Coverage.Counter.AGENT_COMMANDS, 15_000,
              Coverage.Counter.FOREIGN_WRITES, 1_500));

  @Test
  @Tag("seeds")
  void theCatalogHasExactlyTheDeclaredServicesDespiteFaults() throws InterruptedException {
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
