package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replies to outdated claims that a member is alive. The newer claim of its death is sent to the
 * address in the outdated one. If the member is alive, it refutes that, and all members receive the
 * refutation; if it is dead, no member has considered it alive for a moment. This extends
 * Lifeguard's buddy system (§4.3). Serf itself accepts such outdated claims again half a minute
 * after the death.
 */
final class StaleUpdateReplies {
  /** Limit of removed members that are remembered. */
  private static final int MAX_REMOVED = 1_024;

  /**
   * How long a removed member is remembered, ns: another member that has not removed it yet may
   * still report it.
   */
  private static final long REMOVED_NANOS = 300_000_000_000L;

  /** Interval between two replies about the same member, ns. */
  private static final long REPEAT_NANOS = 1_000_000_000L;

  private final SwimContext context;
  private final Dissemination dissemination;

  private final Map<String, Removed> removed =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Removed> eldest) {
          return size() > MAX_REMOVED || eldest.getValue().until <= context.now;
        }
      };

  /** The latest reply: name and time. */
  private @Nullable String repliedTo;

  private long repliedAt;

  StaleUpdateReplies(SwimContext context, Dissemination dissemination) {
    this.context = context;
    this.dissemination = dissemination;
  }

  private record Removed(long incarnation, long until) {}

  void forget(String node, long incarnation) {
    removed.put(node, new Removed(incarnation, context.now + REMOVED_NANOS));
  }

  /** Returns whether a claim is older than the removal of its member, and replies to it then. */
  boolean isOutdated(Alive claim) {
    Removed one = removed.get(claim.node());
    if (one == null
        || one.until <= context.now
        || context.rules.isNewer(one.incarnation, claim.incarnation())) {
      return false;
    }
    reply(claim, one.incarnation);
    return true;
  }

  /** Replies to an outdated claim about a dead member. */
  void replyTo(int member, Alive claim) {
    reply(claim, context.members.incarnation(member));
  }

  private void reply(Alive claim, long incarnation) {
    if (claim.node().equals(repliedTo) && context.now < repliedAt + REPEAT_NANOS) {
      return;
    }
    repliedTo = claim.node();
    repliedAt = context.now;
    dissemination.send(
        claim.endpoint(), false, new Message.Dead(incarnation, claim.node(), context.name()));
  }
}
