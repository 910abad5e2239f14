package io.discovery.catalog;

import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Converts between the {@linkplain ClusterClock cluster time} and the time of day. The cluster time
 * falls behind whenever no server runs, so it is never shown or compared with a wall clock as it
 * is. Log entries have both times; a time before the oldest entry that this server has applied is
 * converted like that one. All times are ms since the epoch.
 *
 * @param offsets what to add to a cluster time, by the first cluster time for which that holds
 */
public record WallTimes(PSortedMap<Long, Long> offsets) {
  /** Leaves all times as they are. */
  public static final WallTimes NONE = new WallTimes(TreePMap.empty());

  /** A smaller change of the offset is the delay of an entry, ms. */
  private static final long TOLERANCE_MILLIS = 1_000;

  /** Most offsets; the oldest is dropped. Each outage of all servers adds one. */
  private static final int MAX_OFFSETS = 256;

  /** Learns from the two times of an entry. */
  public WallTimes after(long clusterTime, long wallTime) {
    long offset = wallTime - clusterTime;
    if (!offsets.isEmpty() && Math.abs(offset - latest()) <= TOLERANCE_MILLIS) {
      return this;
    }
    PSortedMap<Long, Long> next = offsets.plus(clusterTime, offset);
    return new WallTimes(next.size() > MAX_OFFSETS ? next.minusFirstEntry() : next);
  }

  /** The time of day at a past or future cluster time. */
  public long of(long clusterTime) {
    if (offsets.isEmpty()) {
      return clusterTime;
    }
    Map.Entry<Long, Long> known = offsets.floorEntry(clusterTime);
    return clusterTime + (known == null ? offsets.firstEntry() : known).getValue();
  }

  /** The present cluster time. */
  public long clusterTime(long now) {
    return offsets.isEmpty() ? now : now - latest();
  }

  private long latest() {
    return offsets.lastEntry().getValue();
  }
}
