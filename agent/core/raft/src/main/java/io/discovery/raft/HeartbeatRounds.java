package io.discovery.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A leader's rounds of heartbeats. If a majority has answered a round, no other server led when it
 * was sent, nor for a while after: each follower that answers gives no vote for one election
 * timeout (dissertation §6.4.1).
 */
final class HeartbeatRounds {
  /** Rounds whose send time is kept; more are in progress only if no follower answers. */
  private static final int MAX_REMEMBERED = 64;

  private record Sent(long round, long at) {}

  private final ServerState server;
  private final Deque<Sent> sent = new ArrayDeque<>();
  private long newest;
  private long leaseUntil;

  HeartbeatRounds(ServerState server) {
    this.server = server;
  }

  /** Number of the newest round. */
  long newest() {
    return newest;
  }

  /** Starts a round, which is sent now. */
  void begin() {
    newest++;
    if (sent.size() == MAX_REMEMBERED) {
      sent.removeFirst();
    }
    sent.add(new Sent(newest, server.now));
  }

  /** Extends the lease: a majority has answered this round. */
  void answered(long round) {
    Sent first = sent.peek();
    while (first != null && first.round() <= round) {
      sent.remove();
      long from = server.rules.leaseFrom(first.at(), server.now);
      leaseUntil = Math.max(leaseUntil, from + server.settings.timing().leaseNanos());
      first = sent.peek();
    }
  }

  /** End of the lease: before it no other server can have been elected. */
  long leaseUntil() {
    return leaseUntil;
  }

  /**
   * Ends the lease, because other servers may vote from now on: the answers so far do not bind
   * them.
   */
  void endLease() {
    sent.clear();
    leaseUntil = 0;
  }
}
