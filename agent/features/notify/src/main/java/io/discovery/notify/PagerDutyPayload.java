package io.discovery.notify;

import io.discovery.api.json.Json;
import io.discovery.document.secret.Secret;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.part.AlertMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
      String key = String.join("/", datacenter, message.incident(), severity);
      boolean fires = severity.equals(message.severity());
      if (fires) {
        Map<String, Object> trigger = event("trigger", key, routingKey);
        trigger.put("client", "discovery");
        trigger.put("payload", payload(message, datacenter));
        events.addFirst(Json.text(trigger));
      }
      if (fires ? message.isNotice() : message.isReply()) {
        events.add(Json.text(event("resolve", key, routingKey)));
      }
    }
    return events;
  }

  private static Map<String, Object> event(String action, String key, Secret routingKey) {
    Map<String, Object> event = new LinkedHashMap<>();
    event.put("routing_key", routingKey.reveal());
    event.put("event_action", action);
    event.put("dedup_key", key);
    return event;
  }

  private static Map<String, Object> payload(AlertMessage message, String datacenter) {
    Map<String, Object> payload = new LinkedHashMap<>();
    payload.put("summary", message.subject());
    payload.put("source", datacenter);
    payload.put("severity", message.severity().equals("urgent") ? "critical" : "warning");
    payload.put("timestamp", Phrases.time(message.sinceMillis()));
    if (!message.services().isEmpty()) {
      payload.put("component", MessageText.line(String.join(", ", message.services())));
    }
    payload.put("custom_details", Map.of("text", message.text()));
    return payload;
  }
}
