package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/** Probes members on behalf of others that do not reach them (SWIM §3.1, ping-req). */
final class IndirectProbes {
  /**
   * Limit of concurrent requests. A further one is ignored; its sender has asked other members,
   * too.
   */
  private static final int MAX_REQUESTS = 1_024;

  /**
   * Part of the probe timeout after which a negative answer is sent, in percent. The requesting
   * member must receive it before it decides.
   */
  private static final int TIMEOUT_PERCENT = 80;

  /**
   * The acknowledgement carries no coordinate, because its round trip time does not belong to the
   * requesting member.
   */
  private static final byte[] NO_COORDINATE = {};

  private final SwimContext context;
  private final Dissemination dissemination;

  /** Ordered by deadline. */
  private final Deque<Request> running = new ArrayDeque<>();

  private final Alarms.Alarm alarm;

  IndirectProbes(SwimContext context, Dissemination dissemination) {
    this.context = context;
    this.dissemination = dissemination;
    this.alarm = context.timers.alarm(this::expire);
  }

  /**
   * A probe on behalf of another member.
   *
   * @param sequence of this member's probe
   * @param requested sequence of the other member's probe
   * @param nack whether the other member supports negative answers
   */
  private record Request(
      long sequence, long requested, Endpoint requester, boolean nack, long until) {}

  void run(Message.IndirectPing request, Endpoint from) {
    if (running.size() >= MAX_REQUESTS) {
      return;
    }
    Endpoint source = request.source();
    long sequence = context.nextSequence();
    long until = context.now + context.timing.probeTimeoutNanos() * TIMEOUT_PERCENT / 100;
    running.add(
        new Request(
            sequence, request.sequence(), source == null ? from : source, request.nack(), until));
    alarm.setAtLatest(until);
    dissemination.send(request.target(), false, context.ping(sequence, request.node()));
  }

  /** Returns whether the acknowledgement belongs to one of these probes. */
  boolean acked(Message.Ack ack) {
    for (Iterator<Request> each = running.iterator(); each.hasNext(); ) {
      Request pending = each.next();
      if (pending.sequence == ack.sequence()) {
        each.remove();
        dissemination.send(
            pending.requester, false, new Message.Ack(pending.requested, NO_COORDINATE));
        return true;
      }
    }
    return false;
  }

  private void expire() {
    Request pending = running.peek();
    while (pending != null && pending.until <= context.now) {
      running.remove();
      if (pending.nack) {
        dissemination.send(pending.requester, false, new Message.Nack(pending.requested));
      }
      pending = running.peek();
    }
    if (pending != null) {
      alarm.set(pending.until);
    }
  }
}
