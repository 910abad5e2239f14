package io.discovery.server;

import io.discovery.raft.Status;
import io.discovery.server.consensus.Consensus;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;

/** Metrics of the replicated log. */
final class ClusterMetrics {
  private static final double NANOS = 1e9;

  private ClusterMetrics() {}

  static void collect(Consensus<?> log, MetricValues values) {
    Status now = log.status();
    values.add(Metric.RAFT_LEADING, now.leads());
    values.add(Metric.RAFT_LEADER_KNOWN, now.leader() != null);
    values.add(Metric.RAFT_TERM, now.term());
    values.add(Metric.RAFT_VOTERS, now.configuration().voters().size());
    values.add(Metric.RAFT_CONTACT, now.leads() ? 0 : log.sinceLeaderContactNanos() / NANOS);
    values.add(Metric.RAFT_LAG, log.lagNanos() / NANOS);
    values.add(Metric.LOG_WAIT, log.diskWaitNanos() / NANOS);
    values.add(Metric.LOG_WRITE, log.writes());
    values.add(Metric.LOG_WRITABLE, now.writable());
  }
}
