package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.swim.Dissemination.Kind;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Claims with the name and id of a live member, but another address. Either the member has moved,
 * or a copy of its disk has started. So the claim is held while the old address is probed, and
 * applies only if the member does not answer there. {@link OriginalMachine} is the side of the
 * copy.
 */
final class AddressChanges {
  /** Limit of held claims. A further one is ignored, and arrives again with a state exchange. */
  private static final int MAX_HELD = 1_024;

  /** Time in which the member has to answer, ns: less than the shortest suspicion. */
  private static final long ANSWER_NANOS = 2_000_000_000L;

  /** Interval between two probes, ns; one lost packet must not decide. */
  private static final long PROBE_NANOS = 250_000_000L;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final Consumer<Alive> moved;
  private final Alarms.Alarm alarm;
  private final Map<String, Held> held = new LinkedHashMap<>();

  private static final class Held {
    final Endpoint old;
    final long sequence;
    final long until;
    Alive claim;
    boolean answered;

    Held(Endpoint old, long sequence, long until, Alive claim) {
      this.old = old;
      this.sequence = sequence;
      this.until = until;
      this.claim = claim;
    }
  }

  /**
   * @param moved receives the claims whose member has not answered at its old address
   */
  AddressChanges(SwimContext context, Dissemination dissemination, Consumer<Alive> moved) {
    this.context = context;
    this.dissemination = dissemination;
    this.moved = moved;
    alarm = context.timers.alarm(this::proceed);
  }

  /**
   * Returns the target of a probe that a member answers only if it publishes that address. The name
   * alone would not do: a member that has moved may still receive packets for its old address.
   */
  static String target(String node, Endpoint at) {
    return node + "@" + HexFormat.of().formatHex(at.address().getAddress()) + ":" + at.port();
  }

  /**
   * Holds a claim that is newer than what is known.
   *
   * @param spread whether it is broadcast. That happens now, so that all members wait at once
   */
  void hold(Alive known, Alive claim, boolean spread) {
    Held before = held.get(claim.node());
    if (before != null) {
      if (context.rules.isNewer(before.claim.incarnation(), claim.incarnation())) {
        before.claim = claim;
      }
      return;
    }
    if (held.size() >= MAX_HELD) {
      return;
    }
    Held added =
        new Held(known.endpoint(), context.nextSequence(), context.now + ANSWER_NANOS, claim);
    held.put(claim.node(), added);
    if (spread) {
      // Without a name, so that it does not replace a refutation of the member in the queue.
      dissemination.broadcast(Kind.CLAIM, null, claim);
    }
    probe(added);
    alarm.setAtLatest(context.now + PROBE_NANOS);
  }

  /** The probe contains the claim, so that a member that runs refutes it. */
  private void probe(Held each) {
    Message.Ping ping = context.ping(each.sequence, target(each.claim.node(), each.old));
    dissemination.send(each.old, false, ping, each.claim);
  }

  private void proceed() {
    for (Held each : List.copyOf(held.values())) {
      if (context.now >= each.until) {
        held.remove(each.claim.node());
        if (!each.answered) {
          moved.accept(each.claim);
        }
      } else if (!each.answered) {
        probe(each);
      }
    }
    if (!held.isEmpty()) {
      alarm.set(context.now + PROBE_NANOS);
    }
  }

  /** Returns whether the acknowledgement is from one of the old addresses. */
  boolean acked(Message.Ack ack) {
    for (Held each : held.values()) {
      if (each.sequence == ack.sequence()) {
        each.answered = true;
        return true;
      }
    }
    return false;
  }

  /** Returns the held claim of a member that is now dead, or null; it need not wait any longer. */
  @Nullable Alive release(String node) {
    Held ended = held.remove(node);
    return ended == null || ended.answered ? null : ended.claim;
  }
}
