package io.discovery.raft;

/**
 * The transfer of a snapshot to one follower: one chunk at a time, each read once the one before is
 * stored.
 */
final class SnapshotTransfer {
  final SnapshotPolicy.Stored snapshot;

  /** Distinguishes copies of the same snapshot. */
  final long ticket;

  /** Position of the next chunk. */
  long offset;

  /** Whether the next chunk is being read. */
  boolean reading;

  /** Whether a chunk was sent and is not answered yet. */
  private boolean sent;

  private long stuckAt = -1;

  SnapshotTransfer(SnapshotPolicy.Stored snapshot, long ticket) {
    this.snapshot = snapshot;
    this.ticket = ticket;
  }

  boolean mayRead() {
    return !reading && !sent;
  }

  void sent() {
    sent = true;
  }

  /** The follower has answered with the position of the next chunk. */
  void continueAt(long next) {
    offset = next;
    sent = false;
  }

  /**
   * The follower has answered a heartbeat. A chunk that it has not answered since the last
   * heartbeat may be lost, and is sent again.
   */
  void heartbeatAnswered() {
    if (sent && stuckAt == offset) {
      sent = false;
    }
    stuckAt = sent ? offset : -1;
  }
}
