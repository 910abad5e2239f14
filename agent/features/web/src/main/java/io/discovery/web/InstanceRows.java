package io.discovery.web;

import io.discovery.api.model.InstanceHealthJson;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.web.HealthSummary.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The instances of a machine or a service, so that no client derives their states from checks. */
record InstanceRows(Snapshot state, boolean onlyPassing) {
  /** The servers' own service, whose check is that of their membership. */
  static final String SERVERS = "consul";

  /** An empty name selects all; one of the two is not empty. */
  List<InstanceHealthJson> of(String node, String service) {
    return (service.isEmpty() ? servicesOn(node) : Stream.of(service))
        .flatMap(name -> rows(ServiceHealth.of(state, name, onlyPassing), node))
        .toList();
  }

  private Stream<String> servicesOn(String node) {
    return Stream.concat(
            state.registry().node(node).stream()
                .flatMap(each -> each.services().values().stream().map(Versioned::value)),
            Expectations.absentOn(state, node).stream().map(each -> each.service()))
        .map(each -> FoldedNames.fold(each.name()))
        .distinct()
        .sorted();
  }

  private static Stream<InstanceHealthJson> rows(ServiceHealth health, String node) {
    int healthy = health.healthy();
    Map<String, Integer> healthyOn = new HashMap<>();
    health.members().stream()
        .filter(each -> each.state().isHealthy())
        .forEach(each -> healthyOn.merge(each.node(), 1, Integer::sum));
    return health.members().stream()
        .filter(each -> node.isEmpty() || each.node().equalsIgnoreCase(node))
        .map(each -> row(each, healthy, healthyOn.getOrDefault(each.node(), 0)));
  }

  private static InstanceHealthJson row(ServiceHealth.Member of, int healthy, int healthyHere) {
    Service service = of.instance().service().value();
    boolean isHealthy = of.state().isHealthy();
    Status status =
        switch (of.state()) {
          case PASSING -> Status.PASSING;
          case WARNING -> Status.WARNING;
          case OUT_OF_SERVICE -> Status.MAINTENANCE;
          case FAILED, IN_REPAIR, ABSENT -> Status.CRITICAL;
        };
    Stream<Check> checks = of.instance().checks().stream().map(Versioned::value);
    return new InstanceHealthJson(
        of.node(),
        service.name(),
        service.id(),
        status.wireName(),
        of.absence() != null,
        isHealthy,
        of.answered(),
        !service.name().equals(SERVERS)
            && checks.noneMatch(each -> each.serviceId().equals(service.id()) && !each.isPlanned()),
        healthy - (isHealthy ? 1 : 0),
        healthy - healthyHere);
  }
}
