package io.discovery.api.agent;

import io.discovery.acl.Requirement;
import io.discovery.api.http.ConsulErrorTexts;
import io.discovery.api.http.HttpExchange;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.document.Problem;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.parser.ParseResult;
import java.util.function.Function;

/**
 * Checks that a client may change a service or check of this agent, and whatever the change
 * replaces.
 */
record LocalWrites(HttpExchange exchange, LocalView view) {
  /** The definition in a request's body; refuses the request with these words if it is invalid. */
  static <T> T accepted(ParseResult<T> parsed, Function<Problem, String> words) {
    return switch (parsed) {
      case ParseResult.Accepted<T> accepted -> accepted.value();
      case ParseResult.Refused<T> refused ->
          throw ConsulErrorTexts.refusal(refused.problems(), words);
    };
  }

  /**
   * For a change of the service with that id. One that is unknown here may be the agent's own, and
   * belongs to the node.
   */
  void service(String id) {
    Service known = view.services().get(id);
    exchange.requireLocalWrite(known == null ? "" : known.name());
  }

  /** For a change of the check with that id; one that does not exist requires nothing. */
  void check(String id) {
    Check known = view.checks().get(id);
    if (known != null || view.pending().containsKey(id)) {
      service(known == null ? "" : known.serviceId());
    }
  }

  void register(ServiceDefinition definition) {
    definition.checks().forEach(each -> check(each.id()));
    if (view.services().containsKey(definition.service().id())) {
      service(definition.service().id());
    }
    exchange.requireLocalWrite(definition.service().name());
  }

  void register(CheckDefinition definition) {
    check(definition.id());
    service(definition.serviceId());
  }

  /**
   * Whether the service is unknown and the client may not write the node, so that a deregistration
   * has nothing to do.
   */
  boolean isGone(String id, String node) {
    return !view.services().containsKey(id)
        && !exchange.grant().effective().allows(Requirement.write(AclRule.Resource.NODE, node));
  }
}
