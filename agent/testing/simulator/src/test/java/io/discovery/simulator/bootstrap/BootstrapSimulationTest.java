package io.discovery.simulator.bootstrap;

import static java.util.Map.entry;

import io.discovery.fixtures.Seeds;
import io.discovery.simulator.Coverage.Counter;
import io.discovery.simulator.Simulation;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A {@link Simulation} of machines that form a cluster. */
class BootstrapSimulationTest {
  private static final Map<Counter, Integer> AT_LEAST =
      Map.ofEntries(
          entry(Counter.KILLS, 100),
          entry(Counter.POWER_LOSSES, 500),
          entry(Counter.CRASHES_IN_AN_EFFECT, 60),
          entry(Counter.WIPES, 10),
          entry(Counter.WIPES_OF_ACCEPTED_PLANS, 1),
          entry(Counter.CUTS, 250),
          entry(Counter.REPLAYS, 50),
          entry(Counter.REFUSED_BY_FULL_DISK, 9),
          entry(Counter.ACCEPTED_PLANS, 200),
          entry(Counter.RELEASED_PLANS, 10),
          entry(Counter.REFUSALS, 15),
          entry(Counter.PLANS, 105),
          entry(Counter.FORMED, 200),
          entry(Counter.JOINED, 50),
          entry(Counter.RECOVERED, 20),
          entry(Counter.BLOCKED, 2));

  /** The runs in which each bug must be detected. */
  private static final Seeds SEARCH = new Seeds(1_000_000, 300);

  private static Simulation with(BootstrapBugSeams seams) {
    return new Simulation(
        "BootstrapSimulationTest", (_, world) -> new BootstrapRun(world, seams).run());
  }

  @Test
  @Tag("seeds")
  void serversFormOneClusterDespiteFaults() throws InterruptedException {
    Seeds seeds = new Seeds(Simulation.FIRST, Simulation.runs(3_000));
    with(BootstrapBugSeams.SOUND).check(seeds, 500, AT_LEAST);
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    var _ = with(BootstrapBugSeams.SOUND).repeated(Simulation.FIRST);
  }

  @Tag("extended")
  @ParameterizedTest
  @EnumSource
  void everyPlantedBugIsDetected(BootstrapBug bug) {
    var _ = SEARCH.detect(bug, with(bug)::run);
  }
}
