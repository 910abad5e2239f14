package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import java.util.List;
import java.util.UUID;

/**
 * The messages between servers. They may be lost, delayed, duplicated and reordered. Each carries
 * the sender's term (Raft paper §5.1) unless its description says otherwise.
 */
public sealed interface Message {
  /** Id of the sender. */
  UUID from();

  /** Id of the receiver. */
  UUID to();

  /** The sender's term. */
  long term();

  /**
   * PreVote: asks whether the receiver would vote for the sender (dissertation §9.6). It changes no
   * server's term.
   *
   * @param term the term in which the sender would run for election
   * @param lastIndex index of the last entry of the sender's log
   * @param lastTerm term of that entry
   */
  record PreVote(UUID from, UUID to, long term, long lastIndex, long lastTerm) implements Message {}

  /**
   * Answer to {@link PreVote}.
   *
   * @param term if granted, the term of the request. Otherwise the sender's term, or the term
   *     before the requested one if that is later, so that the candidate does not ignore the answer
   * @param tailCut {@link HardState#tailCut} of the sender
   * @param objects see {@link VoteReply}
   */
  record PreVoteReply(
      UUID from, UUID to, long term, boolean granted, boolean tailCut, boolean objects)
      implements Message {
    /** An answer whose refusal is an objection. */
    PreVoteReply(UUID from, UUID to, long term, boolean granted, boolean tailCut) {
      this(from, to, term, granted, tailCut, !granted);
    }
  }

  /**
   * RequestVote (paper §5.2).
   *
   * @param transfer whether the leader requested this election (dissertation §3.10)
   */
  record Vote(UUID from, UUID to, long term, long lastIndex, long lastTerm, boolean transfer)
      implements Message {}

  /**
   * Answer to {@link Vote}; a vote that is granted is durable.
   *
   * @param tailCut {@link HardState#tailCut} of the sender
   * @param objects whether the sender refuses consent. False if the vote was refused only because
   *     the sender has more entries, and was counted for none of them ({@link
   *     SafetyRules#nonVoterObjects})
   */
  record VoteReply(UUID from, UUID to, long term, boolean granted, boolean tailCut, boolean objects)
      implements Message {
    /** An answer whose refusal is an objection. */
    VoteReply(UUID from, UUID to, long term, boolean granted, boolean tailCut) {
      this(from, to, term, granted, tailCut, !granted);
    }
  }

  /**
   * AppendEntries (paper §5.3).
   *
   * @param prevIndex index of the entry before the first one sent
   * @param prevTerm term of that entry
   * @param commit the leader's commit index
   */
  record Append(
      UUID from,
      UUID to,
      long term,
      long prevIndex,
      long prevTerm,
      List<Entry> entries,
      long commit)
      implements Message {
    public Append {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Acknowledges entries: the sender's log equals the leader's up to this index, and is durable.
   *
   * @param match the last such index
   */
  record Appended(UUID from, UUID to, long term, long match) implements Message {}

  /**
   * Refuses an {@link Append}, because the sender's log does not match at the previous entry.
   *
   * @param prevIndex of the {@link Append} refused
   * @param hintIndex the highest index at which the logs may match, as far as the sender can tell
   * @param hintTerm term of the sender's entry there
   */
  record AppendRefused(UUID from, UUID to, long term, long prevIndex, long hintIndex, long hintTerm)
      implements Message {}

  /**
   * Shows that the leader runs. Separate from {@link Append}, so that it never waits behind
   * entries.
   *
   * @param commit not beyond what the receiver is known to have
   * @param round increasing number of the round, repeated in the reply (paper §8)
   */
  record Heartbeat(UUID from, UUID to, long term, long commit, long round) implements Message {}

  /**
   * Answer to {@link Heartbeat}: the sender knew no later term when it answered.
   *
   * @param features {@link Settings#features} of the sender
   */
  record HeartbeatReply(UUID from, UUID to, long term, long round, int features)
      implements Message {}

  /**
   * A chunk of the leader's state, for a follower that lacks entries which the leader no longer
   * holds (paper §7).
   *
   * @param ticket the same for all chunks of one copy. Two copies of the same state may differ in
   *     their bytes
   * @param index last entry that the snapshot contains
   * @param snapshotTerm term of that entry
   * @param offset position of the chunk in the content, bytes
   * @param crc32c of the bytes
   * @param last whether this is the last chunk
   */
  record InstallSnapshot(
      UUID from,
      UUID to,
      long term,
      long ticket,
      long index,
      long snapshotTerm,
      Configuration configuration,
      long offset,
      byte[] bytes,
      int crc32c,
      boolean last)
      implements Message {}

  /**
   * Requests the next chunk of a snapshot: the sender has stored the one before, or lacks another
   * one than was sent. Once the whole snapshot is installed the sender answers with {@link
   * Appended} instead.
   *
   * @param index {@link InstallSnapshot#index}
   * @param offset position of the next chunk
   */
  record SnapshotReply(UUID from, UUID to, long term, long index, long offset) implements Message {}

  /** Answer to a message of an earlier term: tells the receiver the current one. */
  record Outdated(UUID from, UUID to, long term) implements Message {}

  /**
   * Requests the index that a follower must have applied to answer reads (dissertation §6.4).
   *
   * @param ticket repeated in the answer
   */
  record ReadIndex(UUID from, UUID to, long term, long ticket, ReadConsistency guarantee)
      implements Message {}

  /**
   * Answer to {@link ReadIndex}: everything that was committed when the request arrived is at or
   * below this index.
   */
  record ReadIndexReply(UUID from, UUID to, long term, long ticket, long index)
      implements Message {}

  /** The leader requests that the receiver start an election at once (dissertation §3.10). */
  record TimeoutNow(UUID from, UUID to, long term) implements Message {}
}
