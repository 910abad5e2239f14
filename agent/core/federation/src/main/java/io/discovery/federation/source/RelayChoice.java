package io.discovery.federation.source;

import java.time.Duration;
import java.util.List;

/**
 * Decides whether a server lags, and which other one it uses while only it has no leader. Any
 * thread.
 */
public final class RelayChoice {
  private static final long SECOND = 1_000_000_000;
  private static final long NEVER = Long.MAX_VALUE;

  /** A server that is so far behind lags. A busy one is behind by milliseconds. */
  private static final long LAG = 2 * SECOND;

  /** Time before the first search for a relay, which outlasts an election, and between two. */
  private static final long RELAY_PAUSE = 2 * SECOND;

  private volatile String relay = "";
  private long relaySince;
  private long relaySearchAt = NEVER;
  private boolean relayMissed;

  RelayChoice() {}

  /**
   * Returns whether other servers have a state that this one should have had by now.
   *
   * @param lag how long a committed entry has waited to be applied
   * @param stores false with a full disk, when it does not even learn what the others commit
   */
  public boolean isLagging(boolean hasLeader, long lag, boolean stores) {
    return lag > LAG || !stores || !relay(hasLeader).isEmpty();
  }

  /** Returns the relay's address; empty if this server has a leader, or the others have none. */
  public String relay(boolean hasLeader) {
    return hasLeader ? "" : relay;
  }

  /** Returns for how long this server has been the only one without a leader. */
  public synchronized Duration relayDuration(long now, boolean hasLeader) {
    return Duration.ofNanos(relay(hasLeader).isEmpty() ? 0 : now - relaySince);
  }

  /** Returns whether to ask the other servers now. {@link #relayFound} takes the result. */
  public synchronized boolean searchesRelay(long now, boolean hasLeader) {
    if (hasLeader) {
      relay = "";
      relaySearchAt = NEVER;
    } else if (relaySearchAt == NEVER) {
      relaySearchAt = now + RELAY_PAUSE;
    }
    return now >= relaySearchAt;
  }

  /**
   * Takes the result of a search for a relay.
   *
   * @param current the addresses of the servers that have a leader and do not lag
   */
  public synchronized void relayFound(long now, List<String> current) {
    relaySearchAt = now + RELAY_PAUSE;
    if (relay.isEmpty()) {
      relaySince = now;
    }
    if (!current.isEmpty()) {
      relay = current.contains(relay) ? relay : current.getFirst();
    } else if (relayMissed) {
      // One late answer must not end the relay, nor the risk that reports it.
      relay = "";
    }
    relayMissed = current.isEmpty();
  }
}
