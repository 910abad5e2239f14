package io.discovery.simulator;

import io.discovery.raft.SafetyRules;
import io.discovery.raft.Timing;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One bug for each safety rule of the core, which breaks that rule.
 *
 * @param name the name of the bug
 * @param rules the rules with the bug
 */
record BrokenSafetyRule(String name, SafetyRules rules) implements BugSeams {
  static final List<BrokenSafetyRule> ALL =
      List.of(
          // Every candidate gets a vote.
          new BrokenSafetyRule(
              "votes twice in a term",
              new SafetyRules() {
                @Override
                protected boolean mayVoteFor(
                    UUID candidate, @Nullable UUID votedFor, @Nullable UUID leader) {
                  return true;
                }
              }),
          // Every candidate gets a vote, even if its log lacks entries.
          new BrokenSafetyRule(
              "votes for any log",
              new SafetyRules() {
                @Override
                protected boolean isUpToDate(long index, long term, long lastIndex, long lastTerm) {
                  return true;
                }
              }),
          // The length of the logs is compared instead of the term of the last entry.
          new BrokenSafetyRule(
              "votes for the longer log",
              new SafetyRules() {
                @Override
                protected boolean isUpToDate(long index, long term, long lastIndex, long lastTerm) {
                  return index >= lastIndex;
                }
              }),
          // A restarted voter supports another leader during a lease.
          new BrokenSafetyRule(
              "votes right after a start",
              new SafetyRules() {
                @Override
                protected long silenceAfterStartNanos(Timing timing) {
                  return 0;
                }
              }),
          // Followers vote although they receive heartbeats.
          new BrokenSafetyRule(
              "votes despite heartbeats",
              new SafetyRules() {
                @Override
                protected boolean hasRecentLeaderContact(
                    long now, long lastLeaderContactAt, Timing timing) {
                  return false;
                }
              }),
          // Votes of servers whose tail was cut count like others.
          new BrokenSafetyRule(
              "counts votes of cut tails",
              new SafetyRules() {
                @Override
                protected boolean isElected(
                    int whole, int all, boolean candidateWasCut, int voters, int asked) {
                  return all > voters / 2;
                }
              }),
          // An uncommitted removal counts as committed.
          new BrokenSafetyRule(
              "removed server not asked for consent",
              new SafetyRules() {
                @Override
                protected boolean asksRemovedMembers() {
                  return false;
                }
              }),
          // Its own uncommitted removal counts as committed.
          new BrokenSafetyRule(
              "leaving server does not object",
              new SafetyRules() {
                @Override
                protected boolean nonVoterObjects(boolean mayCampaign, boolean lacksCommitted) {
                  return lacksCommitted;
                }
              }),
          // A server that is no voter is taken for one that never was.
          new BrokenSafetyRule(
              "former voter does not object",
              new SafetyRules() {
                @Override
                protected boolean nonVoterObjects(boolean mayCampaign, boolean lacksCommitted) {
                  return mayCampaign;
                }
              }),
          // Only the candidate is expected to have lost a promotion.
          new BrokenSafetyRule(
              "learner not asked for consent",
              new SafetyRules() {
                @Override
                protected boolean asksLearners(boolean candidateWasCut) {
                  return candidateWasCut;
                }
              }),
          // A new voter counts before it has its promotion.
          new BrokenSafetyRule(
              "commit before the configuration",
              new SafetyRules() {
                @Override
                protected boolean holdsConfiguration(long reached, long configurationIndex) {
                  return true;
                }
              }),
          // Half of the votes is enough.
          new BrokenSafetyRule(
              "half is a majority",
              new SafetyRules() {
                @Override
                protected boolean isElected(
                    int whole, int all, boolean candidateWasCut, int voters, int asked) {
                  return 2 * whole >= voters;
                }
              }),
          // An entry of an older term is committed when it is on a majority.
          new BrokenSafetyRule(
              "commits entries of an older term",
              new SafetyRules() {
                @Override
                protected boolean mayCommit(long reached, long termStart) {
                  return true;
                }
              }),
          // A heartbeat makes a follower commit entries that it lacks or that differ.
          new BrokenSafetyRule(
              "heartbeat commits anything",
              new SafetyRules() {
                @Override
                protected long commitInHeartbeat(long match, long commit) {
                  return commit;
                }
              }),
          // A follower commits entries that the message does not prove to be equal.
          new BrokenSafetyRule(
              "append commits anything",
              new SafetyRules() {
                @Override
                protected long commitInAppend(long commit, long shown) {
                  return commit;
                }
              }),
          // A confirmation of the disk is compared without its term, although the suffix was
          // replaced.
          new BrokenSafetyRule(
              "persisted without its term",
              new SafetyRules() {
                @Override
                protected long isDurableTo(long asked, long standsTo) {
                  return asked;
                }
              }),
          // Committed entries are compared and removed again.
          new BrokenSafetyRule(
              "replaces committed entries",
              new SafetyRules() {
                @Override
                protected boolean isBelowCommitIndex(long prevIndex, long commitIndex) {
                  return false;
                }
              }),
          // Entries are acknowledged before they are durable.
          new BrokenSafetyRule(
              "acknowledges before durable",
              new SafetyRules() {
                @Override
                protected boolean mayAcknowledge(long match, long persistedIndex) {
                  return true;
                }
              }),
          // A new leader answers reads before it knows the commit index.
          new BrokenSafetyRule(
              "reads before its term begins",
              new SafetyRules() {
                @Override
                protected boolean mayRead(long commitIndex, long termStart) {
                  return true;
                }
              }),
          // A deposed leader answers reads from its own state.
          new BrokenSafetyRule(
              "stale read by a deposed leader",
              new SafetyRules() {
                @Override
                protected boolean needsRound() {
                  return false;
                }
              }),
          // The lease begins with the answer to a heartbeat, even after a pause.
          new BrokenSafetyRule(
              "lease kept over a pause",
              new SafetyRules() {
                @Override
                protected long leaseFrom(long sentAt, long now) {
                  return now;
                }
              }),
          // The lease continues during a transfer of leadership.
          new BrokenSafetyRule(
              "lease kept during a transfer",
              new SafetyRules() {
                @Override
                protected boolean mayLease(boolean handingOver) {
                  return true;
                }
              }),
          // A read returns the published state although other servers have applied more.
          new BrokenSafetyRule(
              "lease read before all is applied",
              new SafetyRules() {
                @Override
                protected boolean mayPublish(long handedOut, long commitIndex) {
                  return true;
                }
              }),
          // A leader changes members before it has committed an entry of its term, or two at once.
          new BrokenSafetyRule(
              "members changed by a stale leader",
              new SafetyRules() {
                @Override
                protected boolean mayChangeMembers(
                    long commitIndex, long termStart, long configurationIndex) {
                  return true;
                }
              }),
          // A leader changes members before it has committed an entry of its term.
          new BrokenSafetyRule(
              "members changed before its term begins",
              new SafetyRules() {
                @Override
                protected boolean mayChangeMembers(
                    long commitIndex, long termStart, long configurationIndex) {
                  return commitIndex >= configurationIndex;
                }
              }),
          // A learner becomes a voter before it has caught up.
          new BrokenSafetyRule(
              "learner promoted too early",
              new SafetyRules() {
                @Override
                protected boolean mayPromote(boolean caughtUp) {
                  return true;
                }
              }),
          // Entries after the last entry of a diverging snapshot are kept.
          new BrokenSafetyRule(
              "suffix kept after a diverging snapshot",
              new SafetyRules() {
                @Override
                protected boolean mayKeepAfterSnapshot(long here, long snapshotTerm) {
                  return true;
                }
              }));

  @Override
  public String toString() {
    return name;
  }
}
