package io.discovery.gossip.wire;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Decodes memberlist's messages. Each begins with its type. */
final class MessageReader {
  private MessageReader() {}

  /**
   * @param end bytes from here on are ignored
   */
  static Message read(byte[] bytes, int at, int end) throws MalformedMessage {
    if (at >= end) {
      throw new MalformedMessage("the message is empty");
    }
    int type = bytes[at] & 0xff;
    if (type == MessageType.USER) {
      return new Message.User(SerfReader.message(bytes, at + 1, end));
    }
    Fields fields = new Fields(bytes, at + 1, end);
    return switch (type) {
      case MessageType.PING -> ping(fields);
      case MessageType.INDIRECT_PING ->
          new Message.IndirectPing(
              sequence(fields),
              endpoint(fields, "Target", "Port"),
              name(fields, "Node"),
              fields.get("Nack").flag(),
              source(fields),
              name(fields, "SourceNode"));
      case MessageType.ACK -> ack(fields);
      case MessageType.NACK -> new Message.Nack(sequence(fields));
      case MessageType.SUSPECT ->
          new Message.Suspect(incarnation(fields), member(fields, "Node"), name(fields, "From"));
      case MessageType.DEAD ->
          new Message.Dead(incarnation(fields), member(fields, "Node"), name(fields, "From"));
      case MessageType.ALIVE ->
          new Message.Alive(
              incarnation(fields),
              member(fields, "Node"),
              endpoint(fields, "Addr", "Port"),
              fields.get("Meta").raw(Limits.TAGS_BYTES),
              versions(fields));
      default ->
          throw new MalformedMessage("messages of type " + type + " are not allowed in a packet");
    };
  }

  static Message.Ping ping(Fields fields) throws MalformedMessage {
    return new Message.Ping(
        sequence(fields), name(fields, "Node"), source(fields), name(fields, "SourceNode"));
  }

  static Message.Ack ack(Fields fields) throws MalformedMessage {
    return new Message.Ack(sequence(fields), fields.get("Payload").raw(ValueLimits.TEXT_BYTES));
  }

  static long incarnation(Fields fields) throws MalformedMessage {
    return fields.get("Incarnation").number(ValueLimits.UNSIGNED_32);
  }

  /** Reads an optional address. */
  static String name(Fields fields, String field) throws MalformedMessage {
    return fields.get(field).text(ValueLimits.NAME_BYTES);
  }

  /** Reads a required name. */
  static String member(Fields fields, String field) throws MalformedMessage {
    String name = name(fields, field);
    if (name.isEmpty()) {
      throw new MalformedMessage("the member in the message has no name");
    }
    return name;
  }

  static Endpoint endpoint(Fields fields, String address, String port) throws MalformedMessage {
    Endpoint endpoint = endpointOrNull(fields, address, port);
    if (endpoint == null) {
      throw new MalformedMessage("the member in the message has no address");
    }
    return endpoint;
  }

  /** Members before version 1 send no versions, and members without Serf none of the delegate. */
  static ProtocolVersions versions(Fields fields) throws MalformedMessage {
    byte[] versions = fields.get("Vsn").raw(ValueLimits.NAME_BYTES);
    if (versions.length == 0) {
      return new ProtocolVersions(0, 0, 0, 0, 0, 0);
    }
    if (versions.length < 6) {
      throw new MalformedMessage(
          "the member in the message has "
              + versions.length
              + " protocol version numbers instead of 6");
    }
    return new ProtocolVersions(
        versions[0] & 0xff,
        versions[1] & 0xff,
        versions[2] & 0xff,
        versions[3] & 0xff,
        versions[4] & 0xff,
        versions[5] & 0xff);
  }

  private static long sequence(Fields fields) throws MalformedMessage {
    return fields.get("SeqNo").number(ValueLimits.UNSIGNED_32);
  }

  private static @Nullable Endpoint source(Fields fields) throws MalformedMessage {
    Endpoint source = endpointOrNull(fields, "SourceAddr", "SourcePort");
    // If the address or the port is missing, the answer goes to the sender of the packet, as in
    // memberlist.
    return source == null || source.port() == 0 ? null : source;
  }

  private static @Nullable Endpoint endpointOrNull(Fields fields, String address, String port)
      throws MalformedMessage {
    byte[] raw = fields.get(address).raw(ValueLimits.NAME_BYTES);
    if (raw.length == 0) {
      return null;
    }
    try {
      return new Endpoint(
          InetAddress.getByAddress(raw), (int) fields.get(port).number(ValueLimits.PORT));
    } catch (UnknownHostException e) {
      throw new MalformedMessage("an address has " + raw.length + " bytes, not 4 or 16");
    }
  }
}
