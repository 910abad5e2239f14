package io.discovery.gossip.simulation;

import io.discovery.gossip.swim.SwimRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs many small pools with random faults, each from its own seed. */
@Tag("seeds")
class SimulationTest {
  /**
   * {@code -Dgossip.runs=100000} makes more runs, {@code -Dgossip.first} starts at another seed.
   */
  private static final long RUNS = Long.getLong("gossip.runs", 60);

  private static final long FIRST = Long.getLong("gossip.first", 0);

  @Test
  void memberListsAreCorrectAfterAllFaults() {
    for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
      run(seed);
    }
  }

  private static void run(long seed) {
    try {
      SimulationRun.execute(seed, SwimRules.OF_SWIM);
    } catch (Violation e) {
      throw new AssertionError(
          "seed "
              + seed
              + " (again: -Dgossip.runs=1 -Dgossip.first="
              + seed
              + "): "
              + e.getMessage(),
          e);
    }
  }
}
