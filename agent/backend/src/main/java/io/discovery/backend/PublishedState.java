package io.discovery.backend;

import io.discovery.catalog.Snapshot;

/**
 * The state that readers see, replaced once per committed batch. The headers and the body of a
 * response come from the same record.
 *
 * @param term Raft term in which the state was published
 * @param leader {@code ip:port} of the leader's server port, or empty if no leader is known
 */
public record PublishedState(Snapshot snapshot, long term, String leader) {
  /** The state before the log has been replayed. */
  public static final PublishedState NOTHING = new PublishedState(Snapshot.EMPTY, 0, "");

  /** Returns whether a leader is known. */
  public boolean knownLeader() {
    return !leader.isEmpty();
  }
}
