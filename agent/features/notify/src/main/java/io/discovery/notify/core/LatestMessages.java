package io.discovery.notify.core;

import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The latest message of each incident, for Alertmanager, which stores no alerts and expects them
 * again at intervals. It is only in memory. Belongs to one thread.
 */
public final class LatestMessages {
  /** For how long the end of an alert is repeated, ms, as Alertmanager's documentation asks. */
  public static final long END_REPEATED_MILLIS = 5 * 60_000;

  private final Map<String, AlertMessage> byIncident = new LinkedHashMap<>();

  /** Notes a message that is in the log, or that this server sends without it. */
  public void add(AlertMessage message) {
    byIncident.merge(
        message.incident(),
        message,
        (before, added) -> added.timeMillis() < before.timeMillis() ? before : added);
  }

  /** Forgets the incidents that are not open, except for recent recoveries. */
  public void retain(long now, Collection<Incident> open) {
    Set<String> ids = new HashSet<>();
    open.forEach(each -> ids.add(each.id()));
    byIncident
        .values()
        .removeIf(each ->
            isRecovery(each)
                ? now - each.timeMillis() >= END_REPEATED_MILLIS
                : !ids.contains(each.incident()));
  }

  /**
   * Returns a message for each of these incidents, and the recent recoveries. It has no details if
   * another leader has written it.
   */
  public List<AlertMessage> of(Collection<Incident> open, MessageText text, String datacenter) {
    List<AlertMessage> all = new ArrayList<>();
    for (Incident each : open) {
      AlertMessage known = byIncident.get(each.id());
      if (known == null || known.timeMillis() < each.last().timeMillis()) {
        Notification state = new Notification(each, Event.UPDATE, List.of(), List.of());
        all.add(text.render(state, datacenter, Map.of()));
      } else if (!isRecovery(known)) {
        all.add(known);
      }
    }
    byIncident.values().stream().filter(LatestMessages::isRecovery).forEach(all::add);
    return all;
  }

  private static boolean isRecovery(AlertMessage message) {
    return message.severity().equals("ok");
  }
}
