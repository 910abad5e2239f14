package io.discovery.localstate;

import io.discovery.catalog.registry.Node;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;

/**
 * The settings of the local state.
 *
 * @param node the catalog entry of this machine
 * @param own what the agent itself declares: on a server, the service of the servers
 * @param settleNew how long a new service from a file waits for a check before it is registered, if
 *     it has none; zero to register it at once
 * @param settleRun how long a new service with {@code announce: after_run} waits if no Puppet run
 *     is observed
 * @param seed seed for the spread of check runs and retries; the same seed gives the same behaviour
 * @param outputBytes how much of the output of a check the catalog gets
 */
public record Settings(
    Node node,
    Declaration own,
    Duration settleNew,
    Duration settleRun,
    long seed,
    int outputBytes) {
  /**
   * Default of {@code settleRun}: the usual time between the steps of {@code puppet apply} or of an
   * operator.
   */
  public static final Duration SETTLE_RUN = Duration.ofSeconds(10);

  /** Maximum of {@link #settleRun}: the maximum wait for a Puppet run in progress. */
  public static final Duration MAX_SETTLE_RUN = Duration.ofNanos(Announcements.LONGEST);

  /** Settings with whole outputs. */
  public Settings(Node node, Declaration own, Duration settleNew, Duration settleRun, long seed) {
    this(node, own, settleNew, settleRun, seed, CheckOutput.MAX_BYTES);
  }

  /** Settings with the default {@link #SETTLE_RUN}. */
  public Settings(Node node, Declaration own, Duration settleNew, long seed) {
    this(node, own, settleNew, SETTLE_RUN, seed);
  }
}
