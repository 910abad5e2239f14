package io.discovery.simulator;

import io.discovery.raft.Status;
import io.discovery.raft.persistent.Configuration;
import io.discovery.world.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records the leader of each term, and checks Election Safety and Leader Completeness (Raft paper,
 * figure 3).
 */
final class ElectionChecker {
  private record Leadership(ServerProcess leader, UUID id) {}

  private final CommittedHistory history;
  private final Map<Long, Leadership> leaderships = new HashMap<>();
  private final Coverage coverage;
  private final NavigableSet<Long> transferStarted = new TreeSet<>();
  private long newest;
  private long newestCommit;
  private long transferTerm;
  private @Nullable UUID transferTarget;

  ElectionChecker(CommittedHistory history, Coverage coverage) {
    this.coverage = coverage;
    this.history = history;
  }

  /** The leader of this term was asked to transfer leadership. */
  void transferRequested(long term, UUID to) {
    transferTerm = term;
    transferTarget = to;
  }

  /** The newest term that had a leader. */
  long newest() {
    return newest;
  }

  /** The leader of that term. */
  @Nullable UUID leaderOf(long term) {
    Leadership leadership = leaderships.get(term);
    return leadership == null ? null : leadership.id();
  }

  /**
   * A process becomes leader.
   *
   * @param log its log before the entry that begins the term
   */
  void elected(ServerProcess leader, UUID id, long term, LogTerms log) {
    Leadership before = leaderships.putIfAbsent(term, new Leadership(leader, id));
    Violation.unless(before == null, () -> "term %d has two leaders".formatted(term));
    newest = Math.max(newest, term);
    if (term == transferTerm + 1 && id.equals(transferTarget)) {
      coverage.add(Coverage.Counter.COMPLETED_TRANSFERS);
    }
    long mustHave = history.committedIn(term - 1);
    Violation.unless(
        log.term(mustHave) == history.term(mustHave),
        () -> "the leader of term %d lacks entry %d, which is committed".formatted(term, mustHave));
  }

  /** A leader has requested a voter to start an election. The voter may do so at any later time. */
  void transferStarted(long term) {
    transferStarted.add(term);
  }

  /**
   * Whether the leader of that term, or of a later one, has requested a voter to start an election.
   */
  boolean hasTransferredSince(long term) {
    return !transferStarted.isEmpty() && transferStarted.last() >= term;
  }

  /**
   * A leader answers a read from its lease. A majority must be bound by the lease, and no later
   * leader may exist.
   */
  void leaseRead(Server leader, Status status) {
    long term = status.term();
    Violation.unless(
        term >= newest,
        () ->
            "the leader of term %d reads from its lease, but term %d has a leader"
                .formatted(term, newest));
    Violation.unless(
        !transferStarted.contains(term),
        () ->
            "the leader of term %d reads from its lease after it began a transfer".formatted(term));
    List<UUID> voters = status.configuration().voters();
    // A single voter is not bound after a restart.
    Violation.unless(
        voters.size() > 1,
        () ->
            "the leader of term %d reads from its lease, and is not the only voter"
                .formatted(term));
    int bound = 0;
    for (UUID id : voters) {
      Server voter = leader.cluster.find(id);
      if (voter == leader
          || voter == null
          || !voter.id().equals(id)
          || voter.checker.lease.holds(term)) {
        bound++;
      }
    }
    int count = bound;
    Violation.unless(
        count > voters.size() / 2,
        () ->
            "the leader of term %d reads from its lease, but only %d of %d voters are bound"
                .formatted(term, count, voters.size()));
  }

  /**
   * A leader sends its commit index. If it is a new one, the entry must be of the leader's own term
   * (Raft paper §5.4.2).
   *
   * @param termThere the term of that entry
   */
  void announced(long leaderTerm, long index, long termThere) {
    if (index > newestCommit) {
      Violation.unless(
          termThere == leaderTerm || index <= history.lastIndex(),
          () ->
              "the leader of term %d commits entry %d of term %d"
                  .formatted(leaderTerm, index, termThere));
      newestCommit = index;
    }
  }

  /**
   * A leader has committed an entry.
   *
   * @param now the leader's configuration
   * @param before its configuration before this step; the checker cannot see which of both was used
   */
  void committed(Cluster cluster, long index, long term, Configuration now, Configuration before) {
    Violation.unless(
        isOnMajority(cluster, index, term, now) || isOnMajority(cluster, index, term, before),
        () ->
            "entry %d of term %d is committed, but not durable on a majority"
                .formatted(index, term));
  }

  /**
   * Whether an entry is, or was, durable on a majority. Machines that have lost it since count,
   * because an acknowledgement that they sent before may arrive later.
   */
  static boolean isOnMajority(Cluster cluster, long index, long term, Configuration configuration) {
    int count = 0;
    int voters = 0;
    for (UUID id : configuration.voters()) {
      voters++;
      Server server = cluster.find(id);
      if (server != null
          && (!server.id().equals(id)
              || server.checker.isTailCut()
              || server.checker.wasReverted()
              || server.checker.logModel.durable.term(index) == term)) {
        count++;
      }
    }
    return count > voters / 2;
  }
}
