package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.MapDiff;
import io.discovery.catalog.alerts.Incident;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.List;

/** The events of incidents that are opened or closed. */
final class IncidentEvents {
  private IncidentEvents() {}

  static void add(EntryEvents events) {
    AppliedEntry entry = events.entry;
    MapDiff.between(
        entry.before().alerts().incidents(),
        entry.after().alerts().incidents(),
        (_, before, after) -> {
          if (before == null && after != null) {
            events.add(event(EventKind.INCIDENT_OPENED, after, entry.wallMillis()));
          } else if (before != null && after == null) {
            events.add(event(EventKind.INCIDENT_CLOSED, before, entry.wallMillis()));
          }
        });
  }

  private static Event.Builder event(EventKind kind, Incident incident, long now) {
    List<String> machines = incident.machines().stream().distinct().toList();
    return Event.of(kind)
        .subject(incident.id())
        .node(machines.size() == 1 ? machines.getFirst() : "")
        .services(incident.services())
        .text(incident.last().summary())
        .details(machines)
        .durationMillis(Math.max(0, now - incident.sinceMillis()));
  }
}
