package io.discovery.simulator;

import io.discovery.raft.persistent.Configuration;

/**
 * The invariants that hold at any time, for all servers and across restarts. The checks know more
 * than any server: all entries that were ever in a log, all that were applied, all answers to
 * clients, and the leaders of all terms.
 */
record InvariantChecks(
    AcknowledgedWrites writes,
    CommittedHistory history,
    ElectionChecker terms,
    FeatureLevelChecker levels,
    MembershipChecker changes,
    ClusterTimeChecker stamps,
    LogMatchingChecker logMatching) {
  static InvariantChecks of(Cluster cluster, Configuration initial) {
    AcknowledgedWrites writes = new AcknowledgedWrites();
    CommittedHistory history =
        new CommittedHistory(cluster.seams, writes, initial, cluster, cluster.world::now);
    FeatureLevelChecker levels = new FeatureLevelChecker(cluster, initial.featureLevel());
    return new InvariantChecks(
        writes,
        history,
        new ElectionChecker(history, cluster.coverage),
        levels,
        new MembershipChecker(cluster),
        new ClusterTimeChecker(cluster.kind.lockClients > 0),
        new LogMatchingChecker(levels::appended));
  }
}
