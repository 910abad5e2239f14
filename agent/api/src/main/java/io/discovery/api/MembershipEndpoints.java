package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Command;
import io.discovery.catalog.Topic;
import io.discovery.gossip.Member;
import io.discovery.serf.Gossip;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent/join} and {@code force-leave}: changes the membership of the datacenter. */
final class MembershipEndpoints {
  private final Gossip gossip;
  private final CatalogAccess catalog;
  private final DatacenterEndpoints datacenters;

  MembershipEndpoints(Gossip gossip, CatalogAccess catalog, DatacenterEndpoints datacenters) {
    this.datacenters = datacenters;
    this.gossip = gossip;
    this.catalog = catalog;
  }

  void join(HttpExchange exchange) {
    String address = exchange.tail("Missing address: write /v1/agent/join/HOST");
    if (exchange.query().flag("wan")) {
      datacenters.join(exchange, address);
    } else {
      exchange.after(gossip.join(address), _ -> exchange.answer(ResponseContent.EMPTY));
    }
  }

  void forceLeave(HttpExchange exchange) {
    String node = exchange.tail();
    boolean prune = exchange.query().flag("prune");
    CompletionStage<?> left = prune ? prune(node) : gossip.forceLeave(node, false);
    exchange.after(left, _ -> exchange.answer(ResponseContent.EMPTY));
  }

  /**
   * Removes a member, and its node from the catalog. The leader would also remove the node, but
   * only after the client has its answer.
   */
  private CompletionStage<@Nullable Void> prune(String node) {
    boolean known = false;
    boolean failed = false;
    for (Member each : gossip.members()) {
      if (each.name().equals(node)) {
        known = true;
        failed = each.status() == Member.Status.FAILED || each.status() == Member.Status.LEFT;
      }
    }
    CompletionStage<@Nullable Void> requested = gossip.forceLeave(node, true);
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
    return catalog.submit(new Command.DeregisterNode(node)).handle((_, _) -> null);
  }

  /** The health of a node's agent in the catalog; null if it has none, or if no server answers. */
  private CompletionStage<@Nullable CheckStatus> health(String node) {
    List<Topic> topics = List.of(new Topic.OfNode(node));
    return catalog
        .fetch(topics)
        .handle(
            (_, _) -> {
              PublishedState known = catalog.published(topics);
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
