package io.discovery.notify;

import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.catalog.AlertMessage;
import io.discovery.notify.core.LatestMessages;
import io.discovery.notify.core.Phrases;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The JSON for Alertmanager's API v2. The severity is a label, so each has an alert of its own, and
 * a reply ends the other one. Times are in ms since the epoch.
 */
final class AlertmanagerPayload {
  /**
   * An alert ends this long after its last repetition. With minutes, a cluster that loses its
   * leader would report all its incidents as resolved.
   */
  private static final Duration REPEATED_LIFETIME = Duration.ofDays(1);

  private static final Duration UNREPEATED_LIFETIME = Duration.ofDays(365);
  private static final Duration TEST_LIFETIME = Duration.ofMinutes(5);

  /** Messages in one request; proxies such as nginx accept 1 MB by default. */
  private static final int BATCH = 16;

  private AlertmanagerPayload() {}

  /**
   * @param isRepeated whether {@link #repetition} follows
   */
  static String of(AlertMessage message, String datacenter, long now, boolean isRepeated) {
    Duration open = isRepeated ? REPEATED_LIFETIME : UNREPEATED_LIFETIME;
    long end = now + (message.event().equals("test") ? TEST_LIFETIME : open).toMillis();
    return Payloads.json(
        out -> {
          out.writeStartArray();
          alerts(out, message, datacenter, end, message.isReply());
          out.writeEndArray();
        });
  }

  /** The bodies that repeat these messages; at least one. */
  static List<String> repetition(List<AlertMessage> messages, String datacenter, long now) {
    long end = now + REPEATED_LIFETIME.toMillis();
    List<String> bodies = new ArrayList<>();
    for (int from = 0; from < Math.max(1, messages.size()); from += BATCH) {
      List<AlertMessage> batch = messages.subList(from, Math.min(from + BATCH, messages.size()));
      bodies.add(
          Payloads.json(
              out -> {
                out.writeStartArray();
                for (AlertMessage each : batch) {
                  boolean isRecent = now - each.timeMillis() < LatestMessages.END_REPEATED_MILLIS;
                  alerts(out, each, datacenter, end, each.isReply() && isRecent);
                }
                out.writeEndArray();
              }));
    }
    return bodies;
  }

  private static void alerts(
      JsonGenerator out, AlertMessage message, String datacenter, long end, boolean endsOthers)
      throws IOException {
    for (String severity : Payloads.SEVERITIES) {
      boolean fires = severity.equals(message.severity());
      if (!fires && !endsOthers) {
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
      // Alertmanager refuses an end before the start, which another leader's clock may have set.
      long last = fires ? end : message.timeMillis();
      out.writeStringField("startsAt", Phrases.time(Math.min(message.sinceMillis(), last)));
      out.writeStringField("endsAt", Phrases.time(last));
      out.writeEndObject();
    }
  }
}
