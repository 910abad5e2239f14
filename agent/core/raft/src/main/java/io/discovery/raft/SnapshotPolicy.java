package io.discovery.raft;

import io.discovery.invariant.Invariant;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.RestoredState;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to take a snapshot, and records the newest one on disk. A snapshot is due when the
 * log has grown to the size of the last snapshot (dissertation §5.1.3), so that at most half of all
 * writes are those of snapshots.
 */
final class SnapshotPolicy {
  /**
   * Log size at which a snapshot is due however large the last one was, bytes. The log on disk has
   * a bound too, and no write is accepted beyond it ({@link io.discovery.raft.log.LogSizes}).
   */
  static final long MAX_LOG_BYTES = 256L << 20;

  /** After a failure, the next attempt waits for {@link Limits#snapshotEntries} / this entries. */
  static final long RETRY_SHARE = 10;

  /**
   * If a follower waits for a snapshot, no entry may be committed before it has one. So the next
   * attempt is made after this time, ns.
   */
  static final long RETRY_NANOS = 1_000_000_000L;

  /** Bytes of an entry in the log besides its payload, roughly. */
  private static final int ENTRY_OVERHEAD_BYTES = 40;

  /**
   * A snapshot on disk.
   *
   * @param index last entry it contains
   */
  record Stored(long index, long term, Configuration configuration) {}

  private final Limits limits;
  private Output.@Nullable SnapshotWanted current;
  private @Nullable Stored newest;
  private long lastSize;
  private long entries;
  private long bytes;
  private long entriesAtRequest;
  private long bytesAtRequest;
  private long notBeforeEntries;
  private long neededNotBefore = Long.MIN_VALUE;

  /** Whether a follower needs a snapshot that is newer than the newest. */
  private boolean needed;

  SnapshotPolicy(Limits limits, RestoredState restored) {
    this.limits = limits;
    if (restored.snapshotIndex() > 0) {
      installed(
          new Stored(restored.snapshotIndex(), restored.snapshotTerm(), restored.configuration()),
          restored.snapshotBytes());
    }
  }

  /** The newest snapshot on disk; null if there is none. */
  @Nullable Stored newest() {
    return newest;
  }

  /** A snapshot is missing or damaged. */
  void unreadable(long index) {
    if (newest != null && newest.index() == index) {
      newest = null;
    }
  }

  void committed(Entry entry) {
    entries++;
    bytes += entry.payload().length + ENTRY_OVERHEAD_BYTES;
  }

  /** A follower lacks entries that neither the newest snapshot nor the log contains. */
  void need() {
    needed = true;
  }

  /** Whether to take a snapshot now. */
  boolean isWanted(long now) {
    boolean enough =
        (entries >= limits.snapshotEntries() || bytes >= limits.snapshotBytes())
            && bytes >= Math.min(lastSize, MAX_LOG_BYTES);
    return current == null
        && ((enough && entries >= notBeforeEntries) || (needed && now >= neededNotBefore));
  }

  void begin(Output.SnapshotWanted wanted) {
    current = wanted;
    needed = false;
    entriesAtRequest = entries;
    bytesAtRequest = bytes;
  }

  void taken(long index, long size) {
    Output.SnapshotWanted wanted = current;
    if (wanted == null || wanted.index() != index) {
      throw new IllegalStateException(
          "invariant broken: a snapshot was taken without being requested");
    }
    current = null;
    entries -= entriesAtRequest;
    bytes -= bytesAtRequest;
    notBeforeEntries = 0;
    if (newest == null || newest.index() < index) {
      installed(new Stored(index, wanted.term(), wanted.configuration()), size);
    }
  }

  void failed(long now) {
    Invariant.check(current != null, "a snapshot was requested");
    current = null;
    notBeforeEntries = entries + limits.snapshotEntries() / RETRY_SHARE;
    neededNotBefore = now + RETRY_NANOS;
  }

  /** A leader's snapshot is on disk. */
  void installed(Stored snapshot, long size) {
    newest = snapshot;
    lastSize = size;
  }

  /** A leader's snapshot contains all entries that were counted. */
  void reset() {
    entries = 0;
    bytes = 0;
    entriesAtRequest = 0;
    bytesAtRequest = 0;
    notBeforeEntries = 0;
  }
}
