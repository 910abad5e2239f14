package io.discovery.simulator;

import io.discovery.raft.UnsupportedFeatureLevel;
import io.discovery.raft.log.LogCorruption;
import io.discovery.raft.persistent.Configuration;
import io.discovery.runtime.StorageFull;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A machine with a disk. Its server processes run one after the other. */
final class Server {
  /** The time until the supervisor restarts the process, ns. */
  private static final long MIN_DOWN_NANOS = 1_000_000;

  private static final long MAX_DOWN_NANOS = 1_500_000_000;

  /** Work of a process. */
  @FunctionalInterface
  interface Action {
    void run() throws IOException;
  }

  final Cluster cluster;
  final World world;
  final RandomSource random;
  final int slot;

  /** Checks everything that the server does. */
  final ServerChecker checker;

  /** Receives the requests of other servers, clients and the operator. */
  final ServerEndpoint endpoint;

  /** Its clocks, and the state of its disk. */
  final Machine machine;

  private UUID id;
  private Configuration initial;
  private int features;
  private SimulatedDisk disk;
  private @Nullable ServerProcess running;
  private long startsAt;
  private long pausedUntil;
  private int effectsToPause = -1;
  private long pauseNanos;

  /** Work that a pause has put off waits until then, even if all faults end earlier. */
  private long deferredUntil;

  /**
   * @param initial the configuration that it has before it has a log
   */
  Server(Cluster cluster, int slot, UUID id, Configuration initial) {
    this.cluster = cluster;
    this.slot = slot;
    this.id = id;
    this.initial = initial;
    world = cluster.world;
    random = world.random();
    machine = new Machine(world, random);
    features = Cluster.FIRST_LEVEL + random.below(2);
    disk = new SimulatedDisk(world.random());
    checker = new ServerChecker(this);
    endpoint = new ServerEndpoint(this);
  }

  UUID id() {
    return id;
  }

  Configuration initial() {
    return initial;
  }

  int features() {
    return features;
  }

  SimulatedDisk disk() {
    return disk;
  }

  BugSeams seams() {
    return cluster.seams;
  }

  InvariantChecks checks() {
    return cluster.checks;
  }

  Coverage coverage() {
    return cluster.coverage;
  }

  void log(Supplier<String> line) {
    world.log(() -> "s" + slot + " " + line.get());
  }

  LocalClock newClock() {
    return machine.newClock();
  }

  long wallMillis() {
    return machine.wallMillis();
  }

  long writeNanos() {
    return machine.writeNanos();
  }

  /** Since when the disk has free space and the process can notice it. */
  long freeSpaceSince() {
    return Math.max(machine.freeSpaceSince(), deferredUntil);
  }

  /** The running process. */
  @Nullable ServerProcess running() {
    return running;
  }

  boolean isUp() {
    return running != null;
  }

  boolean leads() {
    return running != null && running.status().leads();
  }

  long term() {
    return running == null ? 0 : running.status().term();
  }

  /** Schedules work of the process. It is skipped if the process has ended by then. */
  void after(ServerProcess process, long nanos, Action action) {
    world.after(nanos, () -> act(process, action));
  }

  /**
   * Carries out work of the process, after the pause if it is paused, and not at all if it has
   * ended.
   */
  void act(ServerProcess process, Action action) {
    if (process != running) {
      return;
    }
    if (world.now() < pausedUntil) {
      after(process, pausedUntil - world.now(), action);
      return;
    }
    attempt(action);
  }

  private void attempt(Action action) {
    try {
      action.run();
    } catch (ProcessEnded e) {
      // It has ended during a pause, and its restart is scheduled.
    } catch (Crash e) {
      coverage().add(Coverage.Counter.CRASHES_IN_AN_EVENT);
      crash(random.nextBoolean());
    } catch (LogCorruption e) {
      machine.damaged(e, coverage());
      disk.killed();
      down();
    } catch (StorageFull e) {
      notStarted(e);
    } catch (IOException e) {
      stopped(e);
    } catch (UnsupportedFeatureLevel e) {
      refusesLevel(e);
    } catch (RuntimeException e) {
      throw new Violation("s%d failed: %s".formatted(slot, e), e);
    }
  }

  /** Starts a process unless one is running. */
  void start() {
    if (running != null) {
      return;
    }
    coverage().add(Coverage.Counter.STARTS);
    log(() -> "start id=%s features=%d".formatted(id, features));
    attempt(() -> {
      ServerProcess next = new ServerProcess(this);
      machine.flipBack();
      running = next;
      next.begin();
    });
  }

  /** The disk is too full to repair the log at the start. */
  private void notStarted(StorageFull e) {
    Violation.unless(running == null, () -> "s%d failed: %s".formatted(slot, e));
    log(() -> "not started: " + e.getMessage());
    restart();
  }

  private void stopped(IOException e) {
    if (!SimulatedDisk.SYNC_FAILED.equals(e.getMessage())) {
      throw new Violation(
          "s%d: the log reported an error without a disk fault: %s".formatted(slot, e), e);
    }
    log(() -> "stopped: " + e.getMessage());
    coverage().add(Coverage.Counter.STOPPED);
    disk.killed();
    down();
  }

