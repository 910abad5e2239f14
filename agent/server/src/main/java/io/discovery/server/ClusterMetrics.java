package io.discovery.server;

import io.discovery.raft.Status;
import io.discovery.rpc.RpcServer;
import io.discovery.server.consensus.Consensus;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import org.jspecify.annotations.Nullable;

/** Metrics of the replicated log and of the connected agents. */
final class ClusterMetrics {
  private static final double NANOS = 1e9;

  private ClusterMetrics() {}

  /**
   * Adds the available metrics.
   *
   * @param server null if this server does not listen yet
   * @param log null if this server has no cluster yet
   */
  static void collect(@Nullable RpcServer server, @Nullable Consensus<?> log, MetricValues values) {
    if (server != null) {
      server.collect(values);
    }
    if (log != null) {
      collect(log, values);
    }
  }

  private static void collect(Consensus<?> log, MetricValues values) {
    Status now = log.status();
    values.add(Metric.RAFT_LEADING, now.leads());
    values.add(Metric.RAFT_LEADER_KNOWN, now.leader() != null);
    values.add(Metric.RAFT_TERM, now.term());
    values.add(Metric.RAFT_VOTERS, now.configuration().voters().size());
    values.add(Metric.RAFT_CONTACT, now.leads() ? 0 : log.sinceLeaderContactNanos() / NANOS);
    values.add(Metric.LOG_WRITE, log.writes());
    values.add(Metric.LOG_WRITABLE, now.writable());
  }
}
