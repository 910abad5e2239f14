package io.discovery.simulator.world;

/**
 * The current behaviour of a network.
 *
 * @param lossPermille lost messages per thousand
 * @param duplicatePermille duplicated messages per thousand
 * @param latePermille messages per thousand that take up to {@link #LATE_FACTOR} times as long
 * @param minNanos the shortest delay
 * @param maxNanos the longest delay of a message that is not late; a wide range reorders messages
 */
public record NetworkConditions(
    int lossPermille, int duplicatePermille, int latePermille, long minNanos, long maxNanos) {
  /** The delay of a message that the transport had to send several times. */
  static final int LATE_FACTOR = 50;

  /** A quiet local network: half a millisecond at most, nothing lost. */
  public static final NetworkConditions GOOD = new NetworkConditions(0, 0, 0, 50_000, 500_000);

  /** All problems at once, with most messages still delivered. */
  public static final NetworkConditions BAD = new NetworkConditions(50, 30, 50, 50_000, 5_000_000);

  /** The same conditions without duplicates, as on TCP connections. */
  public NetworkConditions ofConnections() {
    return new NetworkConditions(lossPermille, 0, latePermille, minNanos, maxNanos);
  }
}
