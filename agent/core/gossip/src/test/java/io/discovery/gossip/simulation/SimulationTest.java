package io.discovery.gossip.simulation;

import io.discovery.fixtures.Seeds;
import io.discovery.gossip.swim.SwimRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs many small pools with random faults, each from its own seed. */
class SimulationTest {
  @Test
  @Tag("seeds")
  void memberListsAreCorrectAfterAllFaults() {
    Seeds.of("gossip", 60).each(seed -> SimulationRun.execute(seed, SwimRules.OF_SWIM));
  }

  @Tag("extended")
  @ParameterizedTest
  @EnumSource
  void everyPlantedBugIsDetected(BrokenRule bug) {
    var _ = new Seeds(0, 200).detect(bug, seed -> SimulationRun.execute(seed, bug.rules()));
  }
}
