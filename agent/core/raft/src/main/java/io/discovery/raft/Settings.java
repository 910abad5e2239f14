package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * Identity and settings of a server.
 *
 * @param self id of this server
 * @param initial the configuration with which the cluster was formed, the same at each of its first
 *     servers. Used until the log or a snapshot contains another one. {@link Configuration#NONE}
 *     for a server that waits to join
 * @param seed of all random values, different at each server and at each of its starts. Servers
 *     with equal seeds would run for election at the same time, and could accept an answer that was
 *     meant for an earlier process
 * @param features the highest {@link Configuration#featureLevel} that this program supports
 * @param rules {@link SafetyRules#OF_RAFT}; the simulator passes others to test that it detects
 *     violations
 */
public record Settings(
    UUID self,
    Configuration initial,
    long seed,
    Timing timing,
    Limits limits,
    int features,
    SafetyRules rules) {

  /** A server of this cluster, with default limits. */
  public static Settings of(
      UUID self, Configuration initial, long seed, Timing timing, int features) {
    return new Settings(self, initial, seed, timing, Limits.DEFAULT, features, SafetyRules.OF_RAFT);
  }

  /** One of these voters, in a cluster of feature level 0. */
  public static Settings of(UUID self, Collection<UUID> voters, long seed, Timing timing) {
    return of(self, Configuration.of(List.copyOf(voters)), seed, timing, 0);
  }

  /** The only voter of its cluster. */
  public static Settings sole(UUID self) {
    return of(self, List.of(self), 0, Timing.DEFAULT);
  }
}
