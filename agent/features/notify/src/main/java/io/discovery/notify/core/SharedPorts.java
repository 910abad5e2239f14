package io.discovery.notify.core;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.notify.core.Signals.InstanceId;
import io.discovery.notify.part.Incident;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Instances with the same machine and port are one program, such as a Puppet server with its three
 * services. If they fail together, the incident of one service also reports the others. For one
 * step.
 */
final class SharedPorts {
  private record Port(String node, int number) {}

  private final Decisions out;
  private final Signals signals;

  /** By instance, the folded names of the services that its incident also reports. */
  private final Map<InstanceId, Set<String>> others = new HashMap<>();

  SharedPorts(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
  }

  /**
   * Removes the instances that the incident of another service reports.
   *
   * @param bad the failing instances, by folded name of their service
   */
  void merge(Map<String, Map<InstanceId, Signal>> bad) {
    List<Incident> open = out.incidents(Incident.Kind.SERVICE);
    Map<String, Map<InstanceId, Signal>> unreported = new TreeMap<>(bad);
    open.forEach(each -> unreported.remove(FoldedNames.fold(each.services().getFirst())));
    for (Incident each : open) {
      String service = FoldedNames.fold(each.services().getFirst());
      Map<Port, InstanceId> reporters = new HashMap<>();
      add(bad.getOrDefault(service, Map.of()).keySet().stream(), reporters);
      // The other services recover a moment before or after it.
      add(
          each.members().stream()
              .map(member -> InstanceId.ofMember(service, member))
              .filter(this::isUnrecovered),
          reporters);
      // A service that no message has named needs an incident of its own.
      each.services().stream()
          .map(name -> unreported.get(FoldedNames.fold(name)))
          .filter(Objects::nonNull)
          .forEach(failing -> failing.keySet().removeIf(key -> joins(key, reporters)));
    }
    Map<Port, InstanceId> reporters = new HashMap<>();
    for (Map<InstanceId, Signal> failing : unreported.values()) {
      failing.keySet().removeIf(key -> joins(key, reporters));
      add(failing.keySet().stream(), reporters);
    }
  }

  /** The folded names of the other services that a message about these instances reports. */
  List<String> of(Set<InstanceId> reported) {
    return reported.stream()
        .flatMap(each -> others.getOrDefault(each, Set.of()).stream())
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isUnrecovered(InstanceId key) {
    Signal signal = signals.instances.get(key);
    return signal != null && !signal.isClear(out.now, out.timing);
  }

  private void add(Stream<InstanceId> instances, Map<Port, InstanceId> reporters) {
    instances.forEach(key -> port(key).ifPresent(port -> reporters.putIfAbsent(port, key)));
  }

  /** An incident that only flaps would never report the total outage of another service. */
  private boolean joins(InstanceId key, Map<Port, InstanceId> reporters) {
    InstanceId reporter = port(key).map(reporters::get).orElse(null);
    if (reporter == null || out.isUnreportedOutage(key.service(), 2 * out.timing.batched())) {
      return false;
    }
    others.computeIfAbsent(reporter, _ -> new HashSet<>()).add(key.service());
    return true;
  }

  private Optional<Port> port(InstanceId key) {
    return Optional.ofNullable(signals.view().nodes().get(key.node()))
        .filter(_ -> !out.isSilenced(key))
        .map(node -> node.services().get(key.id()))
        .map(service -> new Port(key.node(), service.value().port()))
        .filter(port -> port.number() > 0);
  }
}
