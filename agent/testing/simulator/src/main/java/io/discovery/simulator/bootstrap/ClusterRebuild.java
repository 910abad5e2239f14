package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * An operator assumes that most machines of a cluster are lost, recovers it on one that is left
 * ({@link io.discovery.raft.recovery}), and lets other machines join with empty disks. Then the
 * machines that were assumed lost return, some of them disconnected at first. Their servers must
 * stop taking part.
 */
final class ClusterRebuild {
  private static final long SECOND = 1_000_000_000L;
  private static final long MAX_ABSENCE_NANOS = 60 * SECOND;

  private final BootstrapCluster testbed;
  private final World world;
  private final RandomSource random;
  private final PeerMachine left;
  private final UUID successor;

  /**
   * @param left a machine whose address all others have
   */
  ClusterRebuild(BootstrapCluster testbed, PeerMachine left) {
    this.testbed = testbed;
    this.left = left;
    world = testbed.world;
    random = world.random();
    successor =
        new UUID(random.between(0, Long.MAX_VALUE - 1), random.between(0, Long.MAX_VALUE - 1));
  }

  /**
   * Carries out the recovery; returns when all faults have ended and all machines are up or
   * starting.
   */
  void execute() {
    List<PeerMachine> others = new ArrayList<>(random.shuffled(testbed.machines));
    others.remove(left);
    // As many empty machines as a cluster expects would legitimately form a new one.
    int joining = Math.min(random.below(others.size()), testbed.expect - 1);
    others.forEach(PeerMachine::off);
    left.rebuild(successor);
    others.subList(0, joining).forEach(PeerMachine::wipe);
    for (PeerMachine absent : others.subList(joining, others.size())) {
      if (random.oneIn(3)) {
        testbed.network.isolate(Set.of(absent.slot));
      }
      world.after(random.between(0, MAX_ABSENCE_NANOS), absent::start);
    }
    world.runUntil(world.now() + MAX_ABSENCE_NANOS);
    testbed.endFaults();
  }

  /**
   * The first server that neither belongs to the recovered cluster nor has recorded that its own
   * was replaced; empty if there is none.
   */
  String missing() {
    for (PeerMachine each : testbed.machines) {
      UUID id = each.id();
      BootstrapState memory = id == null ? null : testbed.checker.durable(id);
      boolean belongs = memory != null && successor.equals(memory.cluster());
      boolean gaveUp = memory != null && successor.equals(memory.replacedBy());
      if (!belongs && !gaveUp) {
        return "m%d ignores the recovered cluster: %s".formatted(each.slot, memory);
      }
      Violation.unless(
          !gaveUp || !each.isUp(),
          () -> "m%d continues, although its cluster was replaced".formatted(each.slot));
    }
    return "";
  }
}
