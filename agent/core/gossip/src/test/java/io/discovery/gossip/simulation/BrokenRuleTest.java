package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the simulation detects every planted bug. */
@Tag("extended")
class BrokenRuleTest {
  /** Number of runs in which each bug must be detected. The runs are the same every time. */
  private static final long RUNS = 200;

  static List<BrokenRule> bugs() {
    return BrokenRule.ALL;
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void everyPlantedBugIsDetected(BrokenRule bug) {
    SimulationRunner.Found found = SimulationRunner.search(0, RUNS, bug.rules());
    assertNotNull(found, bug + " is not detected within " + RUNS + " runs");
    System.out.printf(
        "%-40s run %3d: %.100s%n",
        bug,
        found.seed(),
        String.valueOf(found.violation().getMessage()).lines().findFirst().orElse(""));
  }
}
