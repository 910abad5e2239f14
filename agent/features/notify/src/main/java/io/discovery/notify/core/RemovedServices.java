package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.text.Phrases;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Sends one message when the last declared instance of a service is withdrawn or retired, because
 * that may be a mistake in Puppet's code. The log has which removals are unreported, so a new
 * leader neither loses nor repeats it. Belongs to one thread.
 */
final class RemovedServices {
  private static final int NAMED = 3;
  private static final int LISTED = 50;

  private Map<?, Removal> seen = Map.of();

  /** The latest unreported removal, by folded name of its service. */
  private final Map<String, Removal> latest = new TreeMap<>();

  /** Since when each of these services has had no instance. */
  private final Map<String, Long> since = new TreeMap<>();

  /** The services in the message of the last step, which the log may have refused. */
  private List<String> proposed = List.of();

  private long sentAt;

  @SuppressWarnings("ReferenceEquality") // unchanged removals are the same object
  void observe(long now, Snapshot state, CatalogView view) {
    if (state.expected().removals() != seen) {
      seen = state.expected().removals();
      latest.clear();
      for (Removal each : seen.values()) {
        if (each.unreported() && MachineService.of(each.service()).isEmpty()) {
          latest.merge(
              FoldedNames.fold(each.service()),
              each,
              BinaryOperator.maxBy(Comparator.comparingLong(Removal::millis)));
        }
      }
    }
    if (!latest.keySet().containsAll(proposed)) {
      sentAt = now;
    }
    proposed = List.of();
    since.keySet().removeIf(each -> !latest.containsKey(each) || view.has(each));
    latest.keySet().stream()
        .filter(each -> !view.has(each))
        .forEach(each -> since.putIfAbsent(each, now));
  }

  void decide(Decisions out, Signals signals) {
    Map<String, Long> waiting = new TreeMap<>();
    Map<String, Removal> lost = new TreeMap<>();
    latest.forEach((service, removal) -> {
      Long at = since.get(service);
      if (at != null && lost.size() < Decisions.MAX_SERVICES) {
        lost.put(service, removal);
        if (needsMessage(out, removal)) {
          waiting.put(service, at);
        } else {
          out.settle(service);
        }
      }
    });
    List<String> due = Batch.due(out.now, waiting, out.timing.hold(), out.timing);
    if (due.isEmpty() || out.isFull() || out.now - sentAt < out.timing.betweenNotices()) {
      return;
    }
    proposed = due;
    due.forEach(out::settle);
    lost.keySet().retainAll(due);
    out.notice(
        Collections.min(waiting.values()),
        report(List.copyOf(lost.values())),
        due.stream().flatMap(each -> signals.formerContacts(each).stream()).toList());
  }

  /** The end of an open incident about the service tells of the removal. */
  private static boolean needsMessage(Decisions out, Removal removal) {
    String service = removal.service();
    boolean endsOutage =
        removal.reason() == Removal.Reason.RETIRED
            && out.incidents(Incident.Kind.MACHINES).stream()
                .flatMap(each -> each.reported().unanswered().stream())
                .anyMatch(service::equalsIgnoreCase);
    return !endsOutage
        && out.incidents(Incident.Kind.SERVICE).stream()
            .noneMatch(each -> each.services().getFirst().equalsIgnoreCase(service))
        && !out.silences.cover(List.of(removal.node()), List.of(service));
  }

  private static Decisions.Report report(List<Removal> removals) {
    List<String> services = removals.stream().map(Removal::service).toList();
    List<String> notes =
        new ArrayList<>(removals.stream().limit(LISTED).map(RemovedServices::cause).toList());
    notes.add(
        "If that was not intended, restore the declaration or the machine. No further message"
            + " follows.");
    return new Decisions.Report(
        Phrases.list(services, NAMED) + ": the last instance was removed",
        false,
        services,
        List.of(),
        notes);
  }

  private static String cause(Removal of) {
    return of.reason() == Removal.Reason.RETIRED
        ? "%s: %s was retired (%s).".formatted(of.service(), of.node(), of.author())
        : "%s: %s no longer declares it.".formatted(of.service(), of.node());
  }
}
