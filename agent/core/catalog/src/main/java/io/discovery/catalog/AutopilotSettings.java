package io.discovery.catalog;

import java.time.Duration;

/**
 * Settings for how the leader manages the servers. They are replicated, so that the next leader
 * uses the same ones.
 *
 * @param cleanupDeadServers whether a failed server is removed once another server has replaced it
 * @param lastContactThreshold a server is unhealthy if the leader has received nothing from it for
 *     longer than this
 * @param maxTrailingLogs a server is unhealthy if it lacks more log entries than this
 * @param minQuorum no server is removed if fewer voters than this would be left; 0: no such limit
 * @param serverStabilizationTime if the cluster has enough voters, a joining server becomes a voter
 *     once it has been healthy for this long
 */
public record AutopilotSettings(
    boolean cleanupDeadServers,
    Duration lastContactThreshold,
    long maxTrailingLogs,
    int minQuorum,
    Duration serverStabilizationTime) {
  /** The settings of a cluster in which none were set: Consul's defaults. */
  public static final AutopilotSettings DEFAULT =
      new AutopilotSettings(true, Duration.ofMillis(200), 250, 0, Duration.ofSeconds(10));
}
