package io.discovery.notify.core;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.alerts.Incident;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.rolling.Turn;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.core.Notification.Item;
import io.discovery.notify.core.Signals.InstanceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One incident for each service with instances that fail although their machines do not. */
final class ServiceIncidents {
  private static final int NODES_NAMED = 3;

  private final Decisions out;
  private final Signals signals;
  private final Registry registry;
  private final long now;
  private final Timing timing;

  /** By node, so that a step reads the checks of a machine once, not for each of its services. */
  private final Map<String, Set<String>> outOfService = new HashMap<>();

  ServiceIncidents(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
    registry = out.state.registry();
    now = out.now;
    timing = out.timing;
  }

  void decide() {
    Map<String, Map<InstanceId, Signal>> bad = new TreeMap<>();
    signals.instances.forEach(
        (key, signal) -> {
          if (isRunOfFailedRestart(key)) {
            signal.explain(now);
          }
          if (signal.isBad(now, timing)
              && !signal.isExplained(now, timing)
              && isInService(key)
              && !signals.isExplainedByMachine(now, key, signal, timing)) {
            bad.computeIfAbsent(key.service(), _ -> new LinkedHashMap<>()).put(key, signal);
          }
        });
    for (Incident incident : out.incidents(Incident.Kind.SERVICE)) {
      String service = FoldedNames.fold(incident.services().getFirst());
      Map<InstanceId, Signal> ofService = bad.remove(service);
      follow(incident, service, ofService == null ? Map.of() : ofService);
    }
    bad.forEach(
        (service, failing) -> {
          List<InstanceId> due = due(failing);
          if (!due.isEmpty() && !out.isFull()) {
            Map<InstanceId, Signal> reported = new LinkedHashMap<>();
            due.forEach(key -> reported.put(key, failing.get(key)));
            long since =
                reported.values().stream()
                    .mapToLong(each -> each.since(now, timing))
                    .min()
                    .orElse(now);
            out.begin(
                Incident.Kind.SERVICE,
                due.stream().map(InstanceId::member).toList(),
                since,
                report(service, reported));
          }
        });
  }

  /** A restart that fails makes its Puppet run fail. The message about the service covers both. */
  private boolean isRunOfFailedRestart(InstanceId key) {
    NodeEntry node = registry.nodes().get(key.node());
    if (node == null || !out.state.rolling().holding().contains(key.node())) {
      return false;
    }
    List<Check> critical = Health.critical(node, key.id());
    return !critical.isEmpty()
        && critical.stream().allMatch(check -> check.type().equals(Check.PUPPET))
        && out.state.rolling().of(key.node()).turns().stream()
            .anyMatch(
                turn ->
                    turn.state() == Turn.State.FAILED && !turn.instances().containsKey(key.id()));
  }

  private List<InstanceId> due(Map<InstanceId, Signal> failing) {
    Map<InstanceId, Long> since = new LinkedHashMap<>();
    failing.forEach((key, signal) -> since.put(key, signal.since(now, timing)));
    return Batch.due(now, since, timing.hold(), timing);
  }

  private void follow(Incident incident, String service, Map<InstanceId, Signal> bad) {
    List<InstanceId> members =
        incident.members().stream().map(each -> InstanceId.ofMember(service, each)).toList();
    List<InstanceId> unrecovered = members.stream().filter(each -> !hasRecovered(each)).toList();
    Set<String> wanted = new LinkedHashSet<>();
    unrecovered.forEach(each -> wanted.add(each.member()));
    bad.forEach(
        (key, signal) -> {
          if (now - signal.since(now, timing) >= timing.hold()
              && wanted.size() < Decisions.MAX_MEMBERS) {
            wanted.add(key.member());
          }
        });
    if (wanted.isEmpty()) {
      out.end(incident, recovery(incident, service), List.of());
      return;
    }
    Incident next = incident.withMembers(List.copyOf(wanted));
    if (!bad.isEmpty() && hasChangedSeverity(incident, service, bad, unrecovered)) {
      out.report(next, Event.UPDATE, report(service, bad));
    } else if (!bad.isEmpty() && out.isReminderDue(incident)) {
      out.report(next, Event.REMINDER, report(service, bad));
    } else if (!next.equals(incident)) {
      out.change(next);
    }
  }

