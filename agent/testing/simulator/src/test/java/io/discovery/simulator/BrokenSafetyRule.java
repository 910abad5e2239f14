package io.discovery.simulator;

import io.discovery.raft.SafetyRules;
import io.discovery.raft.Timing;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** At least one bug for each safety rule of the core, which breaks that rule. */
enum BrokenSafetyRule implements BugSeams {
  /** Every candidate gets a vote. */
  VOTES_TWICE_IN_A_TERM,

  /** Every candidate gets a vote, even if its log lacks entries. */
  VOTES_FOR_ANY_LOG,

  /** The length of the logs is compared instead of the term of the last entry. */
  VOTES_FOR_THE_LONGER_LOG,

  /** A restarted voter supports another leader during a lease. */
  VOTES_RIGHT_AFTER_A_START,

  /** Followers vote although they receive heartbeats. */
  VOTES_DESPITE_HEARTBEATS,

  /** Votes of servers whose tail was cut count like others. */
  COUNTS_VOTES_OF_CUT_TAILS,

  /** An uncommitted removal counts as committed. */
  REMOVED_SERVER_NOT_ASKED_FOR_CONSENT,

  /** Its own uncommitted removal counts as committed. */
  LEAVING_SERVER_DOES_NOT_OBJECT,

  /** A server that is no voter is taken for one that never was. */
  FORMER_VOTER_DOES_NOT_OBJECT,

  /** Only the candidate is expected to have lost a promotion. */
  LEARNER_NOT_ASKED_FOR_CONSENT,

  /** A new voter counts before it has its promotion. */
  COMMIT_BEFORE_THE_CONFIGURATION,

  /** Half of the votes is enough. */
  HALF_IS_A_MAJORITY,

  /** An entry of an older term is committed when it is on a majority. */
  COMMITS_ENTRIES_OF_AN_OLDER_TERM,

  /** A heartbeat makes a follower commit entries that it lacks or that differ. */
  HEARTBEAT_COMMITS_ANYTHING,

  /** A follower commits entries that the message does not prove to be equal. */
  APPEND_COMMITS_ANYTHING,

  /** A confirmation of the disk is compared without its term, although the suffix was replaced. */
  PERSISTED_WITHOUT_ITS_TERM,

  /** Committed entries are compared and removed again. */
  REPLACES_COMMITTED_ENTRIES,

  /** Entries are acknowledged before they are durable. */
  ACKNOWLEDGES_BEFORE_DURABLE,

  /** A new leader answers reads before it knows the commit index. */
  READS_BEFORE_ITS_TERM_BEGINS,

  /** A deposed leader answers reads from its own state. */
  STALE_READ_BY_A_DEPOSED_LEADER,

  /** The lease begins with the answer to a heartbeat, even after a pause. */
  LEASE_KEPT_OVER_A_PAUSE,

  /** The lease continues during a transfer of leadership. */
  LEASE_KEPT_DURING_A_TRANSFER,

  /** A read returns the published state although other servers have applied more. */
  LEASE_READ_BEFORE_ALL_IS_APPLIED,

  /** A leader changes members before it has committed an entry of its term, or two at once. */
  MEMBERS_CHANGED_BY_A_STALE_LEADER,

  /** A leader changes members before it has committed an entry of its term. */
  MEMBERS_CHANGED_BEFORE_ITS_TERM_BEGINS,

  /** A learner becomes a voter before it has caught up. */
  LEARNER_PROMOTED_TOO_EARLY,

  /** Entries after the last entry of a diverging snapshot are kept. */
  SUFFIX_KEPT_AFTER_A_DIVERGING_SNAPSHOT;

  @Override
  public SafetyRules rules() {
    return new Rules(this);
  }

  private static final class Rules extends SafetyRules {
    private final BrokenSafetyRule bug;

    Rules(BrokenSafetyRule bug) {
      this.bug = bug;
    }

    @Override
    protected boolean mayVoteFor(UUID candidate, @Nullable UUID votedFor, @Nullable UUID leader) {
      return bug == VOTES_TWICE_IN_A_TERM || super.mayVoteFor(candidate, votedFor, leader);
    }

    @Override
    protected boolean isUpToDate(long index, long term, long lastIndex, long lastTerm) {
      return switch (bug) {
        case VOTES_FOR_ANY_LOG -> true;
        case VOTES_FOR_THE_LONGER_LOG -> index >= lastIndex;
        default -> super.isUpToDate(index, term, lastIndex, lastTerm);
      };
    }

    @Override
    protected long silenceAfterStartNanos(Timing timing) {
      return bug == VOTES_RIGHT_AFTER_A_START ? 0 : super.silenceAfterStartNanos(timing);
    }

