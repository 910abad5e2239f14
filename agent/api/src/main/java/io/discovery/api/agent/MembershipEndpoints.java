package io.discovery.api.agent;

import io.discovery.api.cluster.DatacenterEndpoints;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.gossip.Member;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent/join} and {@code force-leave}: changes the membership of the datacenter. */
public record MembershipEndpoints(AgentParts agent) implements Endpoints {

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .put("join/", Permission.AGENT_WRITE, this::join, "Joins a cluster.")
        .put(
            "force-leave/",
            Permission.OPERATOR_WRITE,
            this::forceLeave,
            "Marks a failed member as left.");
  }

  private void join(HttpExchange exchange) {
    String address = exchange.tail("Missing address: write /v1/agent/join/HOST");
    if (exchange.query().flag("wan")) {
      new DatacenterEndpoints(agent).join(exchange, address);
    } else {
      exchange.answerAfter(agent.gossip().join(address));
    }
  }

  private void forceLeave(HttpExchange exchange) {
    String node = exchange.tail();
    boolean prune = exchange.query().flag("prune");
    CompletionStage<?> left = prune ? prune(node) : agent.gossip().forceLeave(node, false);
    exchange.answerAfter(left);
  }

  /**
   * Removes a member, and its node from the catalog. The leader would also remove the node, but
   * only after the client has its answer.
   */
  private CompletionStage<@Nullable Void> prune(String node) {
    boolean known = false;
    boolean failed = false;
    for (Member each : agent.gossip().members()) {
      if (each.name().equals(node)) {
        known = true;
        failed = each.status() == Member.Status.FAILED || each.status() == Member.Status.LEFT;
      }
    }
    CompletionStage<@Nullable Void> requested = agent.gossip().forceLeave(node, true);
    if (failed) {
      return requested.thenCompose(_ -> deregister(node));
    }
    // This agent may still consider a member alive that the leader knows to have failed, and if it
    // started after the failure, it does not know the member at all. So the catalog counts, too.
    boolean isMember = known;
    return health(node)
        .thenCompose(
            health -> {
              boolean isStale = isMember ? health == CheckStatus.CRITICAL : health != null;
              return isStale ? deregister(node) : requested;
            });
  }

  private CompletionStage<@Nullable Void> deregister(String node) {
    return agent.catalog().submit(new Command.DeregisterNode(node)).handle((_, _) -> null);
  }

  /** The health of a node's agent in the catalog; null if it has none, or if no server answers. */
  private CompletionStage<@Nullable CheckStatus> health(String node) {
    List<Topic> topics = List.of(new Topic.OfNode(node));
    return agent
        .catalog()
        .fetch(topics)
        .handle(
            (_, _) -> {
              PublishedState known = agent.catalog().published(topics);
              return known == null
                  ? null
                  : known
                      .snapshot()
                      .registry()
                      .node(node)
                      .map(each -> each.checks().get(Check.SERF_HEALTH))
                      .map(check -> check.value().status())
                      .orElse(null);
            });
  }
}
