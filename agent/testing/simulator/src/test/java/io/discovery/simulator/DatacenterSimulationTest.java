package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two clusters and a lossy line. {@code -Dsimulator.runs=N} sets the number of runs, {@code
 * -Dsimulator.first=N} the first seed.
 */
class DatacenterSimulationTest {
  private static final long RUNS = ParallelRuns.runs(20);
  private static final long FIRST = Long.getLong("simulator.first", 1);
  private static final double MILLIS_PER_HOUR = 3.6e6;

  /** A planted bug must be found within so many runs. */
  private static final int MAX_SEARCH = 50;

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 20;

  @Test
  @Tag("seeds")
  void noWriteCrossesWronglyAndNoAnswerIsOlderThanItSays() throws InterruptedException {
    DatacenterRun.Counts[] counts = new DatacenterRun.Counts[Math.toIntExact(RUNS)];
    ParallelRuns.each(RUNS, i -> () -> counts[(int) i] = run(FIRST + i));
    DatacenterRun.Counts all = Stream.of(counts).reduce(DatacenterRun.Counts::plus).orElseThrow();
    System.out.printf(
        Locale.ROOT, "%.1f cluster-hours: %s%n", all.clusterMillis() / MILLIS_PER_HOUR, all);
    assertTrue(
        RUNS < MIN_TO_COUNT
            || (all.staleReads() > 10 * RUNS
                && all.writes() > 10 * RUNS
                && all.unknownWrites() > RUNS),
        all.toString());
  }

  private static DatacenterRun.Counts run(long seed) {
    try {
      return DatacenterRun.run(seed, DatacenterRun.Bug.NONE);
    } catch (Violation e) {
      throw new Violation("seed " + seed + ": " + e.getMessage(), e);
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aPlantedBugIsFound(DatacenterRun.Bug bug) {
    Violation found =
        assertThrows(
            Violation.class,
            () ->
                LongStream.rangeClosed(1, MAX_SEARCH)
                    .forEach(seed -> DatacenterRun.run(seed, bug)));
    String expected = bug == DatacenterRun.Bug.REPEATS_WRITES ? "write " : "older than the stated";
    assertTrue(String.valueOf(found.getMessage()).contains(expected), found.getMessage());
  }
}
