package io.discovery.agent.notifications;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.catalog.AlertMessage;
import io.discovery.notify.Phrases;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/** The JSON for webhooks and programs. */
final class Payloads {
  private static final JsonFactory JSON = new JsonFactory();

  /** Alertmanager ends an alert that is not repeated, unless it has an end. */
  private static final Duration OPEN_END = Duration.ofDays(365);

  private Payloads() {}

  static String of(NotifySettings.Format format, AlertMessage message, String datacenter) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      switch (format) {
        case JSON -> plain(out, message, datacenter);
        case SLACK -> slack(out, message);
        case ALERTMANAGER -> alertmanager(out, message, datacenter);
      }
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

  /** In a code block, which the text cannot end, no markup and no mention takes effect. */
  private static void slack(JsonGenerator out, AlertMessage message) throws IOException {
    String text =
        (message.subject() + "\n\n" + message.text())
            .replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
            .replace('`', '\'');
    out.writeStartObject();
    out.writeStringField("text", "```\n" + text + "```");
    out.writeEndObject();
  }

  /** The severity is a label, so each has an alert of its own, and a reply ends the other one. */
  private static void alertmanager(JsonGenerator out, AlertMessage message, String datacenter)
      throws IOException {
    out.writeStartArray();
    for (String severity : List.of("warning", "urgent")) {
      boolean fires = severity.equals(message.severity());
      if (!fires && !message.isReply()) {
        continue;
      }
      out.writeStartObject();
      out.writeObjectFieldStart("labels");
      out.writeStringField("alertname", "DiscoveryIncident");
      out.writeStringField("incident", message.incident());
      out.writeStringField("datacenter", datacenter);
      out.writeStringField("severity", severity);
      out.writeEndObject();
      out.writeObjectFieldStart("annotations");
      out.writeStringField("summary", message.subject());
      out.writeStringField("description", message.text());
      out.writeEndObject();
      out.writeStringField("startsAt", Phrases.time(message.sinceMillis()));
      boolean lasts = fires && !message.event().equals("test");
      long end =
          message.timeMillis() + (lasts ? OPEN_END : Duration.ofMinutes(fires ? 5 : 0)).toMillis();
      out.writeStringField("endsAt", Phrases.time(end));
      out.writeEndObject();
    }
    out.writeEndArray();
  }
}
