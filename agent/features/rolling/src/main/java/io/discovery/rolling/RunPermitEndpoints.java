package io.discovery.rolling;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.LeaderRelay;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.rolling.core.RunPermits;
import io.discovery.rolling.part.RollingState;
import io.discovery.runtime.Scheduler;
import java.time.Duration;

/** {@code /v1/rolling/permit}: the leader's {@link RunPermits}, on the event loop of handlers. */
record RunPermitEndpoints(Scheduler scheduler, AgentParts agent, RunPermits permits)
    implements Endpoints {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/rolling/", Route.Scope.CLUSTER)
        .put("permit/", Permission.NODE_WRITE, this::request, "Asks for an extra Puppet run.")
        .delete("permit/", Permission.NODE_WRITE, this::release, "Returns an unused permit.");
  }

  static String target(String node) {
    return "/v1/rolling/permit/" + PercentEncoding.encode(node);
  }

  static String target(String node, String turn, boolean early) {
    return target(node) + "?turn=" + PercentEncoding.encode(turn) + (early ? "&early" : "");
  }

  private void request(HttpExchange exchange) {
    String node = node(exchange);
    String turn = exchange.query().line("turn", RollingState.MAX_TEXT);
    boolean early = exchange.query().has("early");
    new LeaderRelay(agent, TIMEOUT)
        .answer(
            exchange,
            "PUT",
            target(node, turn, early),
            () ->
                exchange.json(
                    permits.request(
                        agent.state(),
                        node,
                        turn,
                        early,
                        scheduler.nanos(),
                        agent.catalog().wallTimes().clusterTime(scheduler.millis()))));
  }

  private void release(HttpExchange exchange) {
    String node = node(exchange);
    new LeaderRelay(agent, TIMEOUT)
        .answer(
            exchange,
            "DELETE",
            target(node),
            () -> {
              permits.release(node);
              exchange.json(true);
            });
  }

  private static String node(HttpExchange exchange) {
    String node = exchange.tail("Missing node name");
    exchange.require(Requirement.write(Resource.NODE, node));
    // Agents repeat the request while they wait; the turn that follows is recorded.
    exchange.setAudited(false);
    return node;
  }
}
