package io.discovery.gossip.wire;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import org.jspecify.annotations.Nullable;

/** Encodes memberlist's messages. Each begins with its type. */
final class MessageWriter {
  private MessageWriter() {}

  static void write(Message message, MessagePackWriter to) {
    switch (message) {
      case Message.Ping ping -> {
        to.octet(MessageType.PING).map(2 + sourceFields(ping.source(), ping.sourceNode()));
        to.text("Node").text(ping.node());
        to.text("SeqNo").number(ping.sequence());
        source(ping.source(), ping.sourceNode(), to);
      }
      case Message.IndirectPing ping -> {
        to.octet(MessageType.INDIRECT_PING).map(5 + sourceFields(ping.source(), ping.sourceNode()));
        to.text("Nack").flag(ping.nack());
        to.text("Node").text(ping.node());
        to.text("Port").number(ping.target().port());
        to.text("SeqNo").number(ping.sequence());
        source(ping.source(), ping.sourceNode(), to);
        to.text("Target").raw(ping.target().address().getAddress());
      }
      case Message.Ack ack -> {
        to.octet(MessageType.ACK).map(2);
        to.text("Payload").payload(ack.payload());
        to.text("SeqNo").number(ack.sequence());
      }
      case Message.Nack nack ->
          to.octet(MessageType.NACK).map(1).text("SeqNo").number(nack.sequence());
      case Message.Alive alive -> {
        to.octet(MessageType.ALIVE).map(6);
        to.text("Addr").raw(alive.endpoint().address().getAddress());
        to.text("Incarnation").number(alive.incarnation());
        to.text("Meta").payload(alive.meta());
        to.text("Node").text(alive.node());
        to.text("Port").number(alive.endpoint().port());
        to.text("Vsn").raw(versions(alive.versions()));
      }
      case Message.Suspect suspect -> {
        to.octet(MessageType.SUSPECT);
        accusation(suspect, suspect.from(), to);
      }
      case Message.Dead dead -> {
        to.octet(MessageType.DEAD);
        accusation(dead, dead.from(), to);
      }
      case Message.User user -> {
        to.octet(MessageType.USER);
        SerfWriter.write(user.content(), to);
      }
    }
  }

  static byte[] versions(ProtocolVersions versions) {
    return new byte[] {
      (byte) versions.protocolMin(),
      (byte) versions.protocolMax(),
      (byte) versions.protocol(),
      (byte) versions.delegateMin(),
      (byte) versions.delegateMax(),
      (byte) versions.delegate()
    };
  }

  private static void accusation(Message.Claim claim, String from, MessagePackWriter to) {
    to.map(3);
    to.text("From").text(from);
    to.text("Incarnation").number(claim.incarnation());
    to.text("Node").text(claim.node());
  }

  private static int sourceFields(@Nullable Endpoint source, String node) {
    return (source == null ? 0 : 2) + (node.isEmpty() ? 0 : 1);
  }

  private static void source(@Nullable Endpoint source, String node, MessagePackWriter to) {
    if (source != null) {
      to.text("SourceAddr").raw(source.address().getAddress());
    }
    if (!node.isEmpty()) {
      to.text("SourceNode").text(node);
    }
    if (source != null) {
      to.text("SourcePort").number(source.port());
    }
  }
}
