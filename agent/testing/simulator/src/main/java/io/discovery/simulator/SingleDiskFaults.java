package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * One fault of disks in a cluster that has no other, so that the response can be timed. A quorum
 * must go on committing, no election may happen without need, and a server that is behind must know
 * it.
 */
final class SingleDiskFaults {
  private static final long SECOND = 1_000_000_000L;

  /** Time for the messages and transfers of earlier faults to end. */
  private static final long CALM_NANOS = 3 * SECOND;

  /** The promised five seconds, with the longer election timeout of the simulation. */
  private static final long FAILOVER_NANOS = 8 * SECOND;

  /** From this lag on, a server sheds its clients. */
  private static final long LAG_NANOS = 2 * SECOND;

  private static final List<Long> COPY_AGES = List.of(60 * SECOND, 10 * SECOND, SECOND);
  private static final int MIN_VOTERS = 3;

  private record Copy(UUID id, SimulatedDisk disk) {}

  private final Cluster cluster;
  private final World world;
  private final List<Copy> copies = new ArrayList<>();

  SingleDiskFaults(Cluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
  }

  /** Copies taken during other faults have entries and votes that were replaced later. */
  void copyDisksUntil(long end) {
    COPY_AGES.forEach(age -> world.after(end - age, this::copyDisks));
  }

  private void copyDisks() {
    for (Server each : cluster.voters()) {
      ServerProcess process = each.running();
      // A server that was the only voter would lead at once, beside the real leader.
      if (process != null && !process.status().soleVoter() && !each.machine.hasDamage()) {
        copies.add(new Copy(each.id(), each.disk().copy(new RandomSource(copies.size()))));
      }
    }
  }

  /** Causes a fault and checks the response. Returns false if the cluster is too small for one. */
  boolean causeOne() {
    if (cluster.voters().size() < MIN_VOTERS) {
      return false;
    }
    copyDisks();
    pass(CALM_NANOS);
    Server leader = cluster.leader();
    if (leader != null && cluster.isSettled() && cluster.voters().size() >= MIN_VOTERS) {
      RandomSource random = world.random();
      List<Server> followers = cluster.voters();
      followers.remove(leader);
      switch (random.below(6)) {
        case 0 -> hang(leader, leader);
        case 1 -> hang(random.of(followers), leader);
        case 2 -> hangAll(leader);
        default -> revert(random.of(followers), random);
      }
    }
    return true;
  }

  private void hang(Server server, Server leader) {
    server.log(() -> "disk hangs");
    cluster.coverage.add(Coverage.Counter.HUNG_DISKS);
    boolean led = server.leads();
    long term = leader.term();
    server.machine.block(FAILOVER_NANOS + 3 * LAG_NANOS);
    write(leader);
    pass(FAILOVER_NANOS);
    Server next = Objects.requireNonNullElse(cluster.leader(), server);
    long applied = process(next).published().index();
    write(next);
    pass(LAG_NANOS + SECOND);

    Violation.unless(
        process(next).published().index() > applied,
        () ->
            "a quorum works, but nothing is committed while the disk of s%d hangs"
                .formatted(server.slot));
    Violation.unless(led || next.term() == term, () -> "the disk of a follower caused an election");
    Violation.unless(
        process(server).log().lagNanos() > LAG_NANOS,
        () -> "s%d is behind and does not report it".formatted(server.slot));
  }

  private void hangAll(Server leader) {
    world.log(() -> "all disks hang");
    long term = leader.term();
    cluster.servers.forEach(each -> each.machine.block(FAILOVER_NANOS));
    write(leader);
    pass(FAILOVER_NANOS + SECOND);

    Violation.unless(
        leader.leads() && leader.term() == term, () -> "equally slow disks caused an election");
  }

  /** Only a follower can notice it: nobody knows what a leader has lost. */
  private void revert(Server server, RandomSource random) {
    List<Copy> own = copies.stream().filter(each -> each.id().equals(server.id())).toList();
    if (!own.isEmpty()) {
      server.revert(random.of(own).disk());
      pass(CALM_NANOS);
    }
  }

  /** Clients may be waiting for a timeout, so the check does not rely on their writes. */
  private static void write(Server leader) {
    ServerProcess process = process(leader);
    leader.act(
        process,
        () -> {
          var _ = process.catalog.submit(new Command.DeregisterNode("absent"));
        });
  }

  private static ServerProcess process(Server server) {
    return Objects.requireNonNull(server.running(), "no process ends without a fault");
  }

  private void pass(long nanos) {
    world.runUntil(world.now() + nanos);
  }
}
