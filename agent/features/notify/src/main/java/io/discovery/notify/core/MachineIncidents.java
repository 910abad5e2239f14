package io.discovery.notify.core;

import static io.discovery.notify.core.MachineReport.NAMED;
import static io.discovery.notify.core.MachineReport.SERVICES_LISTED;

import io.discovery.catalog.registry.NodeEntry;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** One incident for the machines that fail together, with the services that they take along. */
final class MachineIncidents {
  private final Decisions out;
  private final Signals signals;
  private final CatalogView view;
  private final MachineReport reports;
  private final long now;
  private final Timing timing;

  MachineIncidents(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
    view = signals.view();
    reports = new MachineReport(out, signals);
    now = out.now;
    timing = out.timing;
  }

  void decide() {
    Set<String> reported = new HashSet<>();
    for (Incident incident : out.incidents(Incident.Kind.MACHINES)) {
      reported.addAll(incident.members());
      follow(incident);
    }
    Map<String, Long> since = new LinkedHashMap<>();
    signals.machines.forEach((name, signal) -> {
      if (!reported.contains(name) && isBad(name) && !isSilenced(name)) {
        since.put(name, signal.since(now, timing));
      }
    });
    List<String> due = due(since);
    if (!due.isEmpty()) {
      long first = due.stream().mapToLong(each -> since.getOrDefault(each, now)).min().orElse(now);
      out.begin(Incident.Kind.MACHINES, due, first, reports.of(due, ""));
    }
  }

  private List<String> due(Map<String, Long> since) {
    Shutdowns shutdowns = new Shutdowns(out, signals);
    Map<String, Long> failed = new LinkedHashMap<>(since);
    failed.replaceAll((name, at) -> view.mayBeRebooting(name) ? shutdowns.failsAt(name, at) : at);
    failed.values().removeIf(at -> at > now);
    SortedSet<String> due = new TreeSet<>(Batch.due(now, failed, timing.hold(), timing));
    if (!due.isEmpty()) {
      since.forEach((name, at) -> {
        if (view.mayBeRebooting(name) && shutdowns.joins(name, at)) {
          due.add(name);
        }
      });
    }
    return due.stream().limit(Decisions.MAX_MEMBERS).toList();
  }

  private boolean isSilenced(String name) {
    return out.silences.cover(List.of(name), view.servicesOn(name));
  }

  private boolean isBad(String name) {
    Signal signal = signals.machines.get(name);
    NodeEntry node = view.nodes().get(name);
    return signal != null
        && signal.isBad(now, timing)
        && node != null
        && !Health.isInMaintenance(node)
        && (view.absence(name) == null || !view.servicesOn(name).isEmpty())
        && !out.isRebooting(name);
  }

  private void follow(Incident incident) {
    List<String> unrecovered =
        incident.members().stream().filter(each -> !hasRecovered(each)).toList();
    List<String> bad = unrecovered.stream().filter(this::isBad).toList();
    if (unrecovered.isEmpty()) {
      end(incident);
      return;
    }
    Incident next = out.refreshed(incident, false);
    if (bad.isEmpty()) {
      showWaiting(incident, unrecovered);
      out.change(next);
      return;
    }
    Report report = reports.of(bad, "");
    out.show(incident, report);
    List<String> remaining = unrecovered.stream().filter(each -> !isLeftToServices(each)).toList();
    if (out.hasUnreportedOutage(next, report, timing.batched())) {
      out.worsen(next.withMembers(unrecovered), report);
    } else if (remaining.size() < incident.members().size() && isSettled(incident)) {
      // Those that are back leave the incident, so that their next failure is reported.
      out.report(
          next.withMembers(remaining),
          Event.UPDATE,
          reports.of(bad, returned(incident, remaining)));
    } else if (out.isNoLongerUrgent(next, report) && isSettled(incident)) {
      out.report(next, Event.UPDATE, report);
    } else if (out.isReminderDue(next)) {
      out.report(next, Event.REMINDER, report);
    } else {
      out.change(next);
    }
  }

