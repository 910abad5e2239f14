package io.discovery.gossip.simulation;

import io.discovery.gossip.Output;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.StreamMessage;
import java.util.Locale;

/** Formats messages for transcripts. */
final class MessageFormatter {
  private MessageFormatter() {}

  static String of(Message message) {
    return switch (message) {
      case Message.Ping ping -> "ping " + ping.node();
      case Message.IndirectPing ping -> "ping-req " + ping.node();
      case Message.Ack _ -> "ack";
      case Message.Nack _ -> "nack";
      case Message.Alive alive -> "alive " + alive.node() + incarnation(alive);
      case Message.Suspect suspect ->
          "suspect " + suspect.node() + incarnation(suspect) + " from " + suspect.from();
      case Message.Dead dead when dead.node().equals(dead.from()) ->
          "left " + dead.node() + incarnation(dead);
      case Message.Dead dead -> "dead " + dead.node() + incarnation(dead) + " from " + dead.from();
      case Message.User user -> of(user.content());
    };
  }

  static String of(StreamMessage message) {
    return switch (message) {
      case StreamMessage.StreamPing ping -> of(ping.ping());
      case StreamMessage.Pong _ -> "ack";
      case StreamMessage.PushPull state -> "push/pull with " + state.members().size() + " members";
      case StreamMessage.OneWay oneWay -> of(oneWay.content());
      case StreamMessage.Refused refused -> "refused: " + refused.why();
    };
  }

  static String of(Output.Event event) {
    return event instanceof Output.Event.Changed changed
        ? changed.member().name() + " " + changed.change().toString().toLowerCase(Locale.ROOT)
        : event.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  private static String of(SerfMessage message) {
    return switch (message) {
      case SerfMessage.JoinIntent join -> "join intent " + join.node() + " at " + join.time();
      case SerfMessage.LeaveIntent leave -> "leave intent " + leave.node() + " at " + leave.time();
      case SerfMessage.Event event -> "event " + event.name();
      case SerfMessage.Query query -> "query " + query.name();
      case SerfMessage.Response response -> "response of " + response.from();
      case SerfMessage.Relay relay -> "relay: " + of(relay.content());
    };
  }

  private static String incarnation(Message.Claim claim) {
    return " #" + claim.incarnation();
  }
}
