package io.discovery.notify.core;

import io.discovery.notify.part.AlertMessage;
import io.discovery.runtime.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The messages that one contact has refused. The same answer can mean a bad message or a wrong key,
 * so they are neither dropped nor allowed to block the others: they are skipped, and tried again
 * one incident at a time. Times are in ms.
 */
final class RefusedMessages {
  /** A mail server may block a client that often names an unknown recipient. */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(15);

  private static final class OfIncident {
    /** By id, the oldest first. */
    final SequencedMap<String, AlertMessage> refused = new LinkedHashMap<>();

    /** The ids of those that are not to be tried now. */
    final Set<String> skipped = new HashSet<>();

    String newest = "";
  }

  /** In the order of their next attempts. */
  private final SequencedMap<String, OfIncident> incidents = new LinkedHashMap<>();

  private final Backoff pauses = new Backoff(Outbox.FIRST_PAUSE, LONGEST_PAUSE);
  private long retryAt;

  RefusedMessages(long now) {
    retryAt = now + pauses.next().toMillis();
  }

  /**
   * @param newest id of the newest message of its incident
   */
  void add(AlertMessage message, String newest) {
    OfIncident of = incidents.computeIfAbsent(message.incident(), _ -> new OfIncident());
    of.refused.put(message.id(), message);
    of.skipped.add(message.id());
    of.newest = newest;
  }

  boolean isEmpty() {
    return incidents.isEmpty();
  }

  boolean skips(AlertMessage message) {
    OfIncident of = incidents.get(message.incident());
    return of != null && of.skipped.contains(message.id());
  }

  /**
   * Ends the skipping of the messages whose attempt is due.
   *
   * @param newest the id of the newest message of each incident
   */
  void release(long now, Map<String, String> newest) {
    incidents.forEach((incident, of) -> {
      // A further message makes them obsolete, so they get a last chance before it.
      if (!of.newest.equals(newest.get(incident))) {
        of.skipped.clear();
      }
    });
    if (now >= retryAt && !incidents.isEmpty()) {
      Map.Entry<String, OfIncident> first = incidents.pollFirstEntry();
      first.getValue().skipped.clear();
      incidents.put(first.getKey(), first.getValue());
      retryAt = now + pauses.next().toMillis();
    }
  }

  /** Has all of them tried again, because the cause may be repaired. */
  void releaseAll() {
    incidents.values().forEach(of -> of.skipped.clear());
  }

  void postpone(long until) {
    retryAt = Math.max(retryAt, until);
  }

  /** Removes and returns the older messages of the incident of an accepted one. */
  List<AlertMessage> removeBefore(AlertMessage accepted) {
    OfIncident of = incidents.get(accepted.incident());
    List<AlertMessage> older =
        of == null
            ? List.of()
            : of.refused.values().stream()
                .takeWhile(each -> !each.id().equals(accepted.id()))
                .toList();
    return remove(older::contains);
  }

  /** Removes and returns these messages. */
  List<AlertMessage> remove(Predicate<AlertMessage> which) {
    List<AlertMessage> removed = new ArrayList<>();
    for (OfIncident of : incidents.values()) {
      for (AlertMessage each : of.refused.values().stream().filter(which).toList()) {
        of.refused.remove(each.id());
        of.skipped.remove(each.id());
        removed.add(each);
      }
    }
    incidents.values().removeIf(of -> of.refused.isEmpty());
    return removed;
  }
}
