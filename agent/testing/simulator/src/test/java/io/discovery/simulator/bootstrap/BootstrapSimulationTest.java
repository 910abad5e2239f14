package io.discovery.simulator.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.simulator.ParallelRuns;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates machines that form a cluster. {@code -Dsimulator.runs=N} sets the number of runs,
 * {@code -Dsimulator.first=N} the first seed, {@code -Dsimulator.threads=N} the number of threads.
 * {@code -Dsimulator.seed=N} prints the whole trace of one seed.
 */
class BootstrapSimulationTest {
  private static final long RUNS = ParallelRuns.runs(3_000);
  private static final long FIRST = Long.getLong("simulator.first", 1);

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 500;

  /** The lowest counts in a thousand runs; a simulation without these events proves nothing. */
  private static final Map<BootstrapCoverage.Counter, Integer> AT_LEAST = atLeast();

  private static Map<BootstrapCoverage.Counter, Integer> atLeast() {
    Map<BootstrapCoverage.Counter, Integer> counts = new EnumMap<>(BootstrapCoverage.Counter.class);
    counts.put(BootstrapCoverage.Counter.KILLS, 1_000);
    counts.put(BootstrapCoverage.Counter.POWER_LOSSES, 5_000);
    counts.put(BootstrapCoverage.Counter.CRASHES_IN_AN_EFFECT, 600);
    counts.put(BootstrapCoverage.Counter.WIPES, 100);
    counts.put(BootstrapCoverage.Counter.WIPES_OF_ACCEPTED_PLANS, 10);
    counts.put(BootstrapCoverage.Counter.CUTS, 2_500);
    counts.put(BootstrapCoverage.Counter.REPLAYS, 500);
    counts.put(BootstrapCoverage.Counter.REFUSED_BY_FULL_DISK, 90);
    counts.put(BootstrapCoverage.Counter.ACCEPTED_PLANS, 2_000);
    counts.put(BootstrapCoverage.Counter.RELEASED_PLANS, 100);
    counts.put(BootstrapCoverage.Counter.REFUSALS, 150);
    counts.put(BootstrapCoverage.Counter.PLANS, 1_050);
    counts.put(BootstrapCoverage.Counter.FORMED, 2_000);
    counts.put(BootstrapCoverage.Counter.JOINED, 500);
    counts.put(BootstrapCoverage.Counter.RECOVERED, 200);
    counts.put(BootstrapCoverage.Counter.BLOCKED, 20);
    return counts;
  }

  @Test
  @Tag("seeds")
  void serversFormOneClusterDespiteFaults() throws InterruptedException {
    long begun = System.nanoTime();
    BootstrapCoverage coverage = simulate();
    System.out.printf("%d runs in %.0f s%n%s", RUNS, (System.nanoTime() - begun) / 1e9, coverage);
    if (RUNS >= MIN_TO_COUNT) {
      AT_LEAST.forEach(
          (what, count) ->
              assertTrue(
                  coverage.of(what) * 1000 >= count * RUNS,
                  what + ": " + coverage.of(what) + " in " + RUNS + " runs"));
    }
  }

  private static BootstrapCoverage simulate() throws InterruptedException {
    BootstrapCoverage coverage = new BootstrapCoverage();
    ParallelRuns.each(
        RUNS,
        n ->
            () -> {
              BootstrapCoverage run = BootstrapRunner.seed(FIRST + n);
              synchronized (coverage) {
                coverage.add(run);
              }
            });
    return coverage;
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    long seed = Long.getLong("simulator.seed", FIRST);
    List<String> once = BootstrapRunner.trace(seed);
    if (System.getProperty("simulator.seed") != null) {
      once.forEach(System.out::println);
    }
    assertEquals(once, BootstrapRunner.trace(seed));
    assertEquals("no violation", once.getLast());
  }
}
