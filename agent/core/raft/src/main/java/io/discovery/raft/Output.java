package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Persist;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the caller must do after a step, in the order of the components. No part depends on another
 * one, except {@code waiting}.
 *
 * @param persist to be made durable
 * @param messages to send at once, in parallel with {@code persist} (dissertation §10.2.1)
 * @param waiting messages that must not be sent before a request is durable; {@link
 *     WaitingMessages} keeps them
 * @param apply committed entries in order, each delivered once
 * @param outcomes of proposals, and of reads that failed; a {@link Outcome.Committed} entry is in
 *     {@code apply} of the same output
 * @param reads that may be answered now from the applied state
 * @param status the server's state after the step
 * @param probeStorage whether to test if the log can grow again, answered with {@link
 *     Input.StorageProbed}
 * @param snapshot a snapshot of the applied state to take; requested once, answered with {@link
 *     Input.SnapshotTaken} or {@link Input.SnapshotFailed}
 * @param chunks to read for followers that lack entries which the log no longer holds, each
 *     answered with {@link Input.ChunkRead} or {@link Input.ChunkUnreadable}
 * @param store a chunk of a leader's snapshot, to be stored in order with {@code persist} and
 *     answered with {@link Input.ChunkStored} or {@link Input.ChunkNotStored}
 * @param restored the state of the snapshot whose last chunk was reported as stored replaces the
 *     applied state, before {@code apply}: it is the state after this index; -1: none
 * @param leaseUntil before this time the published state may be served to readers with {@link
 *     ReadConsistency#LEASE} without asking the core: no other server can have led since, and
 *     everything that is committed was in {@code apply} of this output or an earlier one. Valid
 *     once {@code apply} is published. There is no lease while entries remain to be applied,
 *     because {@code messages} tell other servers that they are committed. {@link #NO_LEASE}: ask
 *     the core
 * @param wakeAt when to call again with {@link Input.TimePassed} if there is no other input before;
 *     {@link #NEVER}: not at all
 */
public record Output(
    @Nullable Persist persist,
    List<Message> messages,
    List<Waiting> waiting,
    List<Entry> apply,
    List<Resolved> outcomes,
    List<SafeRead> reads,
    Status status,
    boolean probeStorage,
    @Nullable SnapshotWanted snapshot,
    List<ChunkWanted> chunks,
    @Nullable ChunkToStore store,
    long restored,
    long leaseUntil,
    long wakeAt) {

  /** Later than any time. */
  public static final long NEVER = Long.MAX_VALUE;

  /** {@link #leaseUntil} without a lease. */
  public static final long NO_LEASE = 0;

  /** {@link #restored} if no snapshot was installed. */
  public static final long NOTHING_RESTORED = -1;

  /**
   * A request for a snapshot.
   *
   * @param index last entry that has been applied
   * @param term its term
   * @param configuration to be stored with it
   */
  public record SnapshotWanted(long index, long term, Configuration configuration) {}

  /**
   * A request for a chunk of a snapshot on this server's disk.
   *
   * @param to the follower it is for
   * @param index last entry that the snapshot contains
   * @param offset position in its content, bytes
   * @param bytes most bytes to read
   */
  public record ChunkWanted(UUID to, long index, long offset, int bytes) {}

  /**
   * A chunk of a leader's snapshot. Offset 0 begins a new one; the stored chunks of another
   * unfinished one are discarded.
   *
   * @param index last entry that the snapshot contains
   * @param term its term
   * @param last whether the snapshot ends with it: then it must be made durable, and replace the
   *     log
   */
  public record ChunkToStore(
      long index,
      long term,
      Configuration configuration,
      long offset,
      byte[] bytes,
      boolean last) {}

  /**
   * The outcome of a proposal, or of a read that failed.
   *
   * @param id {@link Proposal#id}, {@link Input.Change#id} or one of {@link Input.Read#ids}
   */
  public record Resolved(long id, Outcome outcome) {}

  /**
   * A read that may be answered now.
   *
   * @param id one of {@link Input.Read#ids}
   * @param index any state that contains all entries up to this index is new enough
   */
  public record SafeRead(long id, long index) {}

  /**
   * A message that must not be sent before an {@link Input.Persisted} of the same term with this
   * index or a later one, or of a later term. It is dropped when the request is refused ({@link
   * Input.NotPersisted}).
   *
   * @param term {@link Persist#term}
   * @param index not after {@link Persist#index}
   */
  public record Waiting(long term, long index, Message message) {}
}
