package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Probes the other members, one at a time and each once in a round. The order of each round is
 * random (SWIM §4.3), which limits the time until a dead member is probed.
 */
final class Prober {
  private final SwimContext context;
  private final Dissemination dissemination;
  private final PendingStreams calls;
  private final MemberUpdates updates;

  /** Indexes of the members in the order of this round. */
  private int[] order = new int[0];

  private int next;
  private @Nullable ProbeAttempt running;

  /** The next timeout of the running probe, or the start of the next one. */
  private final Alarms.Alarm alarm;

  Prober(
      SwimContext context,
      Dissemination dissemination,
      PendingStreams calls,
      MemberUpdates updates) {
    this.context = context;
    this.dissemination = dissemination;
    this.calls = calls;
    this.updates = updates;
    this.alarm = context.timers.alarm(this::proceed);
  }

  /** Starts after a random delay, so that members that started together do not probe together. */
  void start() {
    alarm.set(context.now + context.random.nextLong(context.timing.probeIntervalNanos()));
  }

  /** Stops probing. After this member has left, the others soon stop answering it. */
  void stop() {
    running = null;
    alarm.off();
  }

  private void proceed() {
    ProbeAttempt attempt = running;
    if (attempt == null) {
      probeNext();
    } else if (!attempt.isIndirect()) {
      long until = attempt.startedAt + context.awareness.scale(context.timing.probeIntervalNanos());
      alarm.set(until);
      attempt.probeIndirectly(dissemination, calls, until);
    } else {
      running = null;
      alarm.set(context.now);
      conclude(attempt);
    }
  }

  /** Returns whether the acknowledgement belongs to the running probe. */
  boolean acked(Message.Ack ack) {
    ProbeAttempt attempt = running;
    if (attempt == null || attempt.sequence != ack.sequence()) {
      return false;
    }
    running = null;
    context.awareness.change(-1);
    alarm.set(Math.max(context.now, attempt.startedAt + context.timing.probeIntervalNanos()));
    boolean known = context.members.find(attempt.target.node()) == attempt.member;
    if (known && !attempt.isIndirect()) {
      context.members.setAnswered(attempt.member);
      context.delegate.answered(attempt.member, context.now - attempt.startedAt, ack.payload());
    }
    return true;
  }

  void nacked(long sequence) {
    if (running != null && running.sequence == sequence) {
      running.nack();
    }
  }

  private void probeNext() {
    int member = nextMember();
    if (member < 0) {
      alarm.set(context.now + context.timing.probeIntervalNanos());
      return;
    }
    ProbeAttempt attempt = new ProbeAttempt(context, member);
    running = attempt;
    alarm.set(context.now + context.timing.probeTimeoutNanos());
    attempt.probe(dissemination);
  }

  private int nextMember() {
    for (int rounds = 0; rounds < 2; rounds++) {
      while (next < order.length) {
        int member = order[next++];
        if (context.members.isTaken(member) && context.members.isLive(member)) {
          return member;
        }
      }
      shuffle();
    }
    return -1;
  }

  /**
   * Draws the order of the next round. A member that joins during a round is probed in the next
   * one.
   */
  private void shuffle() {
    MemberTable members = context.members;
    int count = 0;
    order = members.places() == order.length ? order : new int[members.places()];
    for (int member = 0; member < members.places(); member++) {
      if (member != MemberTable.SELF && members.isTaken(member) && members.isLive(member)) {
        int other = context.random.nextInt(count + 1);
        order[count++] = order[other];
        order[other] = member;
      }
    }
    // Otherwise invented members could take nearly all probes.
    count = members.limitUnverified(order, count);
    order = count == order.length ? order : Arrays.copyOf(order, count);
    next = 0;
  }

  private void conclude(ProbeAttempt attempt) {
    if (attempt.isStreamAnswered()) {
      if (context.members.find(attempt.target.node()) == attempt.member) {
        context.members.setAnswered(attempt.member);
      }
      context.awareness.change(-1);
      noticeLostPackets(attempt.target);
      return;
    }
    context.awareness.change(attempt.hasHelpers() ? attempt.silentHelpers() : 1);
    updates.suspect(attempt.accusation());
  }

  private void noticeLostPackets(Message.Alive target) {
    context.delegate.notice(
        true,
        "node="
            + target.node()
            + " address="
            + target.endpoint()
            + " answers over TCP, but not over UDP: allow UDP between all members");
  }
}
