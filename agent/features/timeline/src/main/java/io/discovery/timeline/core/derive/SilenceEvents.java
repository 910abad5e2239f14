package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Silence;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.OperatorAction;
import java.util.List;

/**
 * The events that say why nobody was told. A silence begins and expires without a command, so that
 * is an event of the next entry; the notifier writes one at such a time.
 */
final class SilenceEvents {
  /** The time of the last entry, ms since the epoch; 0 if it is unknown. */
  private long previous;

  /** The silences of the last entry; none of them begins or expires before {@link #next}. */
  private List<Silence> seen = List.of();

  private long next;

  /** Forgets the last entry, because further ones were left out. */
  void clear() {
    previous = 0;
    next = 0;
  }

  @SuppressWarnings("ReferenceEquality") // the list is the same object until it changes
  void addBeginningsAndEnds(EntryEvents events) {
    AppliedEntry entry = events.entry;
    long now = entry.wallMillis();
    if (now == 0) {
      return;
    }
    long since =
        previous > 0 ? previous : now - entry.after().clusterTime() + entry.before().clusterTime();
    previous = now;
    List<Silence> silences = AlertState.in(entry.before()).silences();
    if (silences == seen && since <= now && now < next) {
      return;
    }
    seen = silences;
    next = Long.MAX_VALUE;
    for (Silence each : silences) {
      addIfPassed(OperatorAction.SILENCE_BEGIN, each, each.fromMillis(), since, events);
      addIfPassed(OperatorAction.SILENCE_EXPIRE, each, each.untilMillis(), since, events);
    }
  }

  private void addIfPassed(
      OperatorAction action, Silence silence, long at, long since, EntryEvents events) {
    long now = events.entry.wallMillis();
    if (at > now) {
      next = Math.min(next, at);
    } else if (at > since) {
      Event.Builder event = Event.of(EventKind.OPERATOR_ACTION).subject(action.label());
      events.add(
          onTarget(event, silence.target(), events)
              .text(silence.reason())
              .durationMillis(now - at));
    }
  }

  /** Names the silence beside each failure that it covers, however long ago it has begun. */
  static void addCoveredFailures(EntryEvents events) {
    List<Silence> silences = AlertState.in(events.entry.after()).silences();
    if (silences.isEmpty()) {
      return;
    }
    for (Event failure : events.all().stream().filter(SilenceEvents::isFailure).toList()) {
      List<Silence.Target> targets =
          List.of(
              new Silence.Target(Silence.Kind.SERVICE, failure.service()),
              new Silence.Target(Silence.Kind.NODE, failure.node()));
      silences.stream()
          .filter(each -> each.isActive(failure.millis()) && targets.contains(each.target()))
          .findFirst()
          .ifPresent(silence ->
              events.add(
                  Event.of(EventKind.INCIDENT_SILENCED)
                      .node(failure.node())
                      .services(failure.services())
                      .actor(silence.author())
                      .text(silence.reason())));
    }
  }

  private static boolean isFailure(Event event) {
    return (event.kind() == EventKind.INSTANCE_LEFT || event.kind() == EventKind.INSTANCE_FAILED)
        && (event.cause() == Event.Cause.CHECK || event.cause() == Event.Cause.MACHINE);
  }

  static Event.Builder onTarget(Event.Builder event, Silence.Target target, EntryEvents events) {
    return target.kind() == Silence.Kind.NODE
        ? events.onMachine(event, target.name())
        : event.service(target.name());
  }
}
