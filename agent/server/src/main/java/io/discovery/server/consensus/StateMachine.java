package io.discovery.server.consensus;

import io.discovery.raft.Status;
import io.discovery.raft.persistent.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The state to which the entries of the log are applied. Except {@link #receive}, no methods are
 * called at the same time: they are called on the opening thread during {@link Consensus#open}, and
 * later on the thread {@code raft}. They must not block.
 *
 * @param <R> result of applying one entry
 */
public interface StateMachine<R> {
  /**
   * Replaces the state by that of a snapshot. Called at most once, before any entry is applied. The
   * checksum of the whole stream has been verified before.
   *
   * @param index index of the last entry in the snapshot
   * @param term term of that entry
   * @param in the concatenated parts that {@link SnapshotWriter} wrote
   * @throws IOException if the content is invalid; the server does not start then
   */
  void restore(long index, long term, InputStream in) throws IOException;

  /**
   * Reads a state that the leader has sent, and keeps it until {@link #installReceived}. It
   * replaces an earlier one that was not installed. Called on the thread {@code raft-log}, at the
   * same time as other methods; may block.
   *
   * @throws IOException if the content is invalid; the snapshot is not installed then
   */
  void receive(long index, long term, InputStream in) throws IOException;

  /**
   * Replaces the current state by the state received last, which is the state after the entry with
   * this index.
   */
  void installReceived(long index);

  /**
   * Applies a committed entry. Indexes rise by one. The result must depend only on the state, the
   * index and the payload. An exception stops the server before anything else is applied.
   *
   * @param payload the payload as proposed; empty for the entry with which a new leader begins its
   *     term
   */
  R apply(long index, long term, byte[] payload);

  /**
   * Applies a change of the cluster's configuration, which also sets the feature level of the
   * following entries. Otherwise like {@link #apply}.
   *
   * @param featureLevel the level that all servers support; never lower than before
   */
  R configured(long index, long term, int featureLevel);

  /**
   * Publishes the state for readers. Called after each batch of applied entries and after each
   * change of role or leader, before the proposals of the batch complete.
   */
  void publish(Status status);

  /**
   * Captures the state after the last applied entry. The captured state must be immutable. Writes
   * nothing.
   */
  SnapshotWriter snapshot();

  /** A captured state that is written in parts. */
  interface SnapshotWriter {
    /**
     * Writes the next part. Called on the log's writer thread, between writes of entries, so a part
     * should be small (some 64 KiB).
     *
     * @return whether there are more parts
     */
    boolean writePart(OutputStream out) throws IOException;
  }

  /** Gets the entries that a start has found after the snapshot. They may not all be committed. */
  default void found(List<Entry> entries) {}
}
