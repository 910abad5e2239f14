package io.discovery.timeline.core.derive;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The incidents of a cluster without notifications. One lasts from the failure of an instance until
 * its service has no failed instance.
 */
final class Outages {
  /** The start of an incident that was open before the first entry. */
  private static final long UNKNOWN = Long.MAX_VALUE;

  /** In place of a start: the failed instances are new, or their absence is planned. */
  private static final long NOT_OPEN = -1;

  /**
   * What an entry has done to a service.
   *
   * @param unplanned whether it has changed an instance that was expected to work
   */
  record Step(
      String service,
      List<String> machines,
      long failedBefore,
      long failed,
      boolean unplanned,
      Event.Counts before,
      Event.Counts counts) {}

  /** By folded name, for the services that have failed instances; ms since the epoch. */
  private final Map<String, Long> starts = new HashMap<>();

  private final List<Event.Builder> found = new ArrayList<>();

  boolean isOpen(String folded) {
    return starts.containsKey(folded);
  }

  void follow(String folded, Step step, long now) {
    long start = starts.getOrDefault(folded, step.failedBefore() > 0 ? UNKNOWN : NOT_OPEN);
    if (start == NOT_OPEN && step.unplanned() && step.failed() > step.failedBefore()) {
      start = now;
      found.add(event(EventKind.INCIDENT_OPENED, step));
    } else if (start != NOT_OPEN && step.before().healthy() > 0 && step.counts().healthy() == 0) {
      found.add(event(EventKind.INCIDENT_ESCALATED, step));
    }
    if (step.failed() > 0) {
      starts.put(folded, start);
      return;
    }
    starts.remove(folded);
    if (start != NOT_OPEN) {
      found.add(event(EventKind.INCIDENT_CLOSED, step).durationMillis(Math.max(0, now - start)));
    }
  }

  /** Returns the events since the last call. */
  List<Event.Builder> take() {
    if (found.isEmpty()) {
      return List.of();
    }
    List<Event.Builder> taken = List.copyOf(found);
    found.clear();
    return taken;
  }

  /** Forgets everything, because entries were left out. */
  void clear() {
    starts.clear();
    found.clear();
  }

  private static Event.Builder event(EventKind kind, Step step) {
    Event.Counts counts = step.counts();
    return IncidentEvents.onMachines(Event.of(kind), step.machines())
        .service(step.service())
        .text(step.service() + ": " + counts.healthy() + " of " + counts.total() + " healthy");
  }
}