    @Override
    protected boolean hasRecentLeaderContact(long now, long lastLeaderContactAt, Timing timing) {
      return bug != VOTES_DESPITE_HEARTBEATS
          && super.hasRecentLeaderContact(now, lastLeaderContactAt, timing);
    }

    @Override
    protected boolean isElected(
        int whole, int all, boolean candidateWasCut, int voters, int asked) {
      return switch (bug) {
        case COUNTS_VOTES_OF_CUT_TAILS -> all > voters / 2;
        case HALF_IS_A_MAJORITY -> 2 * whole >= voters;
        default -> super.isElected(whole, all, candidateWasCut, voters, asked);
      };
    }

    @Override
    protected boolean asksRemovedMembers() {
      return bug != REMOVED_SERVER_NOT_ASKED_FOR_CONSENT && super.asksRemovedMembers();
    }

    @Override
    protected boolean nonVoterObjects(boolean mayCampaign, boolean lacksCommitted) {
      return switch (bug) {
        case LEAVING_SERVER_DOES_NOT_OBJECT -> lacksCommitted;
        case FORMER_VOTER_DOES_NOT_OBJECT -> mayCampaign;
        default -> super.nonVoterObjects(mayCampaign, lacksCommitted);
      };
    }

    @Override
    protected boolean asksLearners(boolean candidateWasCut) {
      return bug == LEARNER_NOT_ASKED_FOR_CONSENT
          ? candidateWasCut
          : super.asksLearners(candidateWasCut);
    }

    @Override
    protected boolean holdsConfiguration(long reached, long configurationIndex) {
      return bug == COMMIT_BEFORE_THE_CONFIGURATION
          || super.holdsConfiguration(reached, configurationIndex);
    }

    @Override
    protected boolean mayCommit(long reached, long termStart) {
      return bug == COMMITS_ENTRIES_OF_AN_OLDER_TERM || super.mayCommit(reached, termStart);
    }

    @Override
    protected long commitInHeartbeat(long match, long commit) {
      return bug == HEARTBEAT_COMMITS_ANYTHING ? commit : super.commitInHeartbeat(match, commit);
    }

    @Override
    protected long commitInAppend(long commit, long shown) {
      return bug == APPEND_COMMITS_ANYTHING ? commit : super.commitInAppend(commit, shown);
    }

    @Override
    protected long isDurableTo(long asked, long standsTo) {
      return bug == PERSISTED_WITHOUT_ITS_TERM ? asked : super.isDurableTo(asked, standsTo);
    }

    @Override
    protected boolean isBelowCommitIndex(long prevIndex, long commitIndex) {
      return bug != REPLACES_COMMITTED_ENTRIES && super.isBelowCommitIndex(prevIndex, commitIndex);
    }

    @Override
    protected boolean mayAcknowledge(long match, long persistedIndex) {
      return bug == ACKNOWLEDGES_BEFORE_DURABLE || super.mayAcknowledge(match, persistedIndex);
    }

    @Override
    protected boolean mayRead(long commitIndex, long termStart) {
      return bug == READS_BEFORE_ITS_TERM_BEGINS || super.mayRead(commitIndex, termStart);
    }

    @Override
    protected boolean needsRound() {
      return bug != STALE_READ_BY_A_DEPOSED_LEADER && super.needsRound();
    }

    @Override
    protected long leaseFrom(long sentAt, long now) {
      return bug == LEASE_KEPT_OVER_A_PAUSE ? now : super.leaseFrom(sentAt, now);
    }

    @Override
    protected boolean mayLease(boolean handingOver) {
      return bug == LEASE_KEPT_DURING_A_TRANSFER || super.mayLease(handingOver);
    }

    @Override
    protected boolean mayPublish(long handedOut, long commitIndex) {
      return bug == LEASE_READ_BEFORE_ALL_IS_APPLIED || super.mayPublish(handedOut, commitIndex);
    }

    @Override
    protected boolean mayChangeMembers(long commitIndex, long termStart, long configurationIndex) {
      return switch (bug) {
        case MEMBERS_CHANGED_BY_A_STALE_LEADER -> true;
        case MEMBERS_CHANGED_BEFORE_ITS_TERM_BEGINS -> commitIndex >= configurationIndex;
        default -> super.mayChangeMembers(commitIndex, termStart, configurationIndex);
      };
    }

    @Override
    protected boolean mayPromote(boolean caughtUp) {
      return bug == LEARNER_PROMOTED_TOO_EARLY || super.mayPromote(caughtUp);
    }

    @Override
    protected boolean mayKeepAfterSnapshot(long here, long snapshotTerm) {
      return bug == SUFFIX_KEPT_AFTER_A_DIVERGING_SNAPSHOT
          || super.mayKeepAfterSnapshot(here, snapshotTerm);
    }
  }
}
