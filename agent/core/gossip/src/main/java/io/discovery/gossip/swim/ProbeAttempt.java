package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.message.StreamMessage.Condition;

/**
 * One attempt to reach a member (SWIM §3.1): first with a packet; then through other members,
 * because only the path between the two may be broken, and over a stream, because some networks
 * drop only UDP packets. A helper that does not reach the member either sends a negative answer
 * (Lifeguard §4.1). If the helpers send nothing, this member itself may be cut off.
 */
final class ProbeAttempt implements PendingStreams.Reply {
  /** First version of memberlist's protocol with probes over streams. */
  private static final int STREAM_PINGS = 3;

  /** First version with negative answers. */
  private static final int NACKS = 4;

  final int member;
  final Message.Alive target;
  final long incarnation;
  final long sequence;
  final long startedAt;
  private final SwimContext context;

  private boolean indirect;
  private int nacksWanted;
  private int nacks;
  private boolean streamOpen;
  private boolean streamAnswered;

  ProbeAttempt(SwimContext context, int member) {
    this.context = context;
    this.member = member;
    this.target = context.members.facts(member);
    this.incarnation = context.members.incarnation(member);
    this.sequence = context.nextSequence();
    this.startedAt = context.now;
  }

  /**
   * Sends the probe. A suspected member receives the suspicion first (Lifeguard §4.3, buddy
   * system), so that its refutation can come with the answer.
   */
  void probe(Dissemination dissemination) {
    Message.Ping ping = context.ping(sequence, target.node());
    boolean checksum = context.knowsChecksums(member);
    if (context.members.condition(member) == Condition.ALIVE) {
      dissemination.send(target.endpoint(), checksum, ping);
    } else {
      dissemination.send(target.endpoint(), checksum, accusation(), ping);
    }
  }

  /** Asks other members to probe it, and probes it over a stream. */
  void probeIndirectly(Dissemination dissemination, PendingStreams calls, long until) {
    indirect = true;
    for (int helper : context.helpers(member)) {
      Message.Alive other = context.members.facts(helper);
      boolean nack = other.versions().protocolMax() >= NACKS;
      nacksWanted += nack ? 1 : 0;
      dissemination.send(
          other.endpoint(),
          context.knowsChecksums(helper),
          new Message.IndirectPing(
              sequence,
              target.endpoint(),
              target.node(),
              nack,
              context.self().endpoint(),
              context.name()));
    }
    if (target.versions().protocolMax() >= STREAM_PINGS) {
      StreamMessage ping = new StreamMessage.StreamPing(context.ping(sequence, target.node()));
      streamOpen = calls.open(target.endpoint(), ping, until, this);
    }
  }

  /** Returns the suspicion to publish if no member has reached it. */
  Message.Suspect accusation() {
    return new Message.Suspect(incarnation, target.node(), context.name());
  }

  void nack() {
    nacks++;
  }

  boolean isIndirect() {
    return indirect;
  }

  int nacks() {
    return nacks;
  }

  /** Returns the number of helpers that support negative answers and have sent none. */
  int silentHelpers() {
    return Math.max(0, nacksWanted - nacks);
  }

  /** Whether any helper supports negative answers. */
  boolean hasHelpers() {
    return nacksWanted > 0;
  }

  boolean isStreamAnswered() {
    return streamAnswered;
  }

  boolean isStreamOpen() {
    return streamOpen;
  }

  @Override
  public void answered(StreamMessage message) {
    streamOpen = false;
    streamAnswered =
        message instanceof StreamMessage.Pong pong && pong.ack().sequence() == sequence;
  }

  @Override
  public void unanswered(String why) {
    streamOpen = false;
  }
}
