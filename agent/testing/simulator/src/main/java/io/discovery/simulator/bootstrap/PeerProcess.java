package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.Bootstrap;
import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.bootstrap.FormedCluster;
import io.discovery.raft.bootstrap.Input;
import io.discovery.raft.bootstrap.JoinableCluster;
import io.discovery.raft.bootstrap.Output;
import io.discovery.raft.bootstrap.PeerQuery;
import io.discovery.raft.bootstrap.PeerStatus;
import io.discovery.raft.log.BootstrapFile;
import io.discovery.raft.log.LogSizes;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.runtime.StorageFull;
import io.discovery.simulator.Coverage;
import io.discovery.world.World;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One server process: a core, and the code that carries out its outputs, one effect after the
 * other.
 */
final class PeerProcess {
  private static final LogSizes SIZES = new LogSizes(8 << 10, 1 << 10, 256 << 10, 4 << 10);
  private static final long MIN_WRITE_NANOS = 100_000;
  private static final long MAX_WRITE_NANOS = 30_000_000;

  /** In some runs writes are so slow that plans conflict. */
  private static final long MAX_BUSY_WRITE_NANOS = 3_000_000_000L;

  /** The longest time until the cluster has added a server, ns. */
  private static final long MAX_JOIN_NANOS = 3_000_000_000L;

  /** Crashes during writes are the main purpose of this simulation. */
  private static final int ONE_IN_CRASHES = 12;

  private static final int MAX_EFFECTS = 10;

  private final PeerMachine machine;
  private final BootstrapCluster testbed;
  private final World world;
  final Bootstrap core;
  private final long number;
  private final long seed;
  private long alarmAt = Output.NEVER;
  private long wakeAt = Output.NEVER;
  private boolean joining;
  private String statusText = "";

  PeerProcess(PeerMachine machine, Bootstrap core, long number, long seed) {
    this.machine = machine;
    testbed = machine.testbed;
    world = testbed.world;
    this.core = core;
    this.number = number;
    this.seed = seed;
  }

  /** The last status text for the log. */
  String statusText() {
    return statusText;
  }

  void begin() throws IOException {
    var _ = step(new Input.TimePassed());
  }

  private boolean isOver() {
    return machine.process() != this;
  }

  void receive(int from, Packet packet) {
    PeerStatus status = packet.status();
    if (packet.query() && status != null) {
      machine.during(() -> answer(from, packet, status));
    } else if (packet.run() == seed) {
      Input input =
          status == null
              ? new Input.Unreachable(packet.address(), "connection refused")
              : new Input.Answered(packet.address(), status);
      machine.during(() -> step(input));
    }
  }

  private void answer(int from, Packet packet, PeerStatus query) throws IOException {
    PeerStatus reply = step(new Input.Queried(query)).reply();
    if (reply != null && !isOver()) {
      machine.disk().countdown().countEffect();
      testbed.checker.sent(reply);
      testbed.send(machine.slot, from, new Packet(packet.run(), packet.address(), false, reply));
    }
  }

  private Output step(Input input) throws IOException {
    Output output = core.step(world.now(), input);
    BootstrapState memory = output.persist();
    boolean storeFirst = machine.random.nextBoolean();
    if (memory != null && storeFirst) {
      persist(memory);
    }
    for (PeerQuery each : output.queries()) {
      ask(each);
    }
    if (memory != null && !storeFirst) {
      persist(memory);
    }
    if (output.replacedBy() != null) {
      machine.off();
      return output;
    }
    FormedCluster formed = output.formed();
    if (formed != null) {
      formed(formed);
    }
    join(output.join());
    statusText = output.waiting().isEmpty() ? statusText : output.waiting();
    wakeAt = output.wakeAt();
    alarm();
    return output;
  }

  private void ask(PeerQuery ask) {
    machine.disk().countdown().countEffect();
    testbed.checker.sent(ask.peerStatus());
    testbed.send(
        machine.slot,
        BootstrapCluster.slot(ask.address()),
        new Packet(seed, ask.address(), true, ask.peerStatus()));
  }

  private void persist(BootstrapState memory) throws IOException {
    world.log(() -> "m%d writes %s".formatted(machine.slot, testbed.describe(memory)));
    if (testbed.hasFaults() && machine.random.oneIn(ONE_IN_CRASHES)) {
      machine.disk().countdown().start(machine.random.below(MAX_EFFECTS));
    }
    BootstrapPlan promise = memory.promise();
    if (promise != null && promise.proposer().equals(memory.self()) && memory.cluster() == null) {
      testbed.proposed();
    }
    if (!testbed.seams.waits()) {
      world.after(
          0,
          () -> {
            if (!isOver()) {
              machine.during(() -> step(new Input.Persisted()));
            }
          });
    }
    world.after(
        machine.random.between(
            MIN_WRITE_NANOS, testbed.isBusy() ? MAX_BUSY_WRITE_NANOS : MAX_WRITE_NANOS),
        () -> {
          if (!isOver()) {
            machine.during(() -> store(memory));
          }
        });
  }

  private void store(BootstrapState memory) throws IOException {
    machine.storing(memory);
    Input answer = new Input.Persisted();
    try {
      BootstrapFile.write(machine.disk(), memory);
      machine.stored(memory);
      world.log(() -> "m%d has stored %s".formatted(machine.slot, testbed.describe(memory)));
    } catch (StorageFull e) {
      testbed.coverage.add(Coverage.Counter.REFUSED_BY_FULL_DISK);
      answer = new Input.NotPersisted(String.valueOf(e.getMessage()));
    }
    if (testbed.seams.waits()) {
      var _ = step(answer);
    }
  }

  private void formed(FormedCluster formed) throws IOException {
    UUID id = core.durableState().self();
    world.log(() -> "m%d starts in cluster %s".formatted(machine.slot, formed.cluster()));
    testbed.checker.formed(id, formed);
    if (testbed.makesLogs) {
      try {
        LogStore.open(machine.disk(), new ServerIdentity(id, formed.cluster()), SIZES).close();
      } catch (StorageFull e) {
        world.log(() -> "disk is full, no log at m" + machine.slot);
      }
    }
  }

  private void join(@Nullable JoinableCluster join) {
    if (join == null || joining) {
      return;
    }
    joining = true;
    world.after(
        machine.random.between(0, MAX_JOIN_NANOS),
        () -> {
          joining = false;
          if (!isOver()) {
            machine.during(() -> step(new Input.Join(join.cluster())));
          }
        });
  }

  private void alarm() {
    if (wakeAt < alarmAt) {
      alarmAt = wakeAt;
      world.after(wakeAt - world.now(), this::wake);
    }
  }

  private void wake() {
    if (isOver()) {
      return;
    }
    alarmAt = Output.NEVER;
    if (wakeAt <= world.now()) {
      machine.during(() -> step(new Input.TimePassed()));
    } else {
      alarm();
    }
  }

  @Override
  public String toString() {
    return "m" + machine.slot + " run " + number;
  }
}
