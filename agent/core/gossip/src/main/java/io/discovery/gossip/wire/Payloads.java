package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyAnswer;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.message.ConflictResponse;
import io.discovery.gossip.message.Coordinate;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.ProtocolVersions;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes the data that Serf puts into byte fields of messages: the tags of a member, its
 * coordinate, and the payloads of internal queries ({@code _serf_...}).
 */
public final class Payloads {
  /** First byte of tags. Without it the bytes are a role only, as members of protocol 2 send it. */
  private static final int TAGS = 0xff;

  /** First byte of coordinates. */
  private static final int COORDINATE_VERSION = 1;

  /** Limit of dimensions, above that of any implementation. */
  private static final int MAX_DIMENSIONS = 64;

  private Payloads() {}

  /** Encodes the {@code meta} of a member. Equal tags have equal bytes. */
  public static byte[] tags(Map<String, String> tags) {
    return MessagePackWriter.write(to -> tags(tags, to.octet(TAGS)));
  }

  /** Decodes the {@code meta} of a member. */
  public static Map<String, String> tags(byte[] meta) throws MalformedMessage {
    if (meta.length == 0 || (meta[0] & 0xff) != TAGS) {
      return Map.of("role", new String(meta, StandardCharsets.UTF_8));
    }
    return tags(new MessagePackReader(meta, 1, meta.length, "tags"));
  }

  /** Encodes the payload of an acknowledgement. */
  public static byte[] coordinate(Coordinate coordinate) {
    return MessagePackWriter.write(to -> {
      to.octet(COORDINATE_VERSION).map(4);
      to.text("Adjustment").real(coordinate.adjustment());
      to.text("Error").real(coordinate.error());
      to.text("Height").real(coordinate.height());
      to.text("Vec").array(coordinate.vector().length);
      for (double dimension : coordinate.vector()) {
        to.real(dimension);
      }
    });
  }

