package io.discovery.fleet;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.fleet.part.FleetState;
import io.discovery.runtime.Scheduler;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code /v1/fleet/puppet}: which configuration version each machine runs. */
record VersionsEndpoint(AgentParts agent, Scheduler scheduler) implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/fleet/", Route.Scope.CLUSTER)
        .get(
            "puppet",
            Permission.NODE_READ,
            this::versions,
            "The machines by Puppet's configuration version.");
  }

  private void versions(HttpExchange exchange) {
    agent.whenCurrent(exchange, () -> answer(exchange));
  }

  private void answer(HttpExchange exchange) {
    Snapshot state = agent.state();
    String node = exchange.query().text("node");
    String service = exchange.query().text("service");
    if (!service.isEmpty()) {
      exchange.require(Requirement.read(Resource.SERVICE, service));
    }
    Stream<String> registered =
        state.registry().nodes().values().stream()
            .filter(each -> hasAgent(state, each) && (service.isEmpty() || runs(each, service)))
            .map(each -> each.node().value().name());
    Stream<String> absent =
        (service.isEmpty() ? Expectations.absent(state) : Expectations.absent(state, service))
            .stream()
                .map(each -> each.node().name())
                .filter(name -> state.registry().findNode(name) == null)
                .distinct();
    List<String> nodes =
        Stream.concat(registered, absent)
            .filter(name -> node.isEmpty() || node.equalsIgnoreCase(name))
            .filter(name -> exchange.shows(Requirement.read(Resource.NODE, name)))
            .toList();
    exchange.json(
        new MachineVersions(state, scheduler.millis() / 1000, showsDetails(exchange)).of(nodes));
  }

  /** Whether the node is that of an agent, which can report. */
  static boolean hasAgent(Snapshot state, NodeEntry node) {
    return node.checks().containsKey(Check.SERF_HEALTH)
        || FleetState.in(state).of(node.node().value().name()).reported() > 0;
  }

  private static boolean runs(NodeEntry node, String service) {
    return node.services().values().stream()
        .anyMatch(each -> each.value().name().equalsIgnoreCase(service));
  }

  /** Those who could read {@code /v1/agent/puppet} of the machine, there or by {@code ?node=}. */
  private Predicate<String> showsDetails(HttpExchange exchange) {
    Permissions granted = exchange.grant().effective();
    String asked = Objects.requireNonNullElse(exchange.request().originNode(), agent.node());
    boolean ofAll = granted.readsRegistry() && granted.allows(new Requirement.Diagnostics(asked));
    return node -> ofAll || granted.allows(new Requirement.Diagnostics(node));
  }
}
