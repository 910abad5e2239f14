package io.discovery.simulator;

import io.discovery.raft.log.LogCorruption;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The clocks of a machine, the speed of its disk, and the disk's faults. */
final class Machine {
  /** The wall clock at the start of the run, ms since the epoch. */
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  /** The largest initial error of a wall clock, ms. */
  private static final long MAX_WALL_OFFSET_MILLIS = 3_600_000;

  /** The duration of a write to the log, ns: from an idle disk to a busy one. */
  private static final long MIN_WRITE_NANOS = 100_000;

  private static final long MAX_WRITE_NANOS = 3_000_000;
  private static final long MAX_BUSY_WRITE_NANOS = 30_000_000;
  private static final int ONE_IN_IS_BUSY = 6;

  /** A disk that is about to fail, or that is shared with a backup, takes so many times as long. */
  private static final int SLOW_FACTOR = 40;

  /** The size of the header of each log file. */
  private static final int HEADER_BYTES = 48;

  /** The size of some small records. */
  private static final int MAX_LOST_BYTES = 300;

  private final World world;
  private final RandomSource random;
  private final long driftPpm;
  private long wallOffsetMillis;
  private boolean slow;
  private long blockedUntil;

  /** The latest end of any block. A write that has begun waits for it, also if the faults end. */
  private long stalledUntil;

  private long freeSpaceSince;
  private SimulatedDisk.@Nullable Flip flippedBit;
  private SimulatedDisk.@Nullable DamagedTail damagedTail;

  Machine(World world, RandomSource random) {
    this.world = world;
    this.random = random;
    driftPpm = random.between(-LocalClock.MAX_DRIFT_PPM, LocalClock.MAX_DRIFT_PPM);
    wallOffsetMillis = random.between(-MAX_WALL_OFFSET_MILLIS, MAX_WALL_OFFSET_MILLIS);
  }

  LocalClock newClock() {
    return new LocalClock(world, random, driftPpm);
  }

  /** The wall clock, which may jump. */
  long wallMillis() {
    return EPOCH_MILLIS + world.now() / 1_000_000 + wallOffsetMillis;
  }

  void shiftWallClock(long millis) {
    wallOffsetMillis += millis;
  }

  /** Limits the free space of the disk for this time. */
  void fill(SimulatedDisk disk, long freeBytes, long nanos) {
    freeSpaceSince = Math.max(freeSpaceSince, world.now() + nanos);
    disk.limitFreeSpace(freeBytes);
    world.after(nanos, disk::removeSpaceLimit);
  }

  /** Since when the disk has free space and responds, or when that will be. */
  long freeSpaceSince() {
    return Math.max(freeSpaceSince, stalledUntil);
  }

  /** The disk does not respond for this time. */
  void block(long nanos) {
    blockedUntil = world.now() + nanos;
    stalledUntil = Math.max(stalledUntil, blockedUntil);
  }

  /** The duration of the next write. */
  long writeNanos() {
    long most = random.oneIn(ONE_IN_IS_BUSY) ? MAX_BUSY_WRITE_NANOS : MAX_WRITE_NANOS;
    long nanos = random.between(MIN_WRITE_NANOS, most);
    return Math.max(0, blockedUntil - world.now()) + (slow ? nanos * SLOW_FACTOR : nanos);
  }

  void slow(boolean now) {
    slow = now;
  }

  void endFaults() {
    slow = false;
    blockedUntil = 0;
    freeSpaceSince = Math.min(freeSpaceSince, world.now());
  }

  /** Flips a bit in a closed file, if there is one. */
  boolean flip(SimulatedDisk disk, Coverage coverage, World where) {
    List<String> closed = closedFiles(disk);
    if (closed.isEmpty() || flippedBit != null) {
      return false;
    }
    SimulatedDisk.Flip made = disk.flip(random.of(closed));
    flippedBit = made;
    where.log(() -> "bit flipped, file=" + made.file());
    coverage.add(Coverage.Counter.BIT_FLIPS);
    return true;
  }

  /** Names sort by index, so the last segment is the open one. */
  private List<String> closedFiles(SimulatedDisk disk) {
    List<String> segments =
        disk.names().stream().filter(name -> name.matches("log-[0-9]+")).toList();
    List<String> snapshots =
        disk.names().stream().filter(name -> name.matches("snapshot-[0-9-]+")).toList();
    boolean some = segments.size() > 1;
    return some && (snapshots.isEmpty() || random.nextBoolean())
        ? segments.subList(0, segments.size() - 1)
        : snapshots;
  }

  /** A start succeeded: the flipped bit was harmless. It is flipped back. */
  void flipBack() {
    if (flippedBit != null) {
      flippedBit.undo();
      flippedBit = null;
    }
    damagedTail = null;
  }

  /** Loses synced data at the end of the log. */
  boolean loseSyncedData(SimulatedDisk disk) {
    damagedTail = disk.loseSyncedData("log-", "durable", HEADER_BYTES, MAX_LOST_BYTES);
    return damagedTail != null;
  }

  /** Whether a file has a flipped bit or a damaged tail. */
  boolean hasDamage() {
    return flippedBit != null || damagedTail != null;
  }

  /** The disk with the flipped bit was replaced. */
  void diskReplaced() {
    flippedBit = null;
    damagedTail = null;
  }

  /**
   * A start was refused. The reason must be the flipped bit, which is flipped back then, as if the
   * file was restored from a backup.
   */
  void damaged(LogCorruption damage, Coverage coverage) {
    world.log(() -> "corruption: " + damage.getMessage());
    String message = String.valueOf(damage.getMessage());
    SimulatedDisk.DamagedTail end = damagedTail;
    if (end != null && message.contains(end.file())) {
      // The log detects that the lost data had been durable.
      end.undo();
      damagedTail = null;
      return;
    }
    SimulatedDisk.Flip cause = flippedBit;
    if (cause == null) {
      throw new Violation("corruption was reported, but no file was damaged: " + message, damage);
    }
    Violation.unless(
        message.contains(cause.file()),
        () -> "the damage to %s was not reported: %s".formatted(cause.file(), message));
    coverage.add(Coverage.Counter.DETECTED_BIT_FLIPS);
    cause.undo();
    flippedBit = null;
  }
}
