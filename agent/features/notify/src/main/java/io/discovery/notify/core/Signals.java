package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The signals of the machines, instances and services that fail or have failed lately. It looks
 * only at nodes whose entry has changed, so a healthy catalog costs almost nothing.
 */
final class Signals {
  /**
   * An instance.
   *
   * @param node folded name of its node
   * @param service folded name of its service
   */
  record InstanceId(String node, String service, String id) {
    private static final Comparator<InstanceId> ORDER =
        Comparator.comparing(InstanceId::node)
            .thenComparing(InstanceId::service)
            .thenComparing(InstanceId::id);

    /** As a member of an incident. No name contains a tab. */
    String member() {
      return node + "\t" + id;
    }

    static InstanceId ofMember(String service, String member) {
      int tab = member.indexOf('\t');
      return new InstanceId(member.substring(0, tab), service, member.substring(tab + 1));
    }
  }

  final NavigableMap<String, Signal> machines = new TreeMap<>();
  final NavigableMap<InstanceId, Signal> instances = new TreeMap<>(InstanceId.ORDER);

  /** By folded name of a service: that nobody answers for it. */
  private final Map<String, Signal> outages = new HashMap<>();

  /** By folded name of a service whose machine has changed, the latest last. */
  private final SequencedMap<String, List<String>> formerContacts = new LinkedHashMap<>();

  private final Map<String, NodeEntry> seen = new HashMap<>();
  private CatalogView view;

  Signals(boolean onlyPassing) {
    view = new CatalogView(Snapshot.EMPTY, onlyPassing);
  }

  /** The catalog at the last observation. */
  CatalogView view() {
    return view;
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged entry is the same object
  void observe(long now, Snapshot state, Timing timing) {
    CatalogView before = view;
    view = view.at(state);
    if (view != before) {
      view.nodes()
          .forEach((name, node) -> {
            NodeEntry old = seen.put(name, node);
            if (old != node) {
              if (old != null && old.services() != node.services()) {
                rememberContacts(old);
              }
              update(now, name, node, timing);
            }
          });
      if (seen.size() > view.nodes().size()) {
        Set<String> removed = new HashSet<>(seen.keySet());
        removed.removeIf(view.nodes()::containsKey);
        removed.forEach(name -> update(now, name, null, timing));
        removed.forEach(name -> rememberContacts(Objects.requireNonNull(seen.remove(name))));
      }
      observeOutages(now, timing);
    }
    outages.values().removeIf(signal -> signal.isExpired(now, timing));
    machines.values().removeIf(signal -> signal.isExpired(now, timing));
    instances.values().removeIf(signal -> signal.isExpired(now, timing));
  }

  private void rememberContacts(NodeEntry old) {
    for (Versioned<Service> each : old.services().values()) {
      List<String> contacts = Contacts.of(each.value());
      if (!contacts.isEmpty()) {
        formerContacts.putLast(FoldedNames.fold(each.value().name()), contacts);
      }
    }
    while (formerContacts.size() > Decisions.MAX_MEMBERS) {
      formerContacts.pollFirstEntry();
    }
  }

  /** The contacts that a removed service had, if this server has seen them. */
  List<String> formerContacts(String service) {
    return formerContacts.getOrDefault(service, List.of());
  }

  private void observeOutages(long now, Timing timing) {
    Set<String> affected = new HashSet<>(outages.keySet());
    instances.keySet().forEach(each -> affected.add(each.service()));
    machines
        .keySet()
        .forEach(name -> view.servicesOn(name).forEach(it -> affected.add(FoldedNames.fold(it))));
    for (String service : affected) {
      boolean fails = view.isUnanswered(service);
      if (fails || outages.containsKey(service)) {
        outages.computeIfAbsent(service, _ -> new Signal()).set(now, fails, timing);
      }
    }
  }

  /** Whether nobody answers for the service, and since when. */
  Signal outage(String service) {
    Signal signal = outages.get(FoldedNames.fold(service));
    return signal == null ? new Signal() : signal;
  }

  private void update(long now, String name, @Nullable NodeEntry node, Timing timing) {
    boolean fails = node != null && Health.fails(node);
    if (fails || machines.containsKey(name)) {
      Signal machine = machines.computeIfAbsent(name, _ -> new Signal());
      // The restart of a server must not give an absent machine more time.
      machine.set(now - view.absentFor(name), fails, timing);
    }
    Set<InstanceId> failing = new HashSet<>();
    if (node != null && view.absence(name) == null) {
      for (Service each : view.failingServices(name)) {
        InstanceId key = new InstanceId(name, FoldedNames.fold(each.name()), each.id());
        failing.add(key);
        instances.putIfAbsent(key, new Signal());
      }
    }
    on(name)
        .forEach((key, signal) -> {
          signal.set(now, failing.contains(key), timing);
          // Each turn that tries a repair drains the instance, and so interrupts its failure.
          if (node != null
              && node.services().containsKey(key.id())
              && !view.isInService(name, key.id())) {
            signal.forgetFailures();
          }
        });
    Absence absence = view.absence(name);
    if (absence == null ? view.isShutDown(name) : absence.cause() == Absence.Cause.SHUT_DOWN) {
      // Planned stops are no flapping, nor are the services that stop and start with them.
      Stream.concat(Stream.ofNullable(machines.get(name)), on(name).values().stream())
          .forEach(Signal::forgetFailures);
    }
  }

  /** Whether the machine itself works and is not in maintenance, whatever its services do. */
  boolean isBack(long now, String name, Timing timing) {
    Signal machine = machines.get(name);
    NodeEntry node = view.nodes().get(name);
    return node != null
        && !Health.isInMaintenance(node)
        && (machine == null || machine.isClear(now, timing));
  }

  /** The signals of the instances on a machine. */
  Map<InstanceId, Signal> on(String node) {
    return instances.subMap(new InstanceId(node, "", ""), new InstanceId(node + '\0', "", ""));
  }

  /**
   * Whether the machine explains that the instance is not healthy: the machine fails, or has just
   * returned and the instance has not been healthy since.
   */
  boolean isExplainedByMachine(long now, InstanceId key, Signal instance, Timing timing) {
    Signal machine = machines.get(key.node());
    return machine != null
        && (machine.isBad(now, timing)
            || (now - machine.changedAt() < timing.grace()
                && instance.changedAt() <= machine.changedAt() + timing.hold()));
  }
}
