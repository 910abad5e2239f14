package io.discovery.gossip.simulation;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What one run of a member has reported, as {@link PoolChecker} records it. */
final class MemberView {
  private record OldFailure(long suspectedAt, long sentAt) {}

  final int run;
  final Map<String, Member> members = new TreeMap<>();
  final Set<String> events = new HashSet<>();

  /** When each member was suspected or failed. */
  final Map<String, Long> suspicions = new HashMap<>();

  /** The highest incarnation of each member that this one has announced as alive. */
  final Map<String, Long> announced = new HashMap<>();

  private final Map<String, OldFailure> inFlight = new HashMap<>();

  MemberView(int run) {
    this.run = run;
  }

  /**
   * A failure that stems from an old suspicion is sent to this member. The sender may read the
   * refutation before the packet arrives, so its own view is no evidence by then. A member that has
   * the refutation must ignore the packet.
   */
  void oldFailureSent(Message.Dead claim, long suspectedAt, long now) {
    if (claim.incarnation() >= announced.getOrDefault(claim.node(), 0L)) {
      inFlight.put(claim.node(), new OldFailure(suspectedAt, now));
    }
  }

  /** Whether such a packet may arrive now. If so, this member takes over the old suspicion. */
  boolean acceptsOldFailure(String name, long now) {
    OldFailure failure = inFlight.get(name);
    if (failure == null || now - failure.sentAt() > Network.MAX_LATENCY_NANOS) {
      return false;
    }
    suspicions.merge(name, failure.suspectedAt(), Math::min);
    return true;
  }
}
