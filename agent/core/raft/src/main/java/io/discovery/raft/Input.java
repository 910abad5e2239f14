package io.discovery.raft;

import io.discovery.raft.persistent.Persist;
import java.util.List;
import java.util.UUID;

/** The inputs of {@link RaftCore#step}. */
public sealed interface Input {
  /** Only time has passed: the first input of all, and the one at {@link Output#wakeAt}. */
  record TimePassed() implements Input {}

  /** Clients propose entries, in this order. */
  record Propose(List<Proposal> proposals) implements Input {
    public Propose {
      proposals = List.copyOf(proposals);
    }
  }

  /**
   * A {@link Persist} and all earlier ones are durable. Reported in the order of the requests; a
   * report may be skipped when a later one follows.
   *
   * @param term {@link Persist#term}
   * @param index {@link Persist#index}
   */
  record Persisted(long term, long index) implements Input {}

  /**
   * A {@link Persist} was refused because the log cannot grow. Only what the last {@link Persisted}
   * reported is durable. Neither this request nor any other one made after it and before a
   * successful {@link StorageProbed} is or will be in the log.
   *
   * @param term {@link Persist#term}
   * @param why for an operator: what is full, and the remedy
   */
  record NotPersisted(long term, String why) implements Input {}

  /** The answer to {@link Output#probeStorage}: whether the log can grow again. */
  record StorageProbed(boolean ready) implements Input {}

  /** All delivered entries up to this one have been applied. */
  record Applied(long index) implements Input {}

  /**
   * A requested snapshot is durable.
   *
   * @param index last entry that it contains
   * @param bytes its size
   */
  record SnapshotTaken(long index, long bytes) implements Input {}

  /** A requested snapshot could not be taken. The log continues to grow. */
  record SnapshotFailed() implements Input {}

  /**
   * A chunk that was requested for a follower ({@link Output.ChunkWanted}).
   *
   * @param bytes at most as many as were requested, at least one unless it is the last chunk; not
   *     changed afterwards
   * @param last whether the snapshot ends with it
   */
  record ChunkRead(UUID to, long index, long offset, byte[] bytes, boolean last) implements Input {}

  /**
   * A chunk that was requested for a follower cannot be read: the snapshot is missing or damaged.
   */
  record ChunkUnreadable(UUID to, long index) implements Input {}

  /**
   * A chunk of a leader's snapshot is stored ({@link Output.ChunkToStore}). After the last chunk
   * the whole snapshot is durable and has replaced the log or its beginning, and the state that it
   * contains is ready to be installed.
   *
   * @param index {@link Output.ChunkToStore#index}
   * @param offset position of the next chunk
   */
  record ChunkStored(long index, long offset) implements Input {}

  /**
   * A chunk of a leader's snapshot could not be stored, or the complete snapshot is damaged.
   * Nothing of it is kept; the leader starts again.
   */
  record ChunkNotStored(long index) implements Input {}

  /** A message from another server has arrived. */
  record Received(Message message) implements Input {}

  /**
   * Clients read state that is at least as new as the time of this input (dissertation §6.4). Each
   * read ends in {@link Output#reads}, or in {@link Output#outcomes} as a failure.
   *
   * @param ids unique among proposals and reads without an outcome
   */
  record Read(List<Long> ids, ReadConsistency guarantee) implements Input {
    public Read {
      ids = List.copyOf(ids);
    }
  }

  /**
   * Transfer leadership to another voter (dissertation §3.10). Ignored unless this server leads.
   * The attempt may fail; proposals are accepted again after one election timeout.
   */
  record Transfer(UUID to) implements Input {}

  /**
   * Change the members of the cluster. Ends like a proposal, in {@link Output#outcomes}.
   *
   * @param id unique among proposals and reads without an outcome
   */
  record Change(long id, MemberChange change) implements Input {}
}
