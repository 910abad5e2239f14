package io.discovery.gossip.wire;

import io.discovery.gossip.message.Limits;
import java.nio.ByteBuffer;

/**
 * Finds the end of a message on a stream while it arrives. An unencrypted message has no length
 * field, so its values are followed as they arrive.
 */
final class StreamMessageEnd {
  /** The part of the message that is expected next. */
  private enum Part {
    TYPE,
    HEAD,
    MEMBERS,
    REST
  }

  private final ValueScanner extent = new ValueScanner(1, Limits.STREAM_BYTES);
  private Part part = Part.TYPE;

  /** Bytes after the last value. */
  private long rest;

  /**
   * @param bytes all received bytes from the beginning of the message
   * @param end of the received bytes
   */
  boolean reached(byte[] bytes, int end) throws MalformedMessage {
    if (part == Part.TYPE) {
      if (end == 0) {
        return false;
      }
      if (bytes[0] == MessageType.ENCRYPTED) {
        extent.expectBytes(StreamMessageWriter.HEAD - 1);
      } else {
        extent.expect(1);
      }
      part = Part.HEAD;
    }
    if (part == Part.HEAD) {
      if (!extent.complete(bytes, end)) {
        return false;
      }
      readHead(bytes, end);
      part = Part.MEMBERS;
    }
    if (part == Part.MEMBERS) {
      if (!extent.complete(bytes, end)) {
        return false;
      }
      extent.expectBytes(rest);
      part = Part.REST;
    }
    return extent.complete(bytes, end);
  }

  /** Returns the end of the message after it was found. */
  int place() {
    return extent.end();
  }

  private void readHead(byte[] bytes, int end) throws MalformedMessage {
    switch (bytes[0]) {
      case MessageType.ENCRYPTED ->
          rest = ByteBuffer.wrap(bytes).getInt(1) & ValueLimits.UNSIGNED_32;
      case MessageType.USER ->
          rest = new Fields(bytes, 1, end).get("UserMsgLen").number(Limits.STREAM_BYTES);
      case MessageType.PUSH_PULL -> {
        Fields head = new Fields(bytes, 1, end);
        rest = head.get("UserStateLen").number(Limits.STREAM_BYTES);
        extent.expect(head.get("Nodes").number(ValueLimits.MEMBERS));
      }
      default -> {
        // The message consists of one value only.
      }
    }
  }
}
