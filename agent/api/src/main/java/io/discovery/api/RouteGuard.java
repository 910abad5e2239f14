package io.discovery.api;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Requirement;
import io.discovery.api.catalog.HealthEndpoints;
import io.discovery.api.http.Authentication;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import java.util.List;
import java.util.Objects;

/** Checks the permission of a route before it runs. Belongs to one event loop. */
record RouteGuard(Authentication authentication) {

  private static final String KEYS = "/v1/kv/";

  /** Runs the step if the client may use the route. */
  void admit(Route row, HttpExchange exchange, Runnable then) {
    boolean ofAcls =
        row.pattern().startsWith("/v1/acl/") || row.pattern().startsWith("/v1/agent/token/");
    // Policies for certificates exist without ACLs.
    boolean ofPolicies = row.pattern().startsWith("/v1/acl/polic") && !row.method().equals("PUT");
    if (ofAcls && !ofPolicies && !authentication.access().settings().acls()) {
      throw new HttpProblem(401, HttpProblem.NO_ACL);
    }
    if (row.permission() == Permission.NONE && !ofAcls) {
      then.run();
      return;
    }
    boolean privileged =
        !exchange.request().method().equals("GET") || row.permission().isConfidential();
    authentication.authenticate(
        exchange,
        privileged || HealthEndpoints.OF_MONITORS.contains(row.pattern()),
        () -> {
          check(row.permission(), exchange);
          exchange.setAudited(privileged);
          then.run();
        });
  }

  private void check(Permission permission, HttpExchange exchange) {
    if (permission == Permission.ACL_BOOTSTRAP) {
      if (!exchange.grant().mayBootstrap()) {
        throw HttpProblem.denied(
            exchange.request().caller()
                + " may not create the first token; run the command as root on a server");
      }
      return;
    }
    exchange.requireKnownToken();
    List<Requirement> alternatives =
        permission.alternatives(authentication.node(), authentication.access().settings().acls());
    for (Requirement each : alternatives) {
      if (exchange.grant().permitted().allows(each)) {
        return;
      }
    }
    if (!alternatives.isEmpty()) {
      exchange.require(narrowed(alternatives.getFirst(), exchange));
    }
  }

  /** The refusal of a machine proposes a policy, which must not be one for all keys. */
  private Requirement narrowed(Requirement lacking, HttpExchange exchange) {
    AccessSettings settings = authentication.access().settings();
    String path = Objects.requireNonNullElse(exchange.request().path(), "");
    if (!settings.certnames() || settings.acls() || !path.startsWith(KEYS)) {
      return lacking;
    }
    String key = PercentEncoding.decodePath(path.substring(KEYS.length()));
    return exchange.query().has("recurse") || exchange.query().has("keys")
        ? new Requirement.Prefix(lacking.resource(), key, lacking.level())
        : new Requirement.Named(lacking.resource(), key, lacking.level());
  }
}
