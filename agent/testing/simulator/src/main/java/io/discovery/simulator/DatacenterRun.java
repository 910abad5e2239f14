package io.discovery.simulator;

import io.discovery.world.Violation;
import io.discovery.world.World;

/**
 * Two clusters with all their faults, and a lossy line between them. Servers and a client agent of
 * each follow topics of the other and send writes to it ({@link Site}, {@link SiteServer}).
 */
final class DatacenterRun {
  /** A bug that a test plants, which the run must detect. */
  enum Bug {
    NONE,
    /** A server takes its state for current without asking its leader. */
    NO_CONFIRMATION,
    /** A server tells its client agents that its copy is current. */
    RELAY_FORGETS_AGE,
    /** A write without an answer is sent to the next server. */
    REPEATS_WRITES
  }

  /**
   * What happened in a run.
   *
   * @param staleReads reads that stated an age of more than five seconds
   */
  record Counts(long clusterMillis, long reads, long staleReads, long writes, long unknownWrites) {
    Counts plus(Counts other) {
      return new Counts(
          clusterMillis + other.clusterMillis,
          reads + other.reads,
          staleReads + other.staleReads,
          writes + other.writes,
          unknownWrites + other.unknownWrites);
    }
  }

  static final long SECOND = 1_000_000_000L;

  /** Time for the last connection to time out, to be dialed again, and to carry two polls. */
  private static final long RECOVERY_NANOS = 30 * SECOND;

  private DatacenterRun() {}

  /**
   * Carries out the run of a seed.
   *
   * @throws Violation if an invariant was violated
   */
  static Counts run(long seed, Bug bug) {
    World world = new World(seed, false);
    SimulationRun first = new SimulationRun(Kind.AGENTS, world, BugSeams.SOUND, FaultMix.ALL);
    SimulationRun second = new SimulationRun(Kind.AGENTS, world, BugSeams.SOUND, FaultMix.ALL);
    WanLine line = new WanLine(world);
    Site paris = new Site("paris", first.cluster, line, bug);
    Site rome = new Site("rome", second.cluster, line, bug);
    first.begin();
    second.begin();
    paris.start(rome);
    rome.start(paris);
    world.runUntil(Kind.AGENTS.faultNanos());
    first.endFaults();
    second.endFaults();
    line.endFaults();
    paris.stopWrites();
    rome.stopWrites();
    var _ = first.finish();
    var _ = second.finish();
    world.runUntil(world.now() + RECOVERY_NANOS);
    return paris.finish().plus(rome.finish());
  }
}
