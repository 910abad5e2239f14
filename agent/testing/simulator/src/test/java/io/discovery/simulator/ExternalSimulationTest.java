package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates the checks of external services: runs of {@link Kind#EXTERNAL}. {@code
 * -Dsimulator.runs=N} sets the number of runs, {@code -Dsimulator.first=N} the first one.
 */
class ExternalSimulationTest {
  private static final long RUNS = ParallelRuns.runs(20);
  private static final long FIRST = Kind.EXTERNAL.firstSeed() + Long.getLong("simulator.first", 1);

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 15;

  @Test
  @Tag("seeds")
  void onlyTheRunnerChangesAResultAndEveryCheckHasOneOnceFaultsStop() throws InterruptedException {
    Coverage coverage = ParallelRuns.simulate(FIRST, RUNS);

    System.out.print(coverage);
    if (RUNS >= MIN_TO_COUNT) {
      assertTrue(coverage.of(Coverage.Counter.CHECKS_MOVED) >= 3 * RUNS, coverage::toString);
      assertTrue(coverage.of(Coverage.Counter.EXTERNAL_RESULTS) >= 20 * RUNS, coverage::toString);
    }
  }

  @Test
  void aRunnerDoesNotStayWithAServerThatHasNoLeader() {
    assertEquals("no violation", SimulationRunner.trace(4_073_000_881L).getLast());
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    List<String> once = SimulationRunner.trace(FIRST);

    assertEquals(once, SimulationRunner.trace(FIRST));
    assertEquals("no violation", once.getLast());
  }
}
