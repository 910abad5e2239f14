package io.discovery.gossip.wire;

import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import java.util.ArrayList;
import java.util.List;

/** Decodes complete messages of a stream after decryption and decompression. */
final class StreamMessageParser {
  /** Limit of the reason in a refusal, bytes: it is shown to operators. */
  private static final int REASON_BYTES = 4 << 10;

  private StreamMessageParser() {}

  static StreamMessage parse(byte[] bytes, int end) throws MalformedMessage {
    if (end == 0) {
      throw new MalformedMessage("the message is empty");
    }
    int type = bytes[0] & 0xff;
    Fields head = new Fields(bytes, 1, end);
    return switch (type) {
      case MessageType.PING -> new StreamMessage.StreamPing(MessageReader.ping(head));
      case MessageType.ACK -> new StreamMessage.Pong(MessageReader.ack(head));
      case MessageType.ERROR ->
          new StreamMessage.Refused(head.get("Error").displayText(REASON_BYTES));
      case MessageType.USER -> {
        int length = (int) head.get("UserMsgLen").number(end - head.end());
        yield new StreamMessage.OneWay(SerfReader.message(bytes, head.end(), head.end() + length));
      }
      case MessageType.PUSH_PULL -> pushPull(head, bytes, end);
      default -> throw unknown(type);
    };
  }

  static MalformedMessage unknown(int type) {
    return new MalformedMessage("messages of type " + type + " are not allowed on a stream");
  }

  private static StreamMessage pushPull(Fields head, byte[] bytes, int end)
      throws MalformedMessage {
    int at = head.end();
    List<StreamMessage.Known> members = new ArrayList<>();
    for (long left = head.get("Nodes").number(ValueLimits.MEMBERS); left > 0; left--) {
      Fields member = new Fields(bytes, at, end);
      at = member.end();
      try {
        members.add(known(member));
      } catch (MalformedMessage e) {
        // Members forward claims of any other member. An invalid one must not make the exchange
        // fail.
      }
    }
    int length = (int) head.get("UserStateLen").number(end - at);
    SerfState serf = length == 0 ? null : SerfReader.state(bytes, at, at + length);
    return new StreamMessage.PushPull(head.get("Join").flag(), members, serf);
  }

  private static StreamMessage.Known known(Fields fields) throws MalformedMessage {
    return new StreamMessage.Known(
        new Message.Alive(
            MessageReader.incarnation(fields),
            MessageReader.member(fields, "Name"),
            MessageReader.endpoint(fields, "Addr", "Port"),
            fields.get("Meta").raw(Limits.TAGS_BYTES),
            MessageReader.versions(fields)),
        StreamMessageWriter.CONDITIONS.get(
            (int) fields.get("State").number(StreamMessageWriter.CONDITIONS.size() - 1)));
  }
}
