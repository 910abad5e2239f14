package io.discovery.raft;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The decisions on which safety depends, one method each, with its source. The core makes them only
 * here, so that they can be reviewed together, and so that the simulator ({@code
 * agent/testing/simulator}) can break one at a time and prove that it detects the violation. The
 * product always uses {@link #OF_RAFT}.
 */
public class SafetyRules {
  /** The rules of Raft, and of the departures from it. */
  public static final SafetyRules OF_RAFT = new SafetyRules();

  /** For subclasses of the simulator that break a rule. */
  protected SafetyRules() {}

  /**
   * A server votes once in a term (paper §5.2), and for no other server if it follows a leader.
   *
   * @param votedFor the candidate that it voted for in this term
   */
  protected boolean mayVoteFor(UUID candidate, @Nullable UUID votedFor, @Nullable UUID leader) {
    return candidate.equals(votedFor) || (votedFor == null && leader == null);
  }

  /**
   * A server votes only for a log that has everything which its own may have committed (paper
   * §5.4.1).
   */
  protected boolean isUpToDate(long index, long term, long lastIndex, long lastTerm) {
    return term > lastTerm || (term == lastTerm && index >= lastIndex);
  }

  /**
   * How long a restarted voter gives no vote, not even to itself: a leader's lease may depend on a
   * heartbeat that it answered before (dissertation §6.4.1). Departs from the paper.
   */
  protected long silenceAfterStartNanos(Timing timing) {
    return timing.longestElectionNanos();
  }

  /**
   * A server that got a message from its leader recently ignores other candidates (dissertation
   * §4.2.3).
   */
  protected boolean hasRecentLeaderContact(long now, long lastLeaderContactAt, Timing timing) {
    return now < lastLeaderContactAt + timing.electionNanos();
  }

  /**
   * A server whose log's tail was cut may lack entries that it has acknowledged. Its vote counts
   * only if all members consent, because then the most complete log wins. Departs from the paper.
   *
   * @param whole votes of voters whose log was not cut
   * @param all members that consent
   * @param asked members whose consent is needed: those of every configuration that may be in
   *     effect
   */
  protected boolean isElected(int whole, int all, boolean candidateWasCut, int voters, int asked) {
    boolean majority = whole >= Quorum.majority(voters) && !candidateWasCut;
    return majority || all == asked;
  }

  /**
   * If the tail of a log was cut, a candidate needs the consent of the members of every
   * configuration that may be in effect: of its newest one and, while that may be uncommitted, of
   * the one before. A server whose removal was never committed may be the only one that still holds
   * a committed entry. Departs from the paper.
   */
  protected boolean asksRemovedMembers() {
    return true;
  }

  /**
   * Members that do not vote are asked for their consent too, whichever server's log was cut: the
   * lost entries may have made them voters. Departs from the paper.
   */
  protected boolean asksLearners(boolean candidateWasCut) {
    return true;
  }

  /**
   * Whether a server that has more entries than a candidate, and is no voter by its log, objects.
   * It may have been a voter before. While its removal may be uncommitted, it objects and runs for
   * election itself. After that, every entry for which it was counted is among those that it knows
   * to be committed. It must not object because of later ones: it cannot be elected, so no server
   * could. Departs from the paper.
   *
   * @param lacksCommitted whether the candidate lacks an entry that it knows to be committed
   */
  protected boolean nonVoterObjects(boolean mayCampaign, boolean lacksCommitted) {
    return mayCampaign || lacksCommitted;
  }

  /**
   * A majority of a new configuration commits nothing before it holds that configuration. So a
   * server is counted only if its own log makes it a voter, on which {@link #nonVoterObjects}
   * depends. Departs from the paper.
   */
  protected boolean holdsConfiguration(long reached, long configurationIndex) {
    return reached >= configurationIndex;
  }

  /**
   * Entries that a majority holds are committed if they are of the leader's own term, and with them
   * all earlier entries (paper §5.4.2).
   *
   * @param termStart first index of the leader's term
   */
  protected boolean mayCommit(long reached, long termStart) {
    return reached >= termStart;
  }

  /**
   * The commit index in a heartbeat is not beyond the entries that the follower is known to hold.
   */
  protected long commitInHeartbeat(long match, long commit) {
    return Math.min(match, commit);
  }

  /**
   * The index up to which a follower may commit: not beyond what this message shows to match the
   * leader's log (paper §5.3).
   *
   * @param shown last index that the message shows to match
   */
  protected long commitInAppend(long commit, long shown) {
    return Math.min(commit, shown);
  }

  /**
   * A report of the disk refers to the log at the time of the request. It says nothing about
   * entries that have replaced a suffix since (etcd's {@code unstable.stableTo}).
   *
   * @param asked last index of the log at the time of the request
   * @param standsTo last index up to which the log has not been replaced since
   */
  protected long isDurableTo(long asked, long standsTo) {
    return standsTo;
  }

  /**
   * A follower never compares or replaces committed entries, even if a delayed message contains
   * them (paper §5.3).
   */
  protected boolean isBelowCommitIndex(long prevIndex, long commitIndex) {
    return prevIndex < commitIndex;
  }

  /** An acknowledgement is sent only once the entries are durable (paper §5.3; figure 2). */
  protected boolean mayAcknowledge(long match, long persistedIndex) {
    return match <= persistedIndex;
  }

  /**
   * A leader answers no read before an entry of its own term is committed, because it does not know
   * before that which other entries are (paper §8).
   */
  protected boolean mayRead(long commitIndex, long termStart) {
    return commitIndex >= termStart;
  }

  /** A read waits for a round of heartbeats that began after it arrived (dissertation §6.4). */
  protected boolean needsRound() {
    return true;
  }

  /**
   * A lease begins when the round was <i>sent</i> (dissertation §6.4.1): every follower that
   * answers ignores candidates from a later time on. Time that passed since counts, even if the
   * process was paused.
   */
  protected long leaseFrom(long sentAt, long now) {
    return sentAt;
  }

  /**
   * A lease ends when another server may be elected in spite of it (dissertation §6.4.1): one that
   * received {@link Message.TimeoutNow}, or the sole voter that a removed leader leaves behind,
   * which may vote at once after a start.
   *
   * <p>A server that receives {@link Message.TimeoutNow}, and the servers that vote for it, ignore
   * the leases of earlier leaders as well (etcd's {@code campaignTransfer}). Yet only the leader
   * that sent the message can still have a lease: it was elected, so no majority was bound to an
   * earlier leader any more. Nor can one be bound again, because the servers that elected it answer
   * no heartbeat of an earlier term.
   *
   * @param makingWay whether it transfers leadership, or is no voter
   */
  protected boolean mayLease(boolean makingWay) {
    return !makingWay;
  }

  /**
   * Readers with a lease see the applied state. It must contain every committed entry, because
   * other servers may have served the newest ones already.
   *
   * @param handedOut last entry that was handed out to be applied
   */
  protected boolean mayPublish(long handedOut, long commitIndex) {
    return handedOut == commitIndex;
  }

  /**
   * The configuration changes by one server at a time, and only once the leader has committed an
   * entry of its own term (Ongaro, "bug in single-server membership changes", raft-dev 2015).
   *
   * @param configurationIndex index of the newest configuration
   */
  protected boolean mayChangeMembers(long commitIndex, long termStart, long configurationIndex) {
    return commitIndex >= termStart && commitIndex >= configurationIndex;
  }

  /** A joining server becomes a voter only once it has caught up (dissertation §4.2.1). */
  protected boolean mayPromote(boolean caughtUp) {
    return caughtUp;
  }

  /**
   * The entries after a snapshot are kept only if this log has the snapshot's last entry (paper
   * §7). Otherwise they come from another leader.
   *
   * @param here term of this log's entry at the snapshot's index
   */
  protected boolean mayKeepAfterSnapshot(long here, long snapshotTerm) {
    return here == snapshotTerm;
  }
}
