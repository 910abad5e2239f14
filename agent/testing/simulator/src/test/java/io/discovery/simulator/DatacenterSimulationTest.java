package io.discovery.simulator;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.world.Violation;
import java.util.Locale;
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
  private static final long RUNS = Simulation.runs(20);

  private static final double MILLIS_PER_HOUR = 3.6e6;

  /** A planted bug must be found within so many runs. */
  private static final int MAX_SEARCH = 50;

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 20;

  @Test
  @Tag("seeds")
  void noWriteCrossesWronglyAndNoAnswerIsOlderThanItSays() throws InterruptedException {
    DatacenterRun.Counts[] counts = new DatacenterRun.Counts[Math.toIntExact(RUNS)];
    Simulation.inParallel(new Seeds(0, RUNS), i -> counts[(int) i] = run(Simulation.FIRST + i));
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
    String found = new Seeds(1, MAX_SEARCH).detect(bug, seed -> DatacenterRun.run(seed, bug));
    String expected = bug == DatacenterRun.Bug.REPEATS_WRITES ? "write " : "older than the stated";
    assertContains(found, expected);
  }
}
