package io.discovery.notify;

import io.discovery.api.json.Json;
import io.discovery.api.json.Json.ExactNames;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.LatestMessages;
import io.discovery.notify.part.AlertMessage;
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
  private static final Duration SINGLE_LIFETIME = Duration.ofMinutes(5);

  /** Messages in one request; proxies such as nginx accept 1 MB by default. */
  private static final int BATCH = 16;

  private record Alert(Labels labels, Annotations annotations, String startsAt, String endsAt)
      implements ExactNames {}

  private record Labels(String alertname, String incident, String datacenter, String severity)
      implements ExactNames {}

  private record Annotations(String summary, String description) implements ExactNames {}

  private AlertmanagerPayload() {}

  /**
   * @param isRepeated whether {@link #repetition} follows
   */
  static String of(AlertMessage message, String datacenter, long now, boolean isRepeated) {
    Duration open = isRepeated ? REPEATED_LIFETIME : UNREPEATED_LIFETIME;
    boolean isSingle = message.isNotice() || message.event().equals("test");
    long end = now + (isSingle ? SINGLE_LIFETIME : open).toMillis();
    return Json.text(alerts(message, datacenter, end, message.isReply()));
  }

  /** The bodies that repeat these messages; at least one. */
  static List<String> repetition(List<AlertMessage> messages, String datacenter, long now) {
    long end = now + REPEATED_LIFETIME.toMillis();
    List<String> bodies = new ArrayList<>();
    for (int from = 0; from < Math.max(1, messages.size()); from += BATCH) {
      List<Alert> batch = new ArrayList<>();
      for (AlertMessage each : messages.subList(from, Math.min(from + BATCH, messages.size()))) {
        boolean isRecent = now - each.timeMillis() < LatestMessages.END_REPEATED_MILLIS;
        batch.addAll(alerts(each, datacenter, end, each.isReply() && isRecent));
      }
      bodies.add(Json.text(batch));
    }
    return bodies;
  }

  private static List<Alert> alerts(
      AlertMessage message, String datacenter, long end, boolean endsOthers) {
    List<Alert> alerts = new ArrayList<>();
    for (String severity : Payloads.SEVERITIES) {
      boolean fires = severity.equals(message.severity());
      if (fires || endsOthers) {
        long last = fires ? end : message.timeMillis();
        // Alertmanager refuses an end before the start, which another leader's clock may have set.
        long first = Math.min(message.sinceMillis(), last);
        alerts.add(
            new Alert(
                new Labels("DiscoveryIncident", message.incident(), datacenter, severity),
                new Annotations(message.subject(), message.text()),
                Phrases.time(first),
                Phrases.time(last)));
      }
    }
    return alerts;
  }
}
