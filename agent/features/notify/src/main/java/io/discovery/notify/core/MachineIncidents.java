package io.discovery.notify.core;

import io.discovery.catalog.alerts.Incident;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.core.Notification.Item;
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
  private static final int NAMED = 3;
  private static final int SERVICES_LISTED = 50;

  /**
   * From this many unreachable machines on, if they are a quarter of all, the network is likely.
   */
  private static final int MANY = 3;

  private final Decisions out;
  private final Signals signals;
  private final Registry registry;
  private final long now;
  private final Timing timing;

  MachineIncidents(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
    registry = out.state.registry();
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
    signals.machines.forEach(
        (name, signal) -> {
          if (isBad(name) && !reported.contains(name)) {
            since.put(name, signal.since(now, timing));
          }
        });
    List<String> due = Batch.due(now, since, timing.hold(), timing);
    if (!due.isEmpty()) {
      long first = since.values().stream().mapToLong(Long::longValue).min().orElse(now);
      out.begin(Incident.Kind.MACHINES, due, first, report(due, ""));
    }
  }

  private boolean isBad(String name) {
    Signal signal = signals.machines.get(name);
    NodeEntry node = registry.nodes().get(name);
    return signal != null
        && signal.isBad(now, timing)
        && node != null
        && !Health.isInMaintenance(node)
        && !out.state.rolling().isRebooting(name, now);
  }

  private void follow(Incident incident) {
    List<String> unrecovered =
        incident.members().stream().filter(each -> !hasRecovered(each)).toList();
    List<String> bad = unrecovered.stream().filter(this::isBad).toList();
    int back = incident.members().size() - unrecovered.size();
    if (unrecovered.isEmpty()) {
      end(incident);
    } else if (back > 0 && !bad.isEmpty() && isSettled(incident)) {
      // Those that are back leave the incident, so that their next failure is reported.
      out.report(
          incident.withMembers(unrecovered),
          Event.UPDATE,
          report(bad, "%d of %d machines are back; ".formatted(back, incident.members().size())));
    } else if (!bad.isEmpty() && out.isReminderDue(incident)) {
      out.report(incident, Event.REMINDER, report(bad, ""));
    }
  }

  /** Whether no further member is about to return. */
  private boolean isSettled(Incident incident) {
    return incident.members().stream()
        .map(signals.machines::get)
        .allMatch(
            each ->
                each == null
                    || each.isBad(now, timing)
                    || now - each.changedAt() >= timing.grace());
  }

  /** A machine has recovered once its services have, too, or have had their time for that. */
  private boolean hasRecovered(String name) {
    Signal signal = signals.machines.get(name);
    NodeEntry node = registry.nodes().get(name);
    if (node != null && Health.isInMaintenance(node)) {
      return false;
    }
    return signal == null
        || (signal.isClear(now, timing)
            && signals.on(name).entrySet().stream()
                .noneMatch(
                    each ->
                        each.getValue().isFailing()
                            && signals.isExplainedByMachine(
                                now, each.getKey(), each.getValue(), timing)));
  }

  private void end(Incident incident) {
    long back = incident.sinceMillis();
    SortedSet<String> stillFailing = new TreeSet<>();
    List<String> present = new ArrayList<>();
    for (String name : incident.members()) {
      Signal signal = signals.machines.get(name);
      back = Math.max(back, signal == null ? now - timing.hold() : signal.changedAt());
      registry
          .node(name)
          .ifPresent(
              node -> {
                present.add(node.node().value().name());
                Health.failingServices(node).forEach(each -> stillFailing.add(each.name()));
              });
    }
    String after = Phrases.duration(back - incident.sinceMillis());
    List<String> names = present.isEmpty() ? incident.members() : present;
    String verb =
        present.isEmpty()
            ? (names.size() == 1 ? "was removed" : "were removed")
            : (names.size() == 1 ? "is back" : "are back");
    out.end(
        incident,
        "%s %s after %s".formatted(Phrases.list(names, NAMED), verb, after),
        stillFailing.isEmpty()
            ? List.of()
            : List.of(
                "These services still fail: " + Phrases.list(stillFailing, SERVICES_LISTED) + "."));
  }

  private Report report(List<String> names, String beginning) {
    List<Item> items = new ArrayList<>();
    SortedSet<String> services = new TreeSet<>();
    int unreachable = 0;
    boolean flapping = true;
    for (String name : names) {
      NodeEntry node = registry.nodes().get(name);
      Signal signal = signals.machines.get(name);
      if (node != null && signal != null) {
        items.add(
            new Item(
                node.node().value().name(),
                "",
                "",
                signal.since(now, timing),
                Health.critical(node, "")));
        node.services().values().forEach(each -> services.add(each.value().name()));
        unreachable += Health.isUnreachable(node) ? 1 : 0;
        flapping &= !signal.isSteady(now, timing);
      }
    }
    services.remove(Risk.SERVICE);
    List<String> unanswered = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String service : services) {
      Health.Count count = Health.count(registry, service);
      if (count.answering() == 0 && count.down() > 0) {
        unanswered.add(service);
      } else if (count.answering() > 0) {
        others.add(
            "%s (%d still answer%s)"
                .formatted(service, count.answering(), count.answering() == 1 ? "s" : ""));
      }
    }
    List<String> notes = new ArrayList<>();
    if (!unanswered.isEmpty()) {
      notes.add("Nobody answers for: " + Phrases.list(unanswered, SERVICES_LISTED) + ".");
    }
    if (!others.isEmpty()) {
      notes.add("Affected services: " + Phrases.list(others, SERVICES_LISTED) + ".");
    }
    names.forEach(name -> notes.addAll(RestartNotes.of(out.state, name, _ -> true)));
    String effect =
        unanswered.isEmpty()
            ? (others.isEmpty() ? "" : "; " + Phrases.list(others, 2))
            : "; nobody answers for " + Phrases.list(unanswered, NAMED);
    return new Report(
        beginning + cause(items, unreachable, flapping) + effect,
        !unanswered.isEmpty() && !flapping,
        List.copyOf(services),
        items,
        notes);
  }

  private String cause(List<Item> items, int unreachable, boolean flapping) {
    String names = Phrases.list(items.stream().map(Item::node).toList(), NAMED);
    String verb = items.size() == 1 ? " is " : " are ";
    if (flapping) {
      return names + verb + "flapping";
    }
    int all = registry.nodes().size();
    if (unreachable >= MANY && 4 * unreachable >= all) {
      return "%d of %d machines are unreachable: probably the network has failed"
          .formatted(unreachable, all);
    }
    if (unreachable == items.size()) {
      return names + verb + "unreachable";
    }
    List<String> checks =
        items.stream()
            .flatMap(each -> each.checks().stream())
            .map(each -> each.id())
            .distinct()
            .toList();
    return names + verb + "failing: " + Phrases.list(checks, NAMED);
  }
}
