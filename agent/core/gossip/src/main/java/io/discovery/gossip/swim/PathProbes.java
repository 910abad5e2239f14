package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Tests for an operator whether packets and streams reach a member. Unlike in the regular probes,
 * no other member helps, both transports are tried, and the result changes no status.
 */
final class PathProbes {
  /** Time for the answers, ns. */
  private static final long ANSWER_NANOS = 2_000_000_000L;

  /** Interval in which the packet is repeated, ns, so that a single loss is no result. */
  private static final long REPEAT_NANOS = 500_000_000L;

  /** Limit of concurrent probes; a client can request them. */
  private static final int MAX_PROBES = 32;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final PendingStreams calls;
  private final List<Probe> running = new ArrayList<>();
  private final Alarms.Alarm alarm;

  PathProbes(SwimContext context, Dissemination dissemination, PendingStreams calls) {
    this.context = context;
    this.dissemination = dissemination;
    this.calls = calls;
    this.alarm = context.timers.alarm(this::proceed);
  }

  private final class Probe implements PendingStreams.Reply {
    final Message.Alive target;
    final Message.Ping ping;
    final Swim.Paths result;
    final long until = context.now + ANSWER_NANOS;
    boolean packet;
    boolean stream;

    Probe(Message.Alive target, Swim.Paths result) {
      this.target = target;
      this.result = result;
      ping = context.ping(context.nextSequence(), target.node());
    }

    @Override
    public void answered(StreamMessage message) {
      stream = message instanceof StreamMessage.Pong;
      endIfAnswered();
    }

    @Override
    public void unanswered(String why) {}

    void endIfAnswered() {
      if (packet && stream) {
        end();
      }
    }

    void end() {
      if (running.remove(this)) {
        result.probed(packet, stream);
      }
    }
  }

  /** Returns false if too many probes or streams are open. */
  boolean begin(int member, Swim.Paths result) {
    Probe probe = new Probe(context.members.facts(member), result);
    StreamMessage ping = new StreamMessage.StreamPing(probe.ping);
    if (running.size() >= MAX_PROBES
        || !calls.open(probe.target.endpoint(), ping, probe.until, probe)) {
      return false;
    }
    running.add(probe);
    send(probe);
    return true;
  }

  /** Returns whether the acknowledgement belongs to one of these probes. */
  boolean acked(Message.Ack ack) {
    for (Probe probe : running) {
      if (probe.ping.sequence() == ack.sequence()) {
        probe.packet = true;
        probe.endIfAnswered();
        return true;
      }
    }
    return false;
  }

  private void proceed() {
    for (Probe probe : List.copyOf(running)) {
      if (context.now >= probe.until) {
        probe.end();
      } else {
        send(probe);
      }
    }
  }

  private void send(Probe probe) {
    if (!probe.packet) {
      dissemination.send(probe.target.endpoint(), false, probe.ping);
    }
    alarm.setAtLatest(Math.min(probe.until, context.now + REPEAT_NANOS));
  }
}
