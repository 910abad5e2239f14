package io.discovery.gossip.wire;

import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfMessage.Filter;
import io.discovery.gossip.message.SerfState;
import java.util.List;

/** Encodes the messages of the Serf layer. Each begins with its type. */
final class SerfWriter {
  /** Flag of queries and of answers. */
  static final int ACK = 1;

  /** Flag of queries. */
  static final int NO_BROADCAST = 2;

  /** Type of a filter by names. */
  static final int NODES = 0;

  /** Type of a filter by a tag. */
  static final int TAG = 1;

  private SerfWriter() {}

  static void write(SerfMessage message, MessagePackWriter to) {
    switch (message) {
      case SerfMessage.LeaveIntent leave -> {
        to.octet(SerfType.LEAVE).map(3);
        to.text("LTime").number(leave.time());
        to.text("Node").text(leave.node());
        to.text("Prune").flag(leave.prune());
      }
      case SerfMessage.JoinIntent join -> {
        to.octet(SerfType.JOIN).map(2);
        to.text("LTime").number(join.time());
        to.text("Node").text(join.node());
      }
      case SerfMessage.Event event -> {
        to.octet(SerfType.EVENT).map(4);
        to.text("CC").flag(event.coalesce());
        to.text("LTime").number(event.time());
        to.text("Name").text(event.name());
        to.text("Payload").payload(event.payload());
      }
      case SerfMessage.Query query -> query(query, to);
      case SerfMessage.Response response -> {
        to.octet(SerfType.RESPONSE).map(5);
        to.text("Flags").number(response.ack() ? ACK : 0);
        to.text("From").text(response.from());
        to.text("ID").number(response.id());
        to.text("LTime").number(response.time());
        to.text("Payload").payload(response.payload());
      }
      case SerfMessage.Relay relay -> {
        to.octet(SerfType.RELAY).map(2);
        to.text("DestAddr").map(3);
        to.text("IP").raw(relay.to().address().getAddress());
        to.text("Port").number(relay.to().port());
        to.text("Zone").text("");
        to.text("DestName").text(relay.node());
        write(relay.content(), to);
      }
    }
  }

  /** Encodes the state for a push/pull. */
  static void write(SerfState state, MessagePackWriter to) {
    to.octet(SerfType.PUSH_PULL).map(6);
    to.text("EventLTime").number(state.eventTime());
    to.text("Events").array(state.events().size());
    for (SerfState.Events events : state.events()) {
      to.map(2).text("Events").array(events.events().size());
      for (SerfState.EventData event : events.events()) {
        to.map(2).text("Name").text(event.name()).text("Payload").payload(event.payload());
      }
      to.text("LTime").number(events.time());
    }
    to.text("LTime").number(state.time());
    List<SerfState.MemberState> members = state.members();
    to.text("LeftMembers")
        .texts(
            members.stream()
                .filter(SerfState.MemberState::left)
                .map(SerfState.MemberState::node)
                .toList());
    to.text("QueryLTime").number(state.queryTime());
    to.text("StatusLTimes").map(members.size());
    members.forEach(member -> to.text(member.node()).number(member.time()));
  }

  private static void query(SerfMessage.Query query, MessagePackWriter to) {
    to.octet(SerfType.QUERY).map(11);
    to.text("Addr").raw(query.source().address().getAddress());
    to.text("Filters");
    filters(query.filters(), to);
    to.text("Flags").number((query.ack() ? ACK : 0) | (query.broadcast() ? 0 : NO_BROADCAST));
    to.text("ID").number(query.id());
    to.text("LTime").number(query.time());
    to.text("Name").text(query.name());
    to.text("Payload").payload(query.payload());
    to.text("Port").number(query.source().port());
    to.text("RelayFactor").number(query.relayFactor());
    to.text("SourceNode").text(query.sourceNode());
    to.text("Timeout").number(query.timeoutNanos());
  }

  private static void filters(List<Filter> filters, MessagePackWriter to) {
    if (filters.isEmpty()) {
      to.nothing();
      return;
    }
    to.array(filters.size());
    for (Filter filter : filters) {
      to.raw(content -> filter(filter, content));
    }
  }

  private static void filter(Filter filter, MessagePackWriter to) {
    switch (filter) {
      case Filter.Nodes nodes -> to.octet(NODES).texts(nodes.names());
      case Filter.Tag tag -> {
        to.octet(TAG).map(2);
        to.text("Expr").text(tag.expression());
        to.text("Tag").text(tag.tag());
      }
    }
  }
}
