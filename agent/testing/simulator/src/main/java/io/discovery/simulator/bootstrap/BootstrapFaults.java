package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.simulator.Coverage;
import io.discovery.world.Network;
import io.discovery.world.NetworkConditions;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Causes random faults. Each run leaves out some kinds. */
final class BootstrapFaults {
  private static final long SECOND = 1_000_000_000L;

  /** A network that loses many messages and delivers others seconds late. */
  private static final NetworkConditions SLOW =
      new NetworkConditions(100, 100, 200, SECOND / 1000, SECOND / 5);

  private static final int MAX_EFFECTS = 20;

  /** The kinds of faults. */
  private enum Fault {
    KILL,
    POWER_LOSS,
    POWER_LOSS_OF_ALL,
    KILL_AT_AN_EFFECT,
    GROUPS,
    ISOLATE,
    ONE_WAY,
    HEAL,
    BAD_NETWORK,
    GOOD_NETWORK,
    FULL_DISK,
    FAILED_SYNC,
    WIPE,
    REPLAY
  }

  /** Which machines may lose their data. */
  enum Wipes {
    NONE,
    /** Machines whose server has not accepted a plan. */
    FREE,
    ANY
  }

  private final BootstrapCluster testbed;
  private final World world;
  private final Network<Packet> network;
  private final RandomSource random;
  private final Wipes wipes;
  private final long longestPause;
  private final List<Fault> kinds = new ArrayList<>();
  private boolean over;

  /**
   * Creates the faults of a run.
   *
   * @param longestPause the longest time between two faults, ns
   */
  BootstrapFaults(BootstrapCluster testbed, Wipes wipes, long longestPause) {
    this.testbed = testbed;
    this.wipes = wipes;
    this.longestPause = longestPause;
    testbed.whenProposed(this::proposed);
    world = testbed.world;
    network = testbed.network;
    random = world.random();
    for (Fault each : EnumSet.allOf(Fault.class)) {
      if (each == Fault.HEAL || random.nextBoolean()) {
        kinds.add(each);
      }
    }
  }

  /** Servers that have just answered may be disconnected when a plan is proposed. */
  private void proposed() {
    if (!over && random.nextBoolean()) {
      groups(testbed.expect);
      world.after(random.between(SECOND, 30 * SECOND), network::heal);
    }
  }

  void scheduleNext() {
    world.after(
        random.between(longestPause / 50, longestPause),
        () -> {
          if (!over) {
            cause(random.of(kinds), random.of(testbed.machines));
            scheduleNext();
          }
        });
  }

  void stop() {
    over = true;
  }

  private void cause(Fault what, PeerMachine machine) {
    world.log(() -> "fault " + what + " m" + machine.slot);
    switch (what) {
      case KILL -> end(machine, false);
      case POWER_LOSS -> end(machine, true);
      case POWER_LOSS_OF_ALL -> testbed.machines.forEach(each -> end(each, true));
      case KILL_AT_AN_EFFECT -> machine.disk().countdown().start(random.below(MAX_EFFECTS));
      case GROUPS -> groups(testbed.expect);
      case ISOLATE -> cut(() -> network.isolate(Set.of(machine.slot)));
      case ONE_WAY -> cut(() -> network.cut(machine.slot, random.of(testbed.machines).slot));
      case HEAL -> network.heal();
      case BAD_NETWORK -> network.conditions(random.nextBoolean() ? SLOW : NetworkConditions.BAD);
      case GOOD_NETWORK -> network.conditions(NetworkConditions.GOOD);
      case FULL_DISK -> full(machine);
      case FAILED_SYNC -> machine.disk().failNextSync();
      case WIPE -> wipe(machine);
      case REPLAY -> testbed.replay();
    }
  }

  private static void end(PeerMachine machine, boolean power) {
    if (machine.isUp()) {
      machine.end(power);
    }
  }

  private void cut(Runnable what) {
    testbed.coverage.add(Coverage.Counter.CUTS);
    what.run();
  }

  private void full(PeerMachine machine) {
    machine.disk().limitFreeSpace(0);
    world.after(random.between(SECOND, 10 * SECOND), machine.disk()::removeSpaceLimit);
  }

  /** Connects only machines that are in the same group; groups may overlap. */
  void groups(int size) {
    testbed.coverage.add(Coverage.Counter.CUTS);
    network.heal();
    List<Integer> slots = testbed.machines.stream().map(each -> each.slot).toList();
    Set<Long> together = new HashSet<>();
    int groups = 2 + random.below(2);
    StringBuilder text = new StringBuilder("groups");
    for (int i = 0; i < groups; i++) {
      List<Integer> group = random.shuffled(slots).subList(0, Math.min(size, slots.size()));
      text.append(' ').append(group);
      for (int one : group) {
        group.forEach(other -> together.add(link(one, other)));
      }
    }
    world.log(text::toString);
    for (int from : slots) {
      for (int to : slots) {
        if (from != to && !together.contains(link(from, to))) {
          network.cut(from, to);
        }
      }
    }
  }

  private static long link(int from, int to) {
    return from * (long) Network.MAX_SLOTS + to;
  }

  private void wipe(PeerMachine machine) {
    UUID id = machine.id();
    BootstrapState memory = id == null ? null : testbed.checker.durable(id);
    boolean accepted = memory != null && (memory.promise() != null || memory.cluster() != null);
    if (wipes == Wipes.NONE || memory == null || (accepted && wipes == Wipes.FREE)) {
      return;
    }
    if (accepted) {
      testbed.coverage.add(Coverage.Counter.WIPES_OF_ACCEPTED_PLANS);
    }
    machine.wipe();
  }
}