  /** Decodes a coordinate. Its numbers may be infinite or not a number. */
  public static Coordinate coordinate(byte[] payload) throws MalformedMessage {
    if (payload.length == 0 || payload[0] != COORDINATE_VERSION) {
      throw new MalformedMessage("the network coordinate has an unknown format");
    }
    Fields fields = new Fields(payload, 1, payload.length);
    MessagePackReader dimensions = fields.get("Vec");
    double[] vector = new double[dimensions.list(MAX_DIMENSIONS)];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = dimensions.real();
    }
    return new Coordinate(
        vector,
        fields.get("Error").real(),
        fields.get("Adjustment").real(),
        fields.get("Height").real());
  }

  /** Returns the name of the query for a key request. */
  public static String queryName(KeyRequest request) {
    return switch (request) {
      case KeyRequest.Install _ -> "_serf_install-key";
      case KeyRequest.Use _ -> "_serf_use-key";
      case KeyRequest.Remove _ -> "_serf_remove-key";
      case KeyRequest.List _ -> "_serf_list-keys";
    };
  }

  /** Encodes the payload of that query. */
  public static byte[] keyRequest(KeyRequest request) {
    byte[] key =
        switch (request) {
          case KeyRequest.Install install -> install.key().bytes();
          case KeyRequest.Use use -> use.key().bytes();
          case KeyRequest.Remove remove -> remove.key().bytes();
          case KeyRequest.List _ -> new byte[0];
        };
    return MessagePackWriter.write(
        to -> to.octet(SerfType.KEY_REQUEST).map(1).text("Key").raw(key));
  }

  /** Decodes the payload of a key query. */
  public static KeyRequest keyRequest(String queryName, byte[] payload) throws MalformedMessage {
    return switch (queryName) {
      case "_serf_install-key" -> new KeyRequest.Install(key(payload));
      case "_serf_use-key" -> new KeyRequest.Use(key(payload));
      case "_serf_remove-key" -> new KeyRequest.Remove(key(payload));
      case "_serf_list-keys" -> new KeyRequest.List();
      default -> throw new MalformedMessage("the query " + queryName + " is not a key request");
    };
  }

  /** Encodes the answer to a key request. */
  public static byte[] keyAnswer(KeyAnswer answer) {
    return MessagePackWriter.write(to -> {
      to.octet(SerfType.KEY_RESPONSE).map(4);
      to.text("Keys").texts(answer.keys());
      to.text("Message").text(answer.message());
      to.text("PrimaryKey").text(answer.primary());
      to.text("Result").flag(answer.done());
    });
  }

  /** Decodes the answer to a key request. */
  public static KeyAnswer keyAnswer(byte[] payload) throws MalformedMessage {
    Fields fields = body(payload, SerfType.KEY_RESPONSE);
    return new KeyAnswer(
        fields.get("Result").flag(),
        fields.get("Message").displayText(ValueLimits.TEXT_BYTES),
        fields.get("Keys").texts(ValueLimits.FEW, ValueLimits.NAME_BYTES),
        fields.get("PrimaryKey").text(ValueLimits.NAME_BYTES));
  }

  /** Encodes the answer to {@code _serf_conflict}. The payload of that query is the name. */
  public static byte[] conflictResponse(ConflictResponse known) {
    return MessagePackWriter.write(to -> {
      ProtocolVersions versions = known.versions();
      to.octet(SerfType.CONFLICT_RESPONSE).map(11);
      to.text("Addr").raw(known.endpoint().address().getAddress());
      to.text("DelegateCur").number(versions.delegate());
      to.text("DelegateMax").number(versions.delegateMax());
      to.text("DelegateMin").number(versions.delegateMin());
      to.text("Name").text(known.name());
      to.text("Port").number(known.endpoint().port());
      to.text("ProtocolCur").number(versions.protocol());
      to.text("ProtocolMax").number(versions.protocolMax());
      to.text("ProtocolMin").number(versions.protocolMin());
      to.text("Status").number(known.status());
      to.text("Tags");
      tags(known.tags(), to);
    });
  }

  /** Decodes the answer to {@code _serf_conflict}. */
  public static ConflictResponse conflictResponse(byte[] payload) throws MalformedMessage {
    Fields fields = body(payload, SerfType.CONFLICT_RESPONSE);
    Endpoint endpoint = MessageReader.endpoint(fields, "Addr", "Port");
    return new ConflictResponse(
        MessageReader.member(fields, "Name"),
        endpoint,
        tags(fields.get("Tags")),
        (int) fields.get("Status").number(Integer.MAX_VALUE),
        new ProtocolVersions(
            version(fields, "ProtocolMin"),
            version(fields, "ProtocolMax"),
            version(fields, "ProtocolCur"),
            version(fields, "DelegateMin"),
            version(fields, "DelegateMax"),
            version(fields, "DelegateCur")));
  }

  private static int version(Fields fields, String field) throws MalformedMessage {
    return (int) fields.get(field).number(0xff);
  }

  private static Key key(byte[] payload) throws MalformedMessage {
    byte[] key = body(payload, SerfType.KEY_REQUEST).get("Key").raw(ValueLimits.NAME_BYTES);
    try {
      return new Key(Base64.getEncoder().encodeToString(key));
    } catch (IllegalArgumentException e) {
      throw new MalformedMessage(String.valueOf(e.getMessage()));
    }
  }

  private static Fields body(byte[] payload, int type) throws MalformedMessage {
    if (payload.length == 0 || payload[0] != type) {
      throw new MalformedMessage("the payload of a query is missing");
    }
    return new Fields(payload, 1, payload.length);
  }

  private static void tags(Map<String, String> tags, MessagePackWriter to) {
    to.map(tags.size());
    new TreeMap<>(tags).forEach((name, value) -> to.text(name).text(value));
  }

  private static Map<String, String> tags(MessagePackReader pairs) throws MalformedMessage {
    Map<String, String> tags = new HashMap<>();
    for (int left = pairs.map(ValueLimits.FEW); left > 0; left--) {
      tags.put(
          pairs.displayText(ValueLimits.TEXT_BYTES), pairs.displayText(ValueLimits.TEXT_BYTES));
    }
    return tags;
  }
}
