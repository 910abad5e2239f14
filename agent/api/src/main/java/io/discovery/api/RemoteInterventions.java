package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.Check;
import io.discovery.catalog.NodeEntry;
import io.discovery.catalog.Registry;
import io.discovery.catalog.Service;
import io.discovery.catalog.Versioned;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code /v1/operator/maintenance/NODE} and {@code /v1/operator/weight/NODE}: {@link
 * InterventionEndpoints} on any node. A server checks the client's permission and passes the
 * request to the node's agent, which stores the decision and ends it in time.
 */
record RemoteInterventions(Registry registry, RemoteAgentRequests remoteAgents) {
  private static final List<String> PARAMETERS =
      List.of("enable", "reason", "author", "for", "weight");

  /** Of the instance with the id in {@code service}, or else of the whole node. */
  void maintenance(HttpExchange exchange) {
    String id = exchange.query().text("service");
    relay(exchange, id, id.isEmpty() ? "maintenance" : "service/maintenance/");
  }

  void weight(HttpExchange exchange) {
    String id = exchange.query().text("service");
    if (id.isEmpty()) {
      throw HttpProblem.bad("Missing service ID: write ?service= and the id of an instance");
    }
    relay(exchange, id, "service/weight/");
  }

  private void relay(HttpExchange exchange, String id, String path) {
    String name = exchange.tail("Missing node name");
    NodeEntry node = registry.node(name).orElse(null);
    Versioned<Service> service = node == null ? null : node.services().get(id);
    exchange.require(
        service == null
            ? Requirement.write(Resource.NODE, name)
            : new Requirement.Instance(name, service.value().name(), false));
    if (node == null) {
      throw HttpProblem.notFound(
          "no node \"" + name + "\"; discovery catalog nodes lists the nodes");
    }
    if (service == null && !id.isEmpty()) {
      throw HttpProblem.notFound(
          "node \"%s\" has no service with the id \"%s\"; /v1/catalog/node/NODE lists them"
              .formatted(name, id));
    }
    if (!node.checks().containsKey(Check.SERF_HEALTH)) {
      throw HttpProblem.bad(
          "node \"%s\" has no agent; change its checks with /v1/catalog/register".formatted(name));
    }
    StringBuilder target = new StringBuilder("/v1/agent/" + path + encoded(id) + "?");
    for (String each : PARAMETERS) {
      target.append(each).append('=').append(encoded(exchange.query().text(each))).append('&');
    }
    exchange.after(
        remoteAgents.put(node.node().value().name(), target.toString()),
        _ -> exchange.answer(ResponseContent.EMPTY));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
