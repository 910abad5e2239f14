package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.MapDiff;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The events of the notifier's incidents: one for each message, with its subject and contacts. */
final class IncidentEvents {
  private IncidentEvents() {}

  static void add(EntryEvents events) {
    AppliedEntry entry = events.entry;
    Map<String, AlertMessage> messages = new LinkedHashMap<>();
    if (entry.command() instanceof AlertCommands.Decide decided
        && entry.result() instanceof Command.Result.Done) {
      decided.messages().forEach(each -> messages.put(each.incident(), each));
    } else if (entry.command() instanceof AlertCommands.Delivery delivery) {
      addFailure(delivery, events);
    }
    MapDiff.between(
        AlertState.in(entry.before()).incidents(),
        AlertState.in(entry.after()).incidents(),
        (id, before, after) -> addChange(before, after, messages.remove(id), events));
    messages.values().forEach(each -> events.add(event(EventKind.INCIDENT_UPDATED, each, events)));
  }

  private static void addChange(
      @Nullable Incident before,
      @Nullable Incident after,
      @Nullable AlertMessage message,
      EntryEvents events) {
    EventKind kind;
    if (before == null || after == null) {
      kind = before == null ? EventKind.INCIDENT_OPENED : EventKind.INCIDENT_CLOSED;
    } else if (after.last().urgent() && !before.last().urgent()) {
      kind = EventKind.INCIDENT_ESCALATED;
    } else if (message != null || !Set.copyOf(before.machines()).containsAll(after.machines())) {
      kind = EventKind.INCIDENT_UPDATED;
    } else {
      return;
    }
    Incident incident = Objects.requireNonNull(after == null ? before : after);
    String unsent =
        kind == EventKind.INCIDENT_UPDATED
            ? "it has spread to further machines; no message yet"
            : incident.last().summary();
    // A machine that has recovered finds the message which says so.
    List<String> machines =
        Stream.of(after, before)
            .filter(Objects::nonNull)
            .flatMap(each -> each.machines().stream())
            .toList();
    events.add(
        onMachines(Event.of(kind), machines)
            .subject(incident.id())
            .services(incident.services())
            .text(message == null ? unsent : text(message))
            .durationMillis(Math.max(0, events.entry.wallMillis() - incident.sinceMillis())));
  }

  private static void addFailure(AlertCommands.Delivery delivery, EntryEvents events) {
    AlertState.Failure failure = delivery.failure();
    for (AlertMessage each : AlertState.in(events.entry.before()).outbox()) {
      if (failure != null && each.id().equals(delivery.message())) {
        String text =
            "%s has not reached %s, and is %s: %s"
                .formatted(
                    each.subject(),
                    delivery.contact(),
                    delivery.finished() ? "given up" : "tried again",
                    failure.text());
        events.add(event(EventKind.INCIDENT_UNDELIVERED, each, events).text(text));
      }
    }
  }

  private static Event.Builder event(EventKind kind, AlertMessage message, EntryEvents events) {
    Incident open = AlertState.in(events.entry.before()).incidents().get(message.incident());
    return onMachines(Event.of(kind), open == null ? List.of() : open.machines())
        .subject(message.incident())
        .services(message.services())
        .text(text(message));
  }

  private static String text(AlertMessage message) {
    return message.subject()
        + (message.contacts().isEmpty()
            ? "; no contact gets this message"
            : "; message to " + String.join(", ", message.contacts()));
  }

  static Event.Builder onMachines(Event.Builder event, List<String> names) {
    List<String> machines = names.stream().distinct().toList();
    return event.node(machines.size() == 1 ? machines.getFirst() : "").details(machines);
  }
}
