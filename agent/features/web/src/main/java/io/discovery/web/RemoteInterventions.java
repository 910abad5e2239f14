package io.discovery.web;

import io.discovery.acl.Requirement;
import io.discovery.api.agent.InterventionEndpoints;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.external.part.ExternalCommands;
import io.discovery.external.part.ExternalState;
import io.discovery.localstate.intervention.Intervention;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/operator/maintenance/NODE} and {@code /v1/operator/weight/NODE}: {@link
 * InterventionEndpoints} on any node. A server checks the client's permission and passes the
 * request to the node's agent, which stores the decision and ends it in time. For an external
 * service, the catalog does both.
 */
record RemoteInterventions(AgentParts agent) implements Endpoints {
  private static final List<String> PARAMETERS =
      List.of("enable", "reason", "author", "for", "weight");

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/operator/", Route.Scope.CLUSTER_OBJECTS)
        .put(
            "maintenance/",
            Permission.CATALOG_WRITE,
            this::maintenance,
            "Begins or ends maintenance on any node.")
        .put("weight/", Permission.SERVICE_WRITE, this::weight, "Sets a DNS weight on any node.");
  }

  /** Of the instance with the id in {@code service}, or else of the whole node. */
  private void maintenance(HttpExchange exchange) {
    String id = exchange.query().text("service");
    relay(
        exchange,
        new Intervention.Key(Intervention.Kind.MAINTENANCE, id),
        id.isEmpty() ? "maintenance" : "service/maintenance/");
  }

  private void weight(HttpExchange exchange) {
    String id = exchange.query().text("service");
    if (id.isEmpty()) {
      throw HttpProblem.bad(
          "Missing service ID: set the parameter \"service\" to the id of an instance");
    }
    relay(exchange, new Intervention.Key(Intervention.Kind.WEIGHT, id), "service/weight/");
  }

  private void relay(HttpExchange exchange, Intervention.Key key, String path) {
    String id = key.serviceId();
    String name = exchange.tail("Missing node name");
    NodeEntry node = agent.state().registry().node(name).orElse(null);
    Versioned<Service> service = node == null ? null : node.services().get(id);
    exchange.require(
        service == null
            ? Requirement.write(Resource.NODE, name)
            : new Requirement.Instance(name, service.value().name(), false));
    if (node == null) {
      throw HttpProblem.notFound(
          "the catalog has no node \"" + name + "\"; \"discovery catalog nodes\" lists the nodes");
    }
    if (service == null && !id.isEmpty()) {
      throw HttpProblem.notFound(
          ("node \"%s\" has no service with the id \"%s\"; /v1/catalog/node/NODE lists the"
                  + " node's services")
              .formatted(name, id));
    }
    if (!node.checks().containsKey(Check.SERF_HEALTH)) {
      ofExternal(exchange, name, key, service == null ? null : service.value());
      return;
    }
    StringBuilder target =
        new StringBuilder("/v1/agent/" + path + PercentEncoding.encode(id) + "?");
    PARAMETERS.forEach(
        each -> target.append(PercentEncoding.target(each + "={}&", exchange.query().text(each))));
    exchange.answerAfter(agent.remoteAgents().put(node.node().value().name(), target.toString()));
  }

  private void ofExternal(
      HttpExchange exchange, String node, Intervention.Key key, @Nullable Service service) {
    if (ExternalState.in(agent.state()).servicesOn(node).isEmpty()) {
      throw HttpProblem.bad(
          "node \"%s\" has no agent, so maintenance and weights cannot be set this way; change the node's checks or weights with /v1/catalog/register"
              .formatted(node));
    }
    Intervention wanted = InterventionEndpoints.requested(key, exchange.query());
    Command command =
        wanted == null
            ? new ExternalCommands.EndIntervention(node, key.checkId(), Intervention.NO_EXPIRY)
            : new ExternalCommands.Intervene(
                node, wanted.check(service), wanted.weight(), wanted.until());
    exchange.after(
        exchange.submit(agent.catalog(), command),
        applied -> {
          if (applied.result() instanceof Command.Result.Refused refused) {
            throw HttpProblem.bad(refused.why());
          }
          exchange.answer(ResponseContent.EMPTY);
        });
  }
}
