package io.discovery.gossip.wire;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;

/** Calculates the encoded size of messages, without {@link Overhead}. */
public final class MessageSize {
  private MessageSize() {}

  /** Returns the size of a message in a packet with its type, bytes. */
  public static int of(Message message) {
    return MessagePackWriter.count(to -> MessageWriter.write(message, to));
  }

  /**
   * Returns the size of a message of the Serf layer with its type, bytes. The limits of events and
   * queries refer to it.
   */
  public static int of(SerfMessage message) {
    return MessagePackWriter.count(to -> SerfWriter.write(message, to));
  }
}
