package io.discovery.notify;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.catalog.AlertMessage;
import io.discovery.notify.core.Phrases;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;

/** The JSON for webhooks and programs. */
final class Payloads {
  /** The severities of open incidents. */
  static final List<String> SEVERITIES = List.of("warning", "urgent");

  private static final JsonFactory JSON = new JsonFactory();

  /** Writes one JSON value. */
  interface Content {
    void writeTo(JsonGenerator out) throws IOException;
  }

  private Payloads() {}

  /**
   * The bodies that deliver a message, in order. After a failure all of them are sent again.
   *
   * @param now ms since the epoch
   */
  static List<String> of(
      NotifySettings.Channel channel, AlertMessage message, String datacenter, long now) {
    return switch (channel.format()) {
      case JSON -> List.of(json(out -> plain(out, message, datacenter)));
      case SLACK -> List.of(ChatPayloads.slack(message));
      case TEAMS -> List.of(ChatPayloads.teams(message));
      case ALERTMANAGER ->
          List.of(AlertmanagerPayload.of(message, datacenter, now, channel.getsRepetitions()));
      case PAGERDUTY -> PagerDutyPayload.of(message, datacenter, channel.routingKey());
    };
  }

  static String json(Content content) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      content.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return text.toString();
  }

  private static void plain(JsonGenerator out, AlertMessage message, String datacenter)
      throws IOException {
    out.writeStartObject();
    out.writeStringField("ID", message.id());
    out.writeStringField("Incident", message.incident());
    out.writeStringField("Event", message.event());
    out.writeStringField("Severity", message.severity());
    out.writeStringField("Datacenter", datacenter);
    out.writeArrayFieldStart("Services");
    for (String each : message.services()) {
      out.writeString(each);
    }
    out.writeEndArray();
    out.writeStringField("Since", Phrases.time(message.sinceMillis()));
    out.writeStringField("Time", Phrases.time(message.timeMillis()));
    out.writeStringField("Subject", message.subject());
    out.writeStringField("Text", message.text());
    out.writeEndObject();
  }
}
