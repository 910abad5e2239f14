package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows about the log of one follower, and how much it may send to it. After etcd's
 * package {@code tracker}.
 */
final class Progress {
  /** Messages with entries that may be in flight to one follower. */
  static final int MAX_INFLIGHT = 64;

  /** Bytes of entries that may be in flight to one follower. */
  static final long MAX_INFLIGHT_BYTES = 8L << 20;

  /** How entries are sent to a follower. */
  enum State {
    /** It is not known where the logs diverge: the leader sends one message, then waits. */
    PROBE,
    /** The logs match: full messages follow each other without waiting. */
    REPLICATE,
    /** The leader no longer holds the entries that the follower lacks: it needs a snapshot. */
    SNAPSHOT
  }

  private record Sent(long lastIndex, long bytes) {}

  final UUID id;
  private final Deque<Sent> inflight = new ArrayDeque<>();
  private long inflightBytes;
  private State state = State.PROBE;
  private long match;
  private long next;
  private long stuckAt = -1;
  private boolean paused;

  /** Last commit index sent. */
  long commitSent;

  /** Highest round of heartbeats that it has answered. */
  long round;

  /** Whether it has sent a message since the last quorum check. */
  boolean recentlyActive;

  /**
   * Feature level that it supports, see {@link Configuration#featureLevel}; -1 until it has
   * reported one.
   */
  int features = -1;

  /** The snapshot transfer to it, if one is in progress. */
  @Nullable SnapshotTransfer transfer;

  private CatchUpRounds catchUp;
  private boolean removed;

  Progress(UUID id, long lastIndex, long now) {
    this.id = id;
    this.next = lastIndex + 1;
    catchUp = new CatchUpRounds(lastIndex, now);
  }

  /**
   * Records whether the newest configuration contains it. A server that is added again starts to
   * catch up anew.
   */
  void setMember(boolean member, long lastIndex, long now) {
    if (member && removed) {
      catchUp = new CatchUpRounds(lastIndex, now);
    }
    removed = !member;
  }

  boolean isRemoved() {
    return removed;
  }

  /** Measures whether it has caught up. */
  CatchUpRounds catchUp() {
    return catchUp;
  }

  State state() {
    return state;
  }

  /** Highest index known to be durable there and equal to this server's entry. */
  long match() {
    return match;
  }

  /** The first index to send next. */
  long next() {
    return next;
  }

  /** Whether a message with entries may be sent. */
  boolean maySend() {
    return switch (state) {
      case PROBE -> !paused;
      case REPLICATE -> inflight.size() < MAX_INFLIGHT && inflightBytes < MAX_INFLIGHT_BYTES;
      case SNAPSHOT -> false;
    };
  }

  /** Whether entries are in flight, or wait for the follower's disk. */
  boolean isBusy() {
    return state == State.REPLICATE && !inflight.isEmpty();
  }

  /** Records that the entries were sent. */
  void sent(List<Entry> entries) {
    switch (state) {
      case PROBE -> paused = true;
      case REPLICATE -> {
        if (!entries.isEmpty()) {
          long bytes = 0;
          for (Entry entry : entries) {
            bytes += RaftLog.cost(entry);
          }
          next = entries.getLast().index() + 1;
          inflight.add(new Sent(next - 1, bytes));
          inflightBytes += bytes;
        }
      }
      case SNAPSHOT ->
          throw new IllegalStateException(
              "internal error: a Raft log entry was sent before the snapshot");
    }
  }

  /**
   * Records that the follower has everything up to the index.
   *
   * @param baseIndex index before the first entry that this server holds
   */
  void appended(long index, long baseIndex) {
    boolean progressed = index > match;
    match = Math.max(match, index);
    next = Math.max(next, match + 1);
    switch (state) {
      case PROBE -> become(State.REPLICATE);
      case REPLICATE -> {
        if (progressed) {
          release();
        }
      }
      case SNAPSHOT -> {
        SnapshotTransfer current = transfer;
        if (match >= baseIndex) {
          become(State.REPLICATE);
        } else if (current != null && current.snapshot.index() <= match) {
          // The follower has all entries of this snapshot, but lacks later ones that are no longer
          // held: it needs a newer snapshot.
          transfer = null;
        }
      }
    }
  }

  private void release() {
    Sent first = inflight.peek();
    while (first != null && first.lastIndex() <= match) {
      inflight.remove();
      inflightBytes -= first.bytes();
      first = inflight.peek();
    }
  }

  /**
   * Records that the follower refused entries. A refusal that arrives late changes nothing.
   *
   * @param prevIndex index of the entry before the refused ones
   * @param mayAgreeAt highest index at which the logs may match
   */
  void refused(long prevIndex, long mayAgreeAt) {
    switch (state) {
      case REPLICATE -> {
        if (prevIndex > match) {
          become(State.PROBE);
          next = match + 1;
        }
      }
      case PROBE -> {
        if (next - 1 == prevIndex) {
          next = Math.max(match + 1, Math.min(prevIndex, mayAgreeAt + 1));
          // If no earlier index is left to try, the next attempt comes with the next heartbeat.
          paused = next > prevIndex;
        }
      }
      case SNAPSHOT -> {}
    }
  }

  /**
   * Records the answer to a heartbeat. Returns whether the leader should probe the follower's log:
   * entries are in flight and none was acknowledged since the last answer, so a message may be
   * lost.
   */
  boolean heartbeatAnswered() {
    paused = false;
    SnapshotTransfer current = transfer;
    if (current != null) {
      current.heartbeatAnswered();
    }
    boolean stuck = state == State.REPLICATE && match < next - 1 && match == stuckAt;
    stuckAt = match;
    return stuck;
  }

  void needsSnapshot() {
    become(State.SNAPSHOT);
  }

  /**
   * Discards what was sent, and starts again after the last index that the follower is known to
   * have.
   */
  void probe() {
    become(State.PROBE);
    next = match + 1;
  }

  private void become(State newState) {
    state = newState;
    transfer = null;
    paused = false;
    inflight.clear();
    inflightBytes = 0;
  }
}
