package io.discovery.templates;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.TemplateService;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.values.FoldedNames;
import java.util.List;

/** Tells the agent of a drained instance whether a balancer may still use that instance. */
record PoolEndpoints(AgentParts agent, Pools pools) {
  /** The files of this agent. */
  interface Pools {
    List<String> with(String datacenter, List<InstanceKey> instances);
  }

  void addTo(Routes routes) {
    routes
        .at("", Route.Scope.ANY_AGENT)
        .get(
            TemplateService.POOLS,
            Permission.DIAGNOSTICS,
            this::files,
            "Lists this agent's rendered files that still contain a given instance.");
    routes
        .at("", Route.Scope.CLUSTER)
        .get(
            TemplateService.IN_USE,
            Permission.SERVICE_READ,
            this::inUse,
            "Reports whether a node's rendered files still contain a given instance.");
  }

  private void files(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    exchange.json(ownFiles(exchange.query()));
  }

  /** For other datacenters, which can ask only servers and may not see the paths. */
  private void inUse(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    Query query = exchange.query();
    String node = query.text("node");
    if (node.isEmpty() || node.equalsIgnoreCase(agent.node())) {
      exchange.json(!ownFiles(query).isEmpty());
      return;
    }
    String target =
        TemplateService.POOLS
            + TemplateService.query(query.text("in"), query.text("of"), query.all("id"));
    exchange.after(
        agent.remoteAgents().ask(node, target),
        body -> exchange.json(!Json.readList(body, String.class).isEmpty()));
  }

  private List<String> ownFiles(Query query) {
    String node = FoldedNames.fold(query.text("of"));
    return pools.with(
        query.text("in").isEmpty() ? agent.datacenter() : query.text("in"),
        query.all("id").stream().map(id -> new InstanceKey(node, id)).toList());
  }
}
