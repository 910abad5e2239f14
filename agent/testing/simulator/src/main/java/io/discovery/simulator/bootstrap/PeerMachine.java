package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.Bootstrap;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.bootstrap.Settings;
import io.discovery.raft.log.BootstrapFile;
import io.discovery.runtime.StorageFull;
import io.discovery.simulator.Coverage;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A machine with a disk. Its server processes run one after the other. */
final class PeerMachine {
  /**
   * The time until a process that ended starts again, ns: from the supervisor's delay to a reboot.
   */
  private static final long MIN_DOWN_NANOS = 100_000_000L;

  private static final long MAX_DOWN_NANOS = 20_000_000_000L;

  /** Work of a process, which may end in the middle of it. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException;
  }

  final BootstrapCluster testbed;
  final int slot;
  final RandomSource random;
  private final List<String> addresses;
  private SimulatedDisk disk;
  private @Nullable PeerProcess process;
  private long starts;
  private long startAsked;
  private @Nullable BootstrapState inFlight;
  private @Nullable UUID id;

  PeerMachine(BootstrapCluster testbed, int slot, List<String> addresses) {
    this.testbed = testbed;
    this.slot = slot;
    this.addresses = addresses;
    random = testbed.world.random();
    disk = new SimulatedDisk(random.fork());
  }

  SimulatedDisk disk() {
    return disk;
  }

  String address() {
    return BootstrapCluster.address(slot);
  }

  @Nullable PeerProcess process() {
    return process;
  }

  /** The id of the current or last server; null before the first start. */
  @Nullable UUID id() {
    return id;
  }

  boolean isUp() {
    return process != null;
  }

  void start() {
    if (process == null) {
      testbed.coverage.add(Coverage.Counter.STARTS);
      during(this::begin);
    }
  }

  private void begin() throws IOException {
    UUID fresh =
        new UUID(random.between(0, Long.MAX_VALUE - 1), random.between(0, Long.MAX_VALUE - 1));
    BootstrapState found;
    try {
      found = BootstrapFile.open(disk, fresh);
    } catch (StorageFull e) {
      startLater();
      return;
    }
    opened(found);
    long seed = random.between(0, Long.MAX_VALUE - 1);
    Settings settings =
        new Settings(
            found.self(), address(), "dc1", testbed.expect, addresses, seed, testbed.seams.rules());
    PeerProcess next =
        new PeerProcess(this, new Bootstrap(settings, testbed.seams.found(found)), ++starts, seed);
    process = next;
    testbed.world.log(() -> "start m%d %s".formatted(slot, testbed.describe(found)));
    next.begin();
  }

  /**
   * The file must contain the last durable state, or the one that was being written when the
   * process ended.
   */
  private void opened(BootstrapState found) {
    UUID known = id;
    BootstrapState last = known == null ? null : testbed.checker.durable(known);
    Violation.unless(
        last == null || last.equals(found) || found.equals(inFlight),
        () -> "m%d reads %s, but %s was durable".formatted(slot, found, last));
    id = found.self();
    inFlight = null;
    testbed.checker.durable(found);
  }

  /** A process writes this state. If it ends during the write, either state may be found. */
  void storing(BootstrapState memory) {
    inFlight = memory;
  }

  void stored(BootstrapState memory) {
    inFlight = null;
    testbed.checker.durable(memory);
  }

  /** Carries out work of the process, and handles the end of the process within it. */
  void during(Work work) {
    try {
      work.run();
    } catch (Crash crash) {
      testbed.coverage.add(Coverage.Counter.CRASHES_IN_AN_EFFECT);
      end(random.nextBoolean());
    } catch (IOException e) {
      testbed.world.log(() -> "m%d stops: %s".formatted(slot, e.getMessage()));
      Violation.unless(
          SimulatedDisk.SYNC_FAILED.equals(e.getMessage()), () -> String.valueOf(e.getMessage()));
      end(false);
    }
  }

  /** Ends the process, which starts again later. */
  void end(boolean power) {
    process = null;
    if (power) {
      testbed.coverage.add(Coverage.Counter.POWER_LOSSES);
      var _ = disk.losePower();
    } else {
      testbed.coverage.add(Coverage.Counter.KILLS);
      disk.killed();
    }
    testbed.world.log(() -> "end m%d%s".formatted(slot, power ? " power" : ""));
    startLater();
  }

  private void startLater() {
    long mine = ++startAsked;
    long nanos = random.between(MIN_DOWN_NANOS, MAX_DOWN_NANOS);
    testbed.world.after(
        nanos,
        () -> {
          if (startAsked == mine) {
            start();
          }
        });
  }

  /** Deletes the machine's data. It returns as another server. */
  void wipe() {
    testbed.world.log(() -> "wipe m" + slot);
    testbed.coverage.add(Coverage.Counter.WIPES);
    process = null;
    if (id != null) {
      testbed.wiped(id);
    }
    id = null;
    inFlight = null;
    disk = new SimulatedDisk(random.fork());
    startLater();
  }

  /** Turns the machine off until it is started explicitly. */
  void off() {
    testbed.world.log(() -> "off m" + slot);
    process = null;
    startAsked++;
    disk.killed();
  }

  /**
   * An operator recovers the cluster on this machine: another server with an empty disk, which has
   * the id of the replaced cluster.
   */
  void rebuild(UUID successor) {
    UUID known = id;
    BootstrapState before = known == null ? null : testbed.checker.durable(known);
    if (before == null) {
      throw new IllegalStateException("there is no data on m" + slot);
    }
    off();
    UUID self =
        new UUID(random.between(0, Long.MAX_VALUE - 1), random.between(0, Long.MAX_VALUE - 1));
    BootstrapState memory = BootstrapState.rebuilt(self, successor, before);
    disk = new SimulatedDisk(random.fork());
    id = self;
    testbed.checker.rebuilt(memory);
    during(() -> BootstrapFile.write(disk, memory));
    start();
  }

  /** Ends all faults, and starts the process if it is not running. */
  void endFaults() {
    disk.endFaults();
    startAsked++;
    start();
  }
}
