package io.discovery.simulator;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.simulator.Coverage.Counter;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates clusters with random faults, in runs of each {@link Kind}. Besides the options of
 * {@link Simulation}, {@code -Dsimulator.hours=N} sets the simulated hours of the first kind.
 */
class SimulationTest {
  /** So many runs are at least an hour; each is a little shorter than three minutes. */
  private static final int RUNS_PER_HOUR = 22;

  private static final Simulation CLUSTERS = Simulation.ofClusters(BugSeams.SOUND, FaultMix.ALL);

  private static final Map<Counter, Integer> WITH_REGISTERS =
      Map.ofEntries(
          entry(Counter.ELECTIONS, 2_000),
          entry(Counter.TRANSFERS, 500),
          entry(Counter.COMPLETED_TRANSFERS, 150),
          entry(Counter.CRASHES, 4_000),
          entry(Counter.POWER_LOSSES, 2_500),
          entry(Counter.POWER_LOSSES_OF_ALL, 200),
          entry(Counter.CRASHES_IN_AN_EVENT, 300),
          entry(Counter.LOST_SYNCED_DATA, 80),
          entry(Counter.TORN_TAILS, 100),
          entry(Counter.TAILS_CAUGHT_UP, 80),
          entry(Counter.STOPPED, 150),
          entry(Counter.FULL_DISKS, 200),
          entry(Counter.REFUSED_BY_FULL_DISK, 50),
          entry(Counter.SLOW_DISKS, 200),
          entry(Counter.HUNG_DISKS, 10),
          entry(Counter.REVERTED_DISKS, 10),
          entry(Counter.SNAPSHOTS, 3_000),
          entry(Counter.RESTORED_SNAPSHOTS, 3_000),
          entry(Counter.CHUNKS, 700),
          entry(Counter.INSTALLED_SNAPSHOTS, 500),
          entry(Counter.BIT_FLIPS, 100),
          entry(Counter.DETECTED_BIT_FLIPS, 20),
          entry(Counter.PAUSES, 600),
          entry(Counter.PAUSES_IN_AN_EVENT, 200),
          entry(Counter.CLOCK_JUMPS, 150),
          entry(Counter.CUTS, 150),
          entry(Counter.PARTITIONS, 1_500),
          entry(Counter.ISOLATED_LEADERS, 250),
          entry(Counter.MEMBER_CHANGES, 1_500),
          entry(Counter.PROMOTIONS, 400),
          entry(Counter.REMOVALS, 400),
          entry(Counter.REMOVED_LEADERS, 100),
          entry(Counter.WIPES, 200),
          entry(Counter.LEVELS_RAISED, 70),
          entry(Counter.LEVELS_REFUSED, 70),
          entry(Counter.RESTORES, 300),
          entry(Counter.ACKNOWLEDGED, 60_000),
          entry(Counter.READS, 25_000),
          entry(Counter.LEASE_READS, 7_000),
          entry(Counter.FOLLOWER_READS, 6_000),
          entry(Counter.UNANSWERED, 3_000),
          entry(Counter.HISTORIES, 300));

  private static final Map<Counter, Integer> WITH_LOCKS =
      Map.of(
          Counter.ELECTIONS,
          900,
          Counter.RESTORES,
          300,
          Counter.ACKNOWLEDGED,
          50_000,
          Counter.FOLLOWER_READS,
          3_000,
          Counter.FORWARDED,
          50_000,
          Counter.LOCKS_TAKEN,
          1_000,
          Counter.SESSIONS_EXPIRED,
          1_500,
          Counter.UNANSWERED,
          2_000);

  private static final Map<Counter, Integer> WITH_AGENTS =
      Map.of(
          Counter.ELECTIONS,
          700,
          Counter.RESTORES,
          300,
          Counter.AGENT_STARTS,
          2_000,
          Counter.AGENT_COMMANDS,
          15_000,
          Counter.FOREIGN_WRITES,
          1_500);

  private static Seeds seeds(Kind kind, long runs) {
    return new Seeds(kind.firstSeed + Simulation.FIRST, runs);
  }

  @Test
  @Tag("seeds")
  void noInvariantIsViolatedDespiteFaults() throws InterruptedException {
    long hours = Long.getLong("simulator.hours", 0);
    long runs = hours > 0 ? hours * RUNS_PER_HOUR : Simulation.runs(600);
    CLUSTERS.check(seeds(Kind.REGISTERS, runs), 100, WITH_REGISTERS);
  }

  @Test
  @Tag("seeds")
  void answersAreConsistentAndLocksExclusiveDespiteFaults() throws InterruptedException {
    CLUSTERS.check(seeds(Kind.LOCKS, Simulation.runs(150)), 100, WITH_LOCKS);
  }

  @Test
  @Tag("seeds")
  void theCatalogHasExactlyTheDeclaredServicesDespiteFaults() throws InterruptedException {
    CLUSTERS.check(seeds(Kind.AGENTS, Simulation.runs(30)), 25, WITH_AGENTS);
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    for (Kind kind : Kind.values()) {
      assertTrue(CLUSTERS.repeated(kind.firstSeed + Simulation.FIRST).size() > 1_000);
      if (System.getProperty("simulator.seed") != null) {
        break;
      }
    }
  }
}
