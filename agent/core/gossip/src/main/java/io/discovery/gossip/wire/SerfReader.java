package io.discovery.gossip.wire;

import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfMessage.Filter;
import io.discovery.gossip.message.SerfState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decodes the messages of the Serf layer. Each begins with its type. */
final class SerfReader {
  /** No limit except the received bytes. */
  private static final int ALL = Limits.STREAM_BYTES;

  private SerfReader() {}

  static SerfMessage message(byte[] bytes, int at, int end) throws MalformedMessage {
    int type = type(bytes, at, end);
    Fields fields = new Fields(bytes, at + 1, end);
    return switch (type) {
      case SerfType.LEAVE ->
          new SerfMessage.LeaveIntent(
              time(fields, "LTime"),
              MessageReader.member(fields, "Node"),
              fields.get("Prune").flag());
      case SerfType.JOIN ->
          new SerfMessage.JoinIntent(time(fields, "LTime"), MessageReader.member(fields, "Node"));
      case SerfType.EVENT ->
          new SerfMessage.Event(
              time(fields, "LTime"),
              fields.get("Name").text(ValueLimits.TEXT_BYTES),
              payload(fields),
              fields.get("CC").flag());
      case SerfType.QUERY -> query(fields);
      case SerfType.RESPONSE ->
          new SerfMessage.Response(
              time(fields, "LTime"),
              fields.get("ID").number(ValueLimits.UNSIGNED_32),
              MessageReader.name(fields, "From"),
              (fields.get("Flags").number(ValueLimits.UNSIGNED_32) & SerfWriter.ACK) != 0,
              payload(fields));
      case SerfType.RELAY -> relay(fields, bytes, end);
      default -> throw new MalformedMessage("Serf has no broadcast of type " + type);
    };
  }

  /**
   * Decodes the state in a push/pull. Members forward what they have received, so invalid entries
   * are skipped: one of them must not make the exchange fail.
   */
  static SerfState state(byte[] bytes, int at, int end) throws MalformedMessage {
    int type = type(bytes, at, end);
    if (type != SerfType.PUSH_PULL) {
      throw new MalformedMessage(
          "the sender's gossip state has the unexpected message type " + type);
    }
    Fields fields = new Fields(bytes, at + 1, end);
    return new SerfState(
        time(fields, "LTime"),
        memberStates(fields),
        time(fields, "EventLTime"),
        events(fields.get("Events")),
        time(fields, "QueryLTime"));
  }

  /** Returns the members in the order of the message, each one once. */
  private static List<SerfState.MemberState> memberStates(Fields fields) throws MalformedMessage {
    Map<String, SerfState.MemberState> memberStates = new LinkedHashMap<>();
    MessagePackReader pairs = fields.get("StatusLTimes");
    for (int more = Math.min(pairs.map(ALL), ValueLimits.MEMBERS); more > 0; more--) {
      String node = pairs.displayText(ALL);
      memberStates.put(node, new SerfState.MemberState(node, pairs.time(), false));
    }
    MessagePackReader left = fields.get("LeftMembers");
    for (int more = Math.min(left.list(ALL), ValueLimits.MEMBERS); more > 0; more--) {
      String node = left.displayText(ALL);
      SerfState.MemberState known = memberStates.get(node);
      memberStates.put(
          node, new SerfState.MemberState(node, known == null ? 0 : known.time(), true));
    }
    return memberStates.values().stream()
        .filter(each -> each.node().length() <= ValueLimits.NAME_BYTES)
        .toList();
  }

  /**
   * Decodes the events. The list has one entry for each of the latest Lamport times, which is nil
   * if there was no event.
   */
  private static List<SerfState.Events> events(MessagePackReader places) throws MalformedMessage {
    List<SerfState.Events> all = new ArrayList<>();
    int capacity = ValueLimits.EVENTS;
    for (int more = places.list(ALL); more > 0 && capacity > 0; more--) {
      if (!places.nothing()) {
        Fields fields = places.fields();
        List<SerfState.EventData> eventData = eventData(fields.get("Events"), capacity);
        capacity -= eventData.size() + 1;
        all.add(new SerfState.Events(time(fields, "LTime"), eventData));
      }
    }
    return all;
  }

  private static List<SerfState.EventData> eventData(MessagePackReader events, int capacity)
      throws MalformedMessage {
    List<SerfState.EventData> eventData = new ArrayList<>();
    for (int more = Math.min(events.list(ALL), capacity); more > 0; more--) {
      Fields event = events.fields();
      try {
        eventData.add(
            new SerfState.EventData(
                event.get("Name").text(ValueLimits.TEXT_BYTES), payload(event)));
      } catch (MalformedMessage e) {
        // Skips an invalid entry.
      }
    }
    return eventData;
  }

  private static SerfMessage query(Fields fields) throws MalformedMessage {
    long flags = fields.get("Flags").number(ValueLimits.UNSIGNED_32);
    return new SerfMessage.Query(
        time(fields, "LTime"),
        fields.get("ID").number(ValueLimits.UNSIGNED_32),
        MessageReader.endpoint(fields, "Addr", "Port"),
        MessageReader.name(fields, "SourceNode"),
        filters(fields.get("Filters")),
        (flags & SerfWriter.ACK) != 0,
        (flags & SerfWriter.NO_BROADCAST) == 0,
        (int) fields.get("RelayFactor").number(0xff),
        fields.get("Timeout").number(Long.MAX_VALUE),
        fields.get("Name").text(ValueLimits.TEXT_BYTES),
        payload(fields));
  }

  private static List<Filter> filters(MessagePackReader list) throws MalformedMessage {
    List<Filter> filters = new ArrayList<>();
    for (int left = list.list(ValueLimits.FEW); left > 0; left--) {
      byte[] filter = list.raw(ValueLimits.TEXT_BYTES);
      int type = type(filter, 0, filter.length);
      filters.add(
          switch (type) {
            case SerfWriter.NODES ->
                new Filter.Nodes(
                    new MessagePackReader(filter, 1, filter.length, "filter")
                        .texts(ValueLimits.MEMBERS, ValueLimits.NAME_BYTES));
            case SerfWriter.TAG -> {
              Fields tag = new Fields(filter, 1, filter.length);
              yield new Filter.Tag(
                  tag.get("Tag").text(ValueLimits.TEXT_BYTES),
                  tag.get("Expr").text(ValueLimits.TEXT_BYTES));
            }
            // The receivers of the query are unknown then, so this member must not answer.
            default -> throw new MalformedMessage("a query has a filter of unknown type " + type);
          });
    }
    return filters;
  }

  private static SerfMessage relay(Fields header, byte[] bytes, int end) throws MalformedMessage {
    // A relayed relay could circulate for ever.
    if (type(bytes, header.end(), end) == SerfType.RELAY) {
      throw new MalformedMessage("a relayed message contains another relay");
    }
    return new SerfMessage.Relay(
        MessageReader.endpoint(header.get("DestAddr").fields(), "IP", "Port"),
        MessageReader.name(header, "DestName"),
        message(bytes, header.end(), end));
  }

  private static int type(byte[] bytes, int at, int end) throws MalformedMessage {
    if (at >= end) {
      throw new MalformedMessage("the message of the Serf layer is empty");
    }
    return bytes[at] & 0xff;
  }

  private static long time(Fields fields, String field) throws MalformedMessage {
    return fields.get(field).time();
  }

  private static byte[] payload(Fields fields) throws MalformedMessage {
    return fields.get("Payload").raw(ALL);
  }
}
