package io.discovery.web;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;

/**
 * {@code /v1/agent/caller}: who the client is and what it may change, so that a program offers only
 * the actions that will be allowed. Asking is no violation: nothing is logged or counted.
 */
record CallerEndpoint(AgentParts agent) implements Endpoints {
  private record CallerJson(
      String client,
      String node,
      String datacenter,
      boolean acls,
      boolean readOnly,
      boolean valuesHidden,
      Writes writes) {}

  private record Writes(boolean key, boolean node, boolean service, boolean operator) {}

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .get(
            "caller",
            Permission.NONE,
            this::describe,
            "Who the client is, and what it may change.");
  }

  /** The parameters {@code key}, {@code node} and {@code service} name objects of interest. */
  private void describe(HttpExchange exchange) {
    exchange.authenticated(/* forWrite= */ true, () -> answer(exchange));
  }

  private void answer(HttpExchange exchange) {
    Query query = exchange.query();
    boolean readOnly = exchange.request().isReadOnly();
    String node = query.text("node");
    String service = query.text("service");
    Requirement ofKey =
        query.has("key")
            ? Requirement.write(Resource.KEY, query.text("key"))
            : new Requirement.Any(Resource.KEY, Level.WRITE);
    Requirement ofNode =
        node.isEmpty()
            ? new Requirement.Any(Resource.NODE, Level.WRITE)
            : Requirement.write(Resource.NODE, node);
    Requirement ofService =
        service.isEmpty()
            ? new Requirement.Any(Resource.SERVICE, Level.WRITE)
            : new Requirement.Instance(node.isEmpty() ? agent.node() : node, service, false);
    Writes writes =
        new Writes(
            allows(exchange, ofKey),
            allows(exchange, ofNode),
            allows(exchange, ofService),
            allows(exchange, Requirement.write(Resource.OPERATOR, "")));
    exchange.json(
        new CallerJson(
            exchange.request().caller().toString(),
            agent.node(),
            agent.datacenter(),
            exchange.access().settings().acls(),
            readOnly,
            readOnly && !agent.settings().page().showValues(),
            writes));
  }

  private static boolean allows(HttpExchange exchange, Requirement write) {
    return !exchange.request().isReadOnly() && exchange.grant().effective().allows(write);
  }
}