  /** Whether the machine is back, and the incidents of its services report their outages. */
  private boolean isLeftToServices(String name) {
    List<String> unanswered = view.servicesOn(name).stream().filter(view::isUnanswered).toList();
    return signals.isBack(now, name, timing)
        && !unanswered.isEmpty()
        && out.incidents(Incident.Kind.SERVICE).stream()
            .flatMap(each -> each.reported().unanswered().stream())
            .toList()
            .containsAll(unanswered);
  }

  private String returned(Incident incident, List<String> remaining) {
    List<String> over =
        incident.members().stream().filter(each -> !remaining.contains(each)).toList();
    boolean areBack = over.stream().allMatch(view.nodes()::containsKey);
    return "%d of %d machines are %s; "
        .formatted(
            over.size(),
            incident.members().size(),
            areBack ? "back" : "back or no longer expected");
  }

  private void showWaiting(Incident incident, List<String> names) {
    List<String> unanswered = incident.services().stream().filter(view::isUnanswered).toList();
    out.show(
        incident,
        "the recovery of "
            + Phrases.list(names, NAMED)
            + " is not confirmed yet"
            + (unanswered.isEmpty()
                ? ""
                : "; nobody answers for " + Phrases.list(unanswered, NAMED)),
        !unanswered.isEmpty());
  }

  /** Whether no further member is about to return. */
  private boolean isSettled(Incident incident) {
    return incident.members().stream()
        .map(signals.machines::get)
        .allMatch(each ->
            each == null || each.isBad(now, timing) || now - each.changedAt() >= timing.grace());
  }

  /**
   * A machine has recovered once its services have, too, or have had their time for that and are
   * answered elsewhere.
   */
  private boolean hasRecovered(String name) {
    Signal signal = signals.machines.get(name);
    NodeEntry node = view.nodes().get(name);
    if ((node != null && Health.isInMaintenance(node))
        || view.servicesOn(name).stream().anyMatch(view::isUnanswered)) {
      return false;
    }
    return signal == null
        || (signal.isClear(now, timing)
            && signals.on(name).entrySet().stream()
                .noneMatch(each ->
                    each.getValue().isFailing()
                        && signals.isExplainedByMachine(
                            now, each.getKey(), each.getValue(), timing)));
  }

  private void end(Incident incident) {
    List<String> expired =
        incident.members().stream().filter(it -> out.hasExpired(it, "")).toList();
    if (!expired.isEmpty()) {
      out.abandon(incident, expired);
      return;
    }
    long back = incident.sinceMillis();
    SortedSet<String> stillFailing = new TreeSet<>();
    List<String> present = new ArrayList<>();
    for (String name : incident.members()) {
      Signal signal = signals.machines.get(name);
      back = Math.max(back, signal == null ? now - timing.hold() : signal.changedAt());
      NodeEntry node = view.nodes().get(name);
      if (node != null) {
        present.add(node.node().value().name());
        view.failingServices(name).forEach(each -> stillFailing.add(each.name()));
      }
    }
    String after = Phrases.duration(back - incident.sinceMillis());
    List<String> gone = incident.members().stream().filter(it -> out.isGone(it, "")).toList();
    if (!gone.isEmpty()) {
      out.endAsGone(
          incident,
          "%s left the cluster after %s".formatted(Phrases.list(gone, NAMED), after)
              + (present.isEmpty() ? "" : "; back: " + Phrases.list(present, NAMED)));
      return;
    }
    List<String> names = present.isEmpty() ? incident.members() : present;
    String verb =
        present.isEmpty()
            ? (names.size() == 1 ? "was removed" : "were removed")
            : (names.size() == 1 ? "is back" : "are back");
    out.end(
        incident,
        "%s %s after %s".formatted(Phrases.list(names, NAMED), verb, after)
            + (stillFailing.isEmpty()
                ? ""
                : "; still failing: " + Phrases.list(stillFailing, NAMED)),
        stillFailing.isEmpty()
            ? List.of()
            : List.of(
                "These services still fail: " + Phrases.list(stillFailing, SERVICES_LISTED) + "."));
  }
}
