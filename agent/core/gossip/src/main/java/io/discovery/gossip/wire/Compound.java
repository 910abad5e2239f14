package io.discovery.gossip.wire;

import io.discovery.gossip.message.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Several messages in one: their number, the length of each, then the messages. */
final class Compound {
  private Compound() {}

  /** Joins messages. A single message is not wrapped. */
  static byte[] join(List<Message> messages) {
    if (messages.size() == 1) {
      return MessagePackWriter.write(to -> MessageWriter.write(messages.getFirst(), to));
    }
    if (messages.isEmpty() || messages.size() > Overhead.MAX_PARTS) {
      throw new IllegalArgumentException(
          "a packet cannot contain " + messages.size() + " messages");
    }
    return MessagePackWriter.write(to -> {
      to.octet(MessageType.COMPOUND).octet(messages.size());
      for (Message message : messages) {
        int size = MessageSize.of(message);
        to.octet(size >>> 8).octet(size);
      }
      messages.forEach(message -> MessageWriter.write(message, to));
    });
  }

  /** Returns all messages that can be read, at least one. */
  static List<Message> split(byte[] bytes) throws MalformedMessage {
    if (bytes.length < Overhead.COMPOUND || bytes[0] != MessageType.COMPOUND) {
      return List.of(MessageReader.read(bytes, 0, bytes.length));
    }
    int parts = bytes[1] & 0xff;
    int next = Overhead.COMPOUND + Overhead.COMPOUND_PART * parts;
    List<Message> messages = new ArrayList<>();
    MalformedMessage failure = new MalformedMessage("the packet contains no message");
    for (int i = 0; i < parts; i++) {
      int size = next > bytes.length ? next : size(bytes, i);
      if (size > bytes.length - next) {
        failure = new MalformedMessage("the packet is truncated");
        break;
      }
      try {
        messages.add(MessageReader.read(bytes, next, next + size));
      } catch (MalformedMessage e) {
        failure = e;
      }
      next += size;
    }
    if (messages.isEmpty()) {
      throw failure;
    }
    return messages;
  }

  private static int size(byte[] bytes, int part) {
    int at = Overhead.COMPOUND + Overhead.COMPOUND_PART * part;
    return ByteBuffer.wrap(bytes).getShort(at) & 0xffff;
  }
}