  /** Simulates an operator who installs a version that supports the feature level. */
  private void refusesLevel(UnsupportedFeatureLevel e) {
    log(() -> String.valueOf(e.getMessage()));
    checks().levels().refused(id, checks().history().configuration());
    coverage().add(Coverage.Counter.LEVELS_REFUSED);
    features = checks().levels().highest();
    disk.killed();
    down();
  }

  /** Ends the process, and with {@code power} cuts the power of the machine. */
  void crash(boolean power) {
    boolean machineToo = power && !cluster.hasLostVoter() && !mayNeedLostMember();
    log(() -> machineToo ? "power lost" : "killed");
    coverage().add(Coverage.Counter.CRASHES);
    if (machineToo) {
      coverage().add(Coverage.Counter.POWER_LOSSES);
      var _ = disk.losePower();
    } else {
      disk.killed();
    }
    down();
  }

  /**
   * Whether its log may contain a lost server as a member. If this tail and those of all other
   * voters were torn, the election would need every member, so an operator would have to intervene.
   */
  private boolean mayNeedLostMember() {
    return running != null && cluster.lost().stream().anyMatch(checker.logModel::mayNeed);
  }

  /** Cuts the power, and loses data that the disk had confirmed: the tail of the log is torn. */
  void tear() {
    if (running != null && FaultSchedule.mayTear(cluster)) {
      log(() -> "power lost, last sync undone");
      coverage().add(Coverage.Counter.CRASHES);
      coverage().add(Coverage.Counter.POWER_LOSSES);
      if (machine.loseSyncedData(disk)) {
        coverage().add(Coverage.Counter.LOST_SYNCED_DATA);
        checker.logModel.mayHaveLostTail();
      }
      down();
      cluster.torn();
    }
  }

  private void down() {
    running = null;
    pausedUntil = 0;
    deferredUntil = 0;
    effectsToPause = -1;
    restart();
  }

  private void restart() {
    // Restarts are usually quick, because the supervisor increases its delay only if they fail.
    long most = random.oneIn(3) ? MAX_DOWN_NANOS : MAX_DOWN_NANOS / 10;
    restartIn(random.between(MIN_DOWN_NANOS, most));
  }

  private void restartIn(long nanos) {
    startsAt = world.now() + nanos;
    long due = startsAt;
    world.after(
        nanos,
        () -> {
          if (startsAt == due) {
            start();
          }
        });
  }

  /** Ends the process after so many effects, even within a step. */
  void endAfter(int effects) {
    if (!cluster.hasLostVoter()) {
      disk.countdown().start(effects);
    }
  }

  /** Restarts the process without the usual delay. */
  void restartNow() {
    if (running == null) {
      restartIn(MIN_DOWN_NANOS);
    }
  }

  /** Installs a version that supports one more feature level. */
  void upgrade() {
    features++;
    log(() -> "upgrade features=" + features);
    if (running != null) {
      crash(false);
      restartNow();
    }
  }

  /**
   * Deletes the machine's data. It returns as another server, which waits until it is added to the
   * cluster.
   */
  void wipe() {
    coverage().add(Coverage.Counter.WIPES);
    if (running != null) {
      crash(false);
    }
    machine.diskReplaced();
    disk = new SimulatedDisk(world.random());
    checker.wiped();
    id = seams().getsNewIdAfterWipe() ? cluster.newId() : id;
    initial = Configuration.NONE;
    cluster.serverIdChanged(id, this);
    cluster.wiped();
    log(() -> "wiped, now id=" + id);
  }

  /** Replaces the disk with an earlier copy, as the revert of a virtual machine does. */
  void revert(SimulatedDisk earlier) {
    log(() -> "disk reverted");
    coverage().add(Coverage.Counter.REVERTED_DISKS);
    crash(false);
    machine.diskReplaced();
    disk = earlier;
    checker.reverted();
  }

  /** Pauses the process for this time. */
  void pause(long nanos) {
    log(() -> "pause ms=" + nanos / 1_000_000);
    coverage().add(Coverage.Counter.PAUSES);
    pausedUntil = Math.max(pausedUntil, world.now() + nanos);
    deferredUntil = pausedUntil;
  }

  /** Pauses the process after so many effects. */
  void pauseAfter(int effects, long nanos) {
    effectsToPause = effects;
    pauseNanos = nanos;
  }

  /** Called between two effects. During a pause that begins here, all other events happen. */
  void mayPause(ServerProcess process) {
    if (effectsToPause < 0 || --effectsToPause >= 0) {
      return;
    }
    coverage().add(Coverage.Counter.PAUSES_IN_AN_EVENT);
    pause(pauseNanos);
    world.runWithinEvent(pausedUntil - 1);
    if (process != running) {
      throw new ProcessEnded();
    }
  }

  /** Flips a bit in a closed file, and optionally kills the process. */
  void flip(boolean stops) {
    if (machine.flip(disk, coverage(), world)) {
      log(() -> "bit flipped");
      if (stops) {
        crash(false);
      }
    }
  }

  /** Ends all faults. A stopped process restarts by itself. */
  void endFaults() {
    disk.endFaults();
    machine.endFaults();
    pausedUntil = 0;
    effectsToPause = -1;
  }
}
