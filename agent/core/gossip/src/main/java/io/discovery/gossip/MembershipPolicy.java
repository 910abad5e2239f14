package io.discovery.gossip;

import io.discovery.gossip.message.Endpoint;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members are accepted and how long failed ones are kept. The core calls it during a
 * step, so it must return at once and depend on nothing but its arguments.
 */
public interface MembershipPolicy {
  /** Default time for which a failed member is kept in the list and tried again, ns. */
  long RECONNECT_NANOS = 72 * 3_600_000_000_000L;

  /** Accepts all members. */
  MembershipPolicy OPEN = new MembershipPolicy() {};

  /** Returns why a member is refused, as a text for operators, or null if it is accepted. */
  default @Nullable String refusal(String node, Endpoint endpoint, Map<String, String> tags) {
    return null;
  }

  /** Returns how long after its failure or leave a member is removed from the list, ns. */
  default long reconnectNanos(Member gone) {
    return RECONNECT_NANOS;
  }
}
