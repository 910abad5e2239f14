package io.discovery.catalog.leader;

import io.discovery.catalog.Snapshot;
import java.time.Duration;

/**
 * Tells the leader when the record of expected instances has an expired entry. The cluster time of
 * a snapshot advances only with a write, so the time since then is added. Belongs to one thread.
 */
public final class ExpiryTimer {
  private long clusterTime = -1;
  private long seenAt;

  /**
   * Whether {@link io.discovery.catalog.ExpectedCommands.Expire} is due.
   *
   * @param now by a monotonic clock, ns
   */
  public boolean isDue(long now, Snapshot state) {
    if (state.clusterTime() != clusterTime) {
      clusterTime = state.clusterTime();
      seenAt = now;
    }
    return clusterTime + Duration.ofNanos(now - seenAt).toMillis() >= state.expected().nextExpiry();
  }
}
