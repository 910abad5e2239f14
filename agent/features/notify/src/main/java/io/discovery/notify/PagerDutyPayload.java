package io.discovery.notify;

import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.catalog.AlertMessage;
import io.discovery.document.secret.Secret;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Phrases;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The JSON for PagerDuty's Events API v2. A further trigger of an open alert only adds a line to
 * its log, so each severity has an alert of its own, and a reply resolves the other one.
 */
final class PagerDutyPayload {
  private PagerDutyPayload() {}

  /** The events of a message; the trigger is the first, so that some alert is always open. */
  static List<String> of(AlertMessage message, String datacenter, Secret routingKey) {
    List<String> events = new ArrayList<>();
    for (String severity : Payloads.SEVERITIES) {
      boolean fires = severity.equals(message.severity());
      if (!fires && !message.isReply()) {
        continue;
      }
      String event =
          Payloads.json(
              out -> {
                out.writeStartObject();
                out.writeStringField("routing_key", routingKey.reveal());
                out.writeStringField("event_action", fires ? "trigger" : "resolve");
                out.writeStringField(
                    "dedup_key", String.join("/", datacenter, message.incident(), severity));
                if (fires) {
                  payload(out, message, datacenter);
                }
                out.writeEndObject();
              });
      events.add(fires ? 0 : events.size(), event);
    }
    return events;
  }

  private static void payload(JsonGenerator out, AlertMessage message, String datacenter)
      throws IOException {
    out.writeStringField("client", "discovery");
    out.writeObjectFieldStart("payload");
    out.writeStringField("summary", message.subject());
    out.writeStringField("source", datacenter);
    out.writeStringField("severity", message.severity().equals("urgent") ? "critical" : "warning");
    out.writeStringField("timestamp", Phrases.time(message.sinceMillis()));
    if (!message.services().isEmpty()) {
      out.writeStringField("component", MessageText.line(String.join(", ", message.services())));
    }
    out.writeObjectFieldStart("custom_details");
    out.writeStringField("text", message.text());
    out.writeEndObject();
    out.writeEndObject();
  }
}
