package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Members that have to answer before they are added, because the table already contains many that
 * have never answered. Otherwise an attacker could fill the table with invented members, and there
 * would be no room for real ones. A live member answers within a round trip.
 */
final class PendingJoins {
  /**
   * Limit of members that are probed at a time; the oldest is dropped, because it had the most time
   * to answer.
   */
  private static final int MAX_PENDING = 1_024;

  /** The same member is probed again after this time if it is still reported alive, ns. */
  private static final long REPEAT_NANOS = 1_000_000_000L;

  private final SwimContext context;
  private final Consumer<Alive> answered;

  private final Map<String, Probed> probed =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Probed> eldest) {
          return size() > MAX_PENDING;
        }
      };

  private record Probed(Alive claim, long sequence, long until) {}

  /**
   * @param answered receives the members that answer
   */
  PendingJoins(SwimContext context, Consumer<Alive> answered) {
    this.context = context;
    this.answered = answered;
  }

  /**
   * Probes a member. The packet contains no broadcasts, so it is not longer than the one that
   * caused it and cannot be used for amplification.
   */
  void probe(Alive claim) {
    Probed before = probed.get(claim.node());
    if (before != null && context.now < before.until) {
      return;
    }
    long sequence = context.nextSequence();
    probed.remove(claim.node());
    probed.put(claim.node(), new Probed(claim, sequence, context.now + REPEAT_NANOS));
    context.outbox.send(claim.endpoint(), false, List.of(context.ping(sequence, claim.node())));
  }

  /** Returns whether the acknowledgement is from one of these members. */
  boolean acked(Message.Ack ack) {
    for (Probed each : probed.values()) {
      if (each.sequence == ack.sequence()) {
        probed.remove(each.claim.node());
        answered.accept(each.claim);
        return true;
      }
    }
    return false;
  }
}
