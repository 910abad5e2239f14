package io.discovery.gossip.wire;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import java.util.List;

/** Encodes messages for streams. Each begins with its type. */
final class StreamMessageWriter {
  /** The conditions in the order of their numbers on the wire. */
  static final List<StreamMessage.Condition> CONDITIONS =
      List.of(
          StreamMessage.Condition.ALIVE,
          StreamMessage.Condition.SUSPECT,
          StreamMessage.Condition.DEAD,
          StreamMessage.Condition.LEFT);

  private static final byte[] NOTHING = {};

  private StreamMessageWriter() {}

  static byte[] write(StreamMessage message) {
    return switch (message) {
      case StreamMessage.StreamPing ping ->
          MessagePackWriter.write(to -> MessageWriter.write(ping.ping(), to));
      case StreamMessage.Pong pong ->
          MessagePackWriter.write(to -> MessageWriter.write(pong.ack(), to));
      case StreamMessage.PushPull state -> {
        SerfState serf = state.serf();
        byte[] rest =
            serf == null ? NOTHING : MessagePackWriter.write(to -> SerfWriter.write(serf, to));
        yield MessagePackWriter.write(to -> pushPull(state, rest, to));
      }
      case StreamMessage.OneWay oneWay ->
          MessagePackWriter.write(
              to -> {
                to.octet(MessageType.USER).map(1);
                to.text("UserMsgLen").number(MessageSize.of(oneWay.content()));
                SerfWriter.write(oneWay.content(), to);
              });
      case StreamMessage.Refused refused ->
          MessagePackWriter.write(
              to -> to.octet(MessageType.ERROR).map(1).text("Error").text(refused.why()));
    };
  }

  private static void pushPull(StreamMessage.PushPull state, byte[] serf, MessagePackWriter to) {
    to.octet(MessageType.PUSH_PULL).map(3);
    to.text("Join").flag(state.join());
    to.text("Nodes").number(state.members().size());
    to.text("UserStateLen").number(serf.length);
    for (StreamMessage.Known known : state.members()) {
      Message.Alive claim = known.claim();
      to.map(7);
      to.text("Addr").raw(claim.endpoint().address().getAddress());
      to.text("Incarnation").number(claim.incarnation());
      to.text("Meta").payload(claim.meta());
      to.text("Name").text(claim.node());
      to.text("Port").number(claim.endpoint().port());
      to.text("State").number(CONDITIONS.indexOf(known.condition()));
      to.text("Vsn").raw(MessageWriter.versions(claim.versions()));
    }
    to.octets(serf);
  }
}