  /** Only when all instances have settled, so that a stop or start of all is one change. */
  private boolean hasChangedSeverity(
      Incident incident,
      String service,
      Map<InstanceId, Signal> bad,
      List<InstanceId> unrecovered) {
    boolean settled =
        bad.values().stream()
                .allMatch(each -> each.isSteady(now, timing) && !each.isFlapping(now, timing))
            && unrecovered.stream().allMatch(each -> bad.containsKey(each) || !isRecovering(each));
    if (!settled
        || incident.last().urgent() == (Health.count(registry, service).answering() == 0)) {
      return false;
    }
    // If a machine took the last instance along, the machine's own message says so.
    return incident.last().urgent()
        || bad.values().stream()
            .anyMatch(each -> each.changedAt() + timing.hold() > incident.last().timeMillis());
  }

  private boolean isRecovering(InstanceId key) {
    Signal signal = signals.instances.get(key);
    return signal != null && !signal.isBad(now, timing) && !signal.isClear(now, timing);
  }

  /** An instance in maintenance, or on a failing machine, is not known to work. */
  private boolean hasRecovered(InstanceId key) {
    Signal signal = signals.instances.get(key);
    Signal machine = signals.machines.get(key.node());
    NodeEntry node = registry.nodes().get(key.node());
    boolean exists = node != null && node.services().containsKey(key.id());
    return (signal == null || signal.isClear(now, timing))
        && (!exists || (isInService(key) && (machine == null || machine.isClear(now, timing))));
  }

  private boolean isInService(InstanceId key) {
    NodeEntry node = registry.nodes().get(key.node());
    return node != null
        && node.services().containsKey(key.id())
        && !outOfService
            .computeIfAbsent(key.node(), _ -> Health.outOfService(node))
            .contains(key.id());
  }

  private String recovery(Incident incident, String service) {
    String name = incident.services().getFirst();
    Health.Count count = Health.count(registry, service);
    int all = count.down() + count.answering();
    String after = Phrases.duration(now - timing.hold() - incident.sinceMillis());
    return registry.service(service).isEmpty()
        ? "%s was removed after %s".formatted(name, after)
        : "%s has recovered after %s: %d of %d answer"
            .formatted(name, after, count.answering(), all);
  }

  private Report report(String service, Map<InstanceId, Signal> failing) {
    String name = registry.service(service).map(ServiceEntry::name).orElse(service);
    List<Item> items = new ArrayList<>();
    failing.forEach(
        (key, signal) ->
            registry
                .node(key.node())
                .ifPresent(
                    node ->
                        items.add(
                            new Item(
                                node.node().value().name(),
                                name,
                                key.id(),
                                signal.since(now, timing),
                                Health.critical(node, key.id())))));
    String nodes = Phrases.list(items.stream().map(Item::node).distinct().toList(), NODES_NAMED);
    if (failing.values().stream().noneMatch(each -> each.isSteady(now, timing))) {
      String quiet =
          "No further message follows until the service has been stable for "
              + Phrases.duration(timing.grace())
              + ".";
      return new Report(
          name + " is flapping on " + nodes, false, List.of(name), items, List.of(quiet));
    }
    Health.Count count = Health.count(registry, service);
    int all = count.down() + count.answering();
    String summary =
        count.answering() == 0
            ? "%s: nobody answers, %d of %d down (%s)".formatted(name, count.down(), all, nodes)
            : "%s: %d of %d down (%s), %d still answer%s"
                .formatted(
                    name,
                    count.down(),
                    all,
                    nodes,
                    count.answering(),
                    count.answering() == 1 ? "s" : "");
    List<String> notes = new ArrayList<>();
    if (failing.values().stream().anyMatch(each -> each.isFlapping(now, timing))) {
      notes.add(
          "The service is flapping. No further message follows until it has been stable for "
              + Phrases.duration(timing.grace())
              + ".");
    }
    failing.keySet().stream()
        .map(InstanceId::node)
        .distinct()
        .forEach(
            node -> notes.addAll(RestartNotes.of(out.state, node, it -> it.concerns(service))));
    return new Report(summary, count.answering() == 0, List.of(name), items, notes);
  }
}
