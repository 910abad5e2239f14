package io.discovery.gossip.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages on a stream. A stream carries one request and one answer, then it is closed. */
public sealed interface StreamMessage {
  /** A probe over a stream, for members that UDP packets do not reach; {@link Pong} answers it. */
  record StreamPing(Message.Ping ping) implements StreamMessage {}

  /** The answer to a {@link StreamPing}. */
  record Pong(Message.Ack ack) implements StreamMessage {}

  /**
   * The complete state of a member. The receiver answers with its own.
   *
   * @param join whether the sender is joining the pool
   * @param serf state of the Serf layer; null if there is none
   */
  record PushPull(boolean join, List<Known> members, @Nullable SerfState serf)
      implements StreamMessage {
    public PushPull {
      members = List.copyOf(members);
    }
  }

  /** A message without an answer that is too large for a packet or must not be lost. */
  record OneWay(SerfMessage content) implements StreamMessage {}

  /** A refusal instead of an answer. */
  record Refused(String why) implements StreamMessage {}

  /**
   * The record that one member has of another.
   *
   * @param claim the latest that the other member has published, with its newest known incarnation
   */
  record Known(Message.Alive claim, Condition condition) {}

  /** Condition of a member; the ordinals are the numbers on the wire. */
  enum Condition {
    ALIVE,
    SUSPECT,
    DEAD,
    LEFT
  }
}
