package io.discovery.federation;

import io.discovery.catalog.acl.Hidden;
import java.util.UUID;

/**
 * The version of a topic's content.
 *
 * @param epoch differs if the cluster was replaced or the permissions have changed. Indexes of
 *     different epochs cannot be compared
 * @param index rises with each change; 0 if there is no content
 * @param hidden whether another datacenter has sent an empty content for lack of a permission. The
 *     epoch changes with it
 */
public record Version(long epoch, long index, Hidden hidden) {
  /** The version of a topic without content. */
  public static final Version NONE = new Version(0, 0);

  private static final long REVERTED = 1L << 62;

  /** The version of a content that is not hidden. */
  public Version(long epoch, long index) {
    this(epoch, index, Hidden.NO);
  }

  /** Returns whether a subscriber with that version needs this one. */
  public boolean replaces(Version other) {
    return epoch != other.epoch || index > other.index;
  }

  /**
   * Returns whether a subscriber has a later version of the same epoch. Then this one is outdated,
   * or the servers have returned to older disks.
   */
  public boolean precedes(Version seen) {
    return epoch == seen.epoch && index < seen.index;
  }

  /**
   * Returns this version in an epoch that marks a revert. Subscribers of all releases take a lower
   * index only from another epoch; their next poll returns them to the real one.
   */
  Version reverted() {
    return new Version(epoch + REVERTED, index, hidden);
  }

  /** Returns whether this version tells a subscriber that the servers have lost its own. */
  public boolean reverts(Version seen) {
    return epoch == seen.epoch + REVERTED;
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
