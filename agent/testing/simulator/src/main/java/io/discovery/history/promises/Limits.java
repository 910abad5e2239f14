package io.discovery.history.promises;

import java.time.Duration;

/**
 * How long the product may take. Each time counts while a majority of the servers runs.
 *
 * @param dns from a change of an instance or machine to every answer and view
 * @param drain how long a turn may keep a working instance out of DNS
 * @param message from the start of an outage to its message
 * @param absence how long a machine may be shut down without a message
 * @param rollout from a good commit, or the end of what held it, to the last machine
 * @param voters from the start of the last server until all of them vote
 */
public record Limits(
    Duration dns,
    Duration drain,
    Duration message,
    Duration absence,
    Duration rollout,
    Duration voters) {
  /**
   * With the shipped defaults, checks every 10 s, Puppet every 30 minutes and a few machines.
   *
   * <ul>
   *   <li>DNS: an agent that announces its restart has 30 s; then gossip and a check must notice.
   *   <li>Drain: a minute for templates, the grace period, the changes and the checks.
   *   <li>Message: the services of a machine that returns have ten times {@code hold}, and a
   *       message waits for up to two more.
   *   <li>Rollout: a run that repairs, a run of each other machine, and their turns.
   * </ul>
   */
  public static final Limits DEFAULTS =
      new Limits(
          Duration.ofSeconds(60),
          Duration.ofMinutes(2),
          Duration.ofMinutes(7),
          Duration.ofMinutes(20),
          Duration.ofMinutes(75),
          Duration.ofMinutes(2));
}
