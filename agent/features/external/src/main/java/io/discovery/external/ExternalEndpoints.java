package io.discovery.external;

import io.discovery.acl.Caller;
import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.TopicWait;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Service;
import io.discovery.external.ExternalJson.RunnerJson;
import io.discovery.external.ExternalJson.ServiceJson;
import io.discovery.external.core.ExternalAssignments;
import io.discovery.external.part.ExternalService;
import io.discovery.external.part.ExternalState;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code /v1/external}, and the route by which the leader probes a runner.
 *
 * @param runner wakes this agent's runner
 * @param listed all external services and registered checks
 */
record ExternalEndpoints(
    AgentParts agent, Supplier<RunnerJson> runner, Supplier<Stream<ServiceJson>> listed)
    implements Endpoints {
  static final String PROBE = "/v1/agent/external";

  @Override
  public void addTo(Routes routes) {
    routes
        .at(PROBE, Route.Scope.ANY_AGENT)
        .get(
            "",
            Permission.DIAGNOSTICS,
            it -> it.json(runner.get()),
            "Whether this agent can run external checks.");
    routes
        .at("/v1/external/", Route.Scope.CLUSTER)
        .get(
            "services",
            Permission.SERVICE_READ,
            this::services,
            "External services and who checks them.")
        .get(
            "runner/",
            Permission.NODE_WRITE,
            this::assignments,
            "The external checks that a node runs.");
  }

  private void services(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    agent.whenCurrent(exchange, () -> exchange.json(listed.get().toList()));
  }

  /** The definitions may contain secrets. */
  private void assignments(HttpExchange exchange) {
    String node = exchange.tail("Missing node name");
    exchange.require(Requirement.write(Resource.NODE, node));
    if (!(exchange.request().caller() instanceof Caller.Agent)) {
      throw HttpProblem.denied(
          "only the agent of "
              + node
              + " may read its external checks; to list them, run: discovery external");
    }
    TopicWait.then(
        exchange,
        agent.catalog(),
        () -> List.of(new ExternalState.RunnerOf(node)),
        () -> exchange.json(ExternalAssignments.of(agent.state(), node)));
  }

  /** A check that this server has refused is run all the same if another one declares it. */
  static Stream<ServiceJson> all(Snapshot state, List<RegisteredChecks.Refused> refused) {
    Map<String, ExternalState.Entry> entries = ExternalState.in(state).entries();
    return Stream.concat(
        entries.values().stream().map(each -> json(state, each)),
        refused.stream()
            .filter(
                each -> !entries.containsKey(ExternalService.keyOfCheck(each.node(), each.id())))
            .map(each ->
                new ServiceJson(
                    each.node(), "", each.id(), "", List.of(), "", "", RegisteredChecks.REFUSAL)));
  }

  private static ServiceJson json(Snapshot state, ExternalState.Entry entry) {
    ExternalService of = entry.service();
    Service service = of.service();
    return new ServiceJson(
        of.node(),
        service == null ? "" : service.name(),
        service == null ? of.checks().getFirst().id() : service.id(),
        of.file(),
        List.copyOf(entry.declaredBy().keySet()),
        entry.runner(),
        entry.confirmer(),
        problem(state, entry));
  }

  private static String problem(Snapshot state, ExternalState.Entry entry) {
    ExternalService of = entry.service();
    if (ExternalState.hasAgent(state.registry(), of.node())) {
      return "the node has an agent, so the declaration has no effect; declare the service on"
          + " that agent";
    }
    if (!entry.runner().isEmpty() || of.checks().isEmpty()) {
      return "";
    }
    String machines = of.runOn().isEmpty() ? "the servers" : String.join(", ", of.runOn());
    return ("no machine can run the checks: the leader has no answer from any"
            + " candidate (%s)%s")
        .formatted(
            machines,
            of.isLocal()
                ? " that declares the service; to run a script check, a machine needs the same"
                    + " declaration in its own files"
                : "");
  }
}
