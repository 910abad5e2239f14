package io.discovery.notify;

import io.discovery.api.json.Json;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.document.text.Phrases;
import io.discovery.notify.part.AlertMessage;
import java.util.List;

/** The JSON for webhooks and programs. */
final class Payloads {
  /** The severities of open incidents. */
  static final List<String> SEVERITIES = List.of("warning", "urgent");

  private record Plain(
      String id,
      String incident,
      String event,
      String severity,
      String datacenter,
      List<String> services,
      String since,
      String time,
      String subject,
      String text,
      @OmitEmpty boolean gone) {}

  private Payloads() {}

  /**
   * The bodies that deliver a message, in order. After a failure all of them are sent again.
   *
   * @param now ms since the epoch
   */
  static List<String> of(
      NotifySettings.Channel channel, AlertMessage message, String datacenter, long now) {
    return switch (channel.format()) {
      case JSON -> List.of(Json.text(plain(message, datacenter)));
      case SLACK -> List.of(ChatPayloads.slack(message));
      case TEAMS -> List.of(ChatPayloads.teams(message));
      case ALERTMANAGER ->
          List.of(AlertmanagerPayload.of(message, datacenter, now, channel.getsRepetitions()));
      case PAGERDUTY -> PagerDutyPayload.of(message, datacenter, channel.routingKey());
    };
  }

  private static Plain plain(AlertMessage message, String datacenter) {
    return new Plain(
        message.id(),
        message.incident(),
        // Receivers that were written for earlier releases close an incident on this event.
        message.isGone() ? "recovery" : message.event(),
        message.severity(),
        datacenter,
        message.services(),
        Phrases.time(message.sinceMillis()),
        Phrases.time(message.timeMillis()),
        message.subject(),
        message.text(),
        message.isGone());
  }
}
