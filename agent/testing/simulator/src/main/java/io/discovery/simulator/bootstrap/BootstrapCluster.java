package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.simulator.Coverage;
import io.discovery.world.Network;
import io.discovery.world.NetworkConditions;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The machines that are to form one cluster, and the network between them. */
final class BootstrapCluster {
  /** The number of old queries that are kept for replays. */
  private static final int MAX_KEPT = 64;

  private record Sent(int from, int to, Packet packet) {}

  final World world;
  final BootstrapBugSeams seams;
  final Coverage coverage;
  final BootstrapChecker checker;
  final Network<Packet> network;
  private final RandomSource random;
  final int expect;

  /**
   * Whether servers create their log when the cluster is formed, as the agent does, which takes
   * some time.
   */
  final boolean makesLogs;

  private final boolean busy;
  final List<PeerMachine> machines = new ArrayList<>();
  private final Deque<Sent> old = new ArrayDeque<>();
  private final Set<UUID> wiped = new HashSet<>();
  private boolean faulty = true;
  private Runnable whenProposed = () -> {};

  BootstrapCluster(
      World world,
      BootstrapBugSeams seams,
      Coverage coverage,
      BootstrapChecker checker,
      int expect) {
    this.world = world;
    this.seams = seams;
    this.coverage = coverage;
    this.checker = checker;
    this.expect = expect;
    random = world.random();
    makesLogs = random.oneIn(4);
    busy = random.nextBoolean();
    network = new Network<>(world);
  }

  /** Adds a machine. */
  void addMachine(List<String> addresses) {
    PeerMachine machine = new PeerMachine(this, machines.size(), addresses);
    machines.add(machine);
    network.join(machine.slot, (from, packet) -> arrive(machine, from, packet));
  }

  private void arrive(PeerMachine machine, int from, Packet packet) {
    PeerProcess run = machine.process();
    if (run != null) {
      run.receive(from, packet);
    } else if (packet.query()) {
      // The operating system refuses the connection; a machine without power does not answer.
      if (random.nextBoolean()) {
        send(machine.slot, from, new Packet(packet.run(), packet.address(), false, null));
      }
    }
  }

  void send(int from, int to, Packet packet) {
    if (packet.query() && random.oneIn(8)) {
      old.addLast(new Sent(from, to, packet));
      if (old.size() > MAX_KEPT) {
        old.removeFirst();
      }
    }
    network.send(from, to, packet);
  }

  /** Delivers an old query again. */
  void replay() {
    if (!old.isEmpty()) {
      coverage.add(Coverage.Counter.REPLAYS);
      Sent one = random.of(List.copyOf(old));
      network.send(one.from(), one.to(), one.packet());
    }
  }

  static String address(int slot) {
    return "m" + slot + ":8300";
  }

  static int slot(String address) {
    return Integer.parseInt(address.substring(1, address.indexOf(':')));
  }

  /** Whether writes take seconds, while faults occur. */
  boolean isBusy() {
    return busy && faulty;
  }

  /** Sets an action that runs when a server proposes a plan. */
  void whenProposed(Runnable what) {
    whenProposed = what;
  }

  void proposed() {
    whenProposed.run();
  }

  boolean hasFaults() {
    return faulty;
  }

  void wiped(UUID id) {
    wiped.add(id);
  }

  /** Whether a member of the plan has lost its data. */
  boolean hasWipedMember(BootstrapPlan plan) {
    return plan.members().stream().anyMatch(each -> wiped.contains(each.id()));
  }

  void endFaults() {
    faulty = false;
    network.heal();
    network.conditions(NetworkConditions.GOOD);
    machines.forEach(PeerMachine::endFaults);
  }

  /** A server's state as a short text. */
  String describe(BootstrapState memory) {
    BootstrapPlan promise = memory.promise();
    return "%s %s refused=%s cluster=%s"
        .formatted(
            Packet.id(memory.self()),
            promise == null
                ? "free"
                : "promise=%s/%d%s"
                    .formatted(
                        Packet.id(promise.proposer()),
                        promise.number(),
                        promise.members().stream().map(each -> each.address()).toList()),
            memory.refused().entrySet().stream()
                .map(each -> Packet.id(each.getKey()) + "/" + each.getValue())
                .toList(),
            memory.cluster());
  }
}
