package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Level;
import io.discovery.catalog.AclRule.Resource;
import java.io.IOException;

/**
 * {@code /v1/agent/caller}: who the client is and what it may change, so that a program offers only
 * the actions that will be allowed. Asking is no violation: nothing is logged or counted.
 */
record CallerEndpoint(AgentInfo.Identity agent, PageSettings page) {
  /** The parameters {@code key}, {@code node} and {@code service} name objects of interest. */
  void describe(HttpExchange exchange) {
    exchange.authenticated(/* forWrite= */ true, () -> answer(exchange));
  }

  private void answer(HttpExchange exchange) throws IOException {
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
            : new Requirement.Instance(node.isEmpty() ? agent.nodeName() : node, service, false);
    JsonText out =
        exchange
            .json()
            .object()
            .text("Client", exchange.request().caller().toString())
            .text("Node", agent.nodeName())
            .text("Datacenter", agent.datacenter())
            .flag("ACLs", exchange.access().settings().acls())
            .flag("ReadOnly", readOnly)
            .flag("ValuesHidden", readOnly && !page.showValues())
            .name("Writes")
            .object()
            .flag("Key", allows(exchange, ofKey))
            .flag("Node", allows(exchange, ofNode))
            .flag("Service", allows(exchange, ofService))
            .flag("Operator", allows(exchange, Requirement.write(Resource.OPERATOR, "")));
    exchange.answer(ResponseContent.json(out.end().end()));
  }

  private static boolean allows(HttpExchange exchange, Requirement write) {
    return !exchange.request().isReadOnly() && exchange.grant().effective().allows(write);
  }
}
