package io.discovery.federation;

import java.util.UUID;

/**
 * The version of a topic's content.
 *
 * @param epoch differs if the cluster was replaced or the permissions have changed. Indexes of
 *     different epochs cannot be compared
 * @param index rises with each change; 0 if there is no content
 */
public record Version(long epoch, long index) {
  /** The version of a topic without content. */
  public static final Version NONE = new Version(0, 0);

  /** Returns whether a subscriber with that version needs this one. */
  public boolean replaces(Version other) {
    return epoch != other.epoch || index > other.index;
  }

  /** Returns the epoch of a cluster's contents. */
  public static long epoch(UUID cluster) {
    return cluster.getLeastSignificantBits();
  }

  /** Returns an epoch that changes whenever one of the two numbers does. */
  public static long epoch(long first, long second) {
    return first * 0x9E3779B97F4A7C15L + second;
  }
}
