package io.discovery.gossip.simulation;

import io.discovery.gossip.swim.SwimRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs many small pools with random faults, each from its own seed. */
@Tag("seeds")
class SimulationTest {
  /**
   * {@code -Dgossip.runs=100000} makes more runs, {@code -Dgossip.first} starts at another seed.
   */
  private static final long RUNS = Long.getLong("gossip.runs", 300);

  private static final long FIRST = Long.getLong("gossip.first", 0);

  @Test
  void memberListsAreCorrectAfterAllFaults() {
    for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
      run(seed);
    }
  }

  /**
   * Seeds of bugs that were fixed. While a member was cut off, an operator forced it out, and the
   * member that received that first kept the status (9192, 11589). A member that had left counted
   * as failed for minutes if only one member had received its leave (11799). Old messages of a
   * rebuilt host's predecessor ended the suspicion of its successor early (5026). A suspicion from
   * before the end of a partition counted as a new one on members that received it late (2814,
   * 5763, 9508, 14680), also if its accuser had just received the refutation (9424). The checker
   * reported a too short suspicion of a paused successor, although it was that of the predecessor
   * (5017919), and overlooked an old failure that was in flight when its sender, back from a pause,
   * read the refutation (12009718). It also expected a restart to be known before the join had
   * arrived (13010269).
   */
  @ParameterizedTest
  @ValueSource(
      longs = {
        9192, 11589, 11799, 2814, 5026, 5763, 9508, 14680, 9424, 5017919, 12009718, 13010269
      })
  void fixedBugsDoNotReturn(long seed) {
    run(seed);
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
