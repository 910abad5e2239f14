package io.discovery.simulator;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.List;
import java.util.UUID;

/**
 * Causes one fault of a {@link FaultMix} after the other, with pauses in which the cluster can
 * work.
 */
final class FaultSchedule {
  private static final long MILLI = 1_000_000;

  /** The longest time between two faults of a series. */
  private static final long MAX_DELAY_NANOS = 900 * MILLI;

  private static final long MAX_LONG_DELAY_NANOS = 9_000 * MILLI;
  private static final int ONE_IN_LONG_PAUSES = 5;

  /**
   * The effects of a start and a little work; a crash that is scheduled for later would seldom
   * happen.
   */
  private static final int MAX_EFFECTS = 80;

  /** From a short pause of the garbage collector to the migration of a virtual machine, ns. */
  private static final long MIN_PAUSE_NANOS = 10 * MILLI;

  private static final long MAX_PAUSE_NANOS = 5_000 * MILLI;

  /** A disk is full for up to this time, ns: long enough for several attempts to write again. */
  private static final long MAX_FULL_NANOS = 3_000 * MILLI;

  private static final long MAX_SLOW_NANOS = 3_000 * MILLI;
  private static final long MAX_FREE_BYTES = 6_000;
  private static final long MAX_JUMP_MILLIS = 3_600_000;
  private static final long MIN_PARTITION_NANOS = 100 * MILLI;
  private static final long MAX_PARTITION_NANOS = 5_000 * MILLI;

  private static final int MIN_VOTERS_TO_TEAR = 3;

  enum Fault {
    KILL,
    KILL_LEADER,
    POWER_LOSS,
    LOSE_SYNCED_DATA,
    POWER_LOSS_OF_SEVERAL,
    POWER_LOSS_OF_ALL,
    KILL_AT_AN_EFFECT,
    KILL_LEADER_AT_AN_EFFECT,
    PAUSE,
    PAUSE_LEADER,
    PAUSE_AT_AN_EFFECT,
    FAIL_SYNC,
    FILL_DISK,
    SLOW_DISK,
    STALL_DISK,
    FLIP_BIT,
    CLOCK_JUMP,
    BAD_NETWORK,
    ISOLATE,
    ISOLATE_LEADER,
    TWO_SIDES,
    BRIDGE,
    ONE_WAY,
    CLIENT_CONNECTION,
    SCRIPTED
  }

  private final World world;
  private final RandomSource random;
  private final Cluster cluster;
  private final List<Client> clients;
  private final Partitions partitions;
  private final ScriptedFaults scripted;
  private final List<Fault> kinds;
  private boolean stopped;

  FaultSchedule(Cluster cluster, List<Client> clients, FaultMix mix) {
    this.cluster = cluster;
    this.clients = clients;
    world = cluster.world;
    random = world.random();
    partitions = new Partitions(cluster);
    scripted = new ScriptedFaults(cluster, clients, partitions, mix.scripts());
    kinds = mix.select(random);
  }

  /**
   * Whether a disk may lose synced data: only in clusters of three voters or more, at one server at
   * a time, and while all others are complete and know the same members. They may disagree on which
   * of them vote.
   */
  static boolean mayTear(Cluster cluster) {
    return !cluster.hasLostVoter()
        && cluster.voters().size() >= MIN_VOTERS_TO_TEAR
        && cluster.isSettled((one, other) -> ids(one).equals(ids(other)));
  }

  private static List<UUID> ids(Configuration configuration) {
    return configuration.members().stream().map(Member::id).toList();
  }

  /** Schedules the next fault. */
  void scheduleNext() {
    boolean longPause = random.oneIn(ONE_IN_LONG_PAUSES);
    world.after(
        random.between(MILLI, longPause ? MAX_LONG_DELAY_NANOS : MAX_DELAY_NANOS), this::act);
  }

  /** Ends all faults that can be ended; lost data stays lost. */
  void stop() {
    stopped = true;
    scripted.stop();
    partitions.endFaults();
    cluster.servers.forEach(Server::endFaults);
  }

  private void act() {
    if (stopped) {
      return;
    }
    Server server = random.of(cluster.servers);
    if (!server.isUp() && random.oneIn(3)) {
      // Starts are interrupted, too.
      server.endAfter(random.below(MAX_EFFECTS));
      scheduleNext();
      return;
    }
    Fault fault = random.of(kinds);
    if (fault == Fault.SCRIPTED) {
      // Other faults may follow before the scripted one ends.
      long takes = scripted.start();
      long alone = random.nextBoolean() ? takes : random.between(0, takes);
      world.after(alone + MILLI, this::scheduleNext);
      return;
    }
    cause(fault, server);
    scheduleNext();
  }

