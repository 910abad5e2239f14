package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.util.List;

/** Receives the messages that a step sends. They are sent after the step. */
public interface Outbox {
  /** Sends one packet, which may be lost. */
  void send(Endpoint to, boolean checksum, List<Message> messages);

  /**
   * Sends a message on a new stream.
   *
   * @param id for {@link Swim#answered} or {@link Swim#unanswered}, one of which follows
   * @param until deadline by the clock of the steps, ns
   */
  void call(long id, Endpoint to, StreamMessage message, long until);

  /** Answers on a stream that another member has opened. */
  void answer(long stream, StreamMessage message);
}