  private void cause(Fault fault, Server any) {
    switch (fault) {
      case KILL -> kill(any, false);
      case KILL_LEADER -> kill(leaderOr(any), random.nextBoolean());
      case POWER_LOSS -> kill(any, true);
      case LOSE_SYNCED_DATA -> any.tear();
      case POWER_LOSS_OF_SEVERAL -> powerLossOfSeveral();
      case POWER_LOSS_OF_ALL -> powerLossOfAll();
      case KILL_AT_AN_EFFECT -> any.endAfter(random.below(MAX_EFFECTS));
      case KILL_LEADER_AT_AN_EFFECT -> leaderOr(any).endAfter(random.below(MAX_EFFECTS));
      case PAUSE -> any.pause(pauseNanos());
      case PAUSE_LEADER -> leaderOr(any).pause(pauseNanos());
      case PAUSE_AT_AN_EFFECT -> leaderOr(any).pauseAfter(random.below(40), pauseNanos());
      case FAIL_SYNC -> failSync(any);
      case FILL_DISK -> fill(any);
      case SLOW_DISK -> slow(any);
      case STALL_DISK -> stall(random.oneIn(3) ? any : leaderOr(any));
      case FLIP_BIT -> any.flip(random.nextBoolean());
      case CLOCK_JUMP -> {
        cluster.coverage.add(Coverage.Counter.CLOCK_JUMPS);
        any.machine.shiftWallClock(random.between(-MAX_JUMP_MILLIS, MAX_JUMP_MILLIS));
      }
      case BAD_NETWORK -> partitions.badConditions(partitionNanos());
      case ISOLATE -> partitions.isolate(any, partitionNanos());
      case ISOLATE_LEADER -> partitions.isolate(leaderOr(any), partitionNanos());
      case TWO_SIDES -> partitions.twoSides(partitionNanos());
      case BRIDGE -> partitions.bridge(partitionNanos());
      case ONE_WAY ->
          partitions.oneWay(random.nextBoolean() ? leaderOr(any) : any, partitionNanos());
      case CLIENT_CONNECTION ->
          partitions.clientConnection(random.of(clients).slot, any, partitionNanos());
      case SCRIPTED -> {}
    }
  }

  private Server leaderOr(Server any) {
    Server leader = cluster.leader();
    return leader == null ? any : leader;
  }

  private long pauseNanos() {
    return random.between(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS / (1 + random.below(10)));
  }

  private long partitionNanos() {
    return random.between(MIN_PARTITION_NANOS, MAX_PARTITION_NANOS);
  }

  private static void kill(Server server, boolean power) {
    if (server.isUp()) {
      server.crash(power);
    }
  }

  private void powerLossOfSeveral() {
    for (Server each : cluster.servers) {
      if (random.nextBoolean()) {
        kill(each, true);
      }
    }
  }

  private void powerLossOfAll() {
    cluster.coverage.add(Coverage.Counter.POWER_LOSSES_OF_ALL);
    cluster.servers.forEach(each -> kill(each, true));
  }

  private void failSync(Server server) {
    server.log(() -> "the next sync fails");
    cluster.coverage.add(Coverage.Counter.FAILED_SYNCS);
    server.disk().failNextSync();
  }

  private void fill(Server server) {
    long freeBytes = random.between(0, MAX_FREE_BYTES);
    server.log(() -> "disk becomes full, free bytes=" + freeBytes);
    cluster.coverage.add(Coverage.Counter.FULL_DISKS);
    long nanos = random.between(MAX_FULL_NANOS / 10, MAX_FULL_NANOS);
    server.machine.fill(server.disk(), freeBytes, nanos);
  }

  private void stall(Server server) {
    server.log(() -> "disk stalls");
    server.machine.block(random.between(MAX_SLOW_NANOS / 10, MAX_SLOW_NANOS));
  }

  private void slow(Server server) {
    server.log(() -> "slow disk");
    cluster.coverage.add(Coverage.Counter.SLOW_DISKS);
    server.machine.slow(true);
    world.after(
        random.between(MAX_SLOW_NANOS / 10, MAX_SLOW_NANOS), () -> server.machine.slow(false));
  }
}
