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
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.LogText;
import io.discovery.gossip.Member;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent/join} and {@code force-leave}: changes the membership of the datacenter. */
public record MembershipEndpoints(AgentParts agent) implements Endpoints {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");

  /** Many times a write takes. A member must also be removable while there is no leader. */
  private static final long RETIRE_SECONDS = 3;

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
    CompletionStage<?> left =
        prune ? retireAndPrune(exchange, node) : agent.gossip().forceLeave(node, false);
    exchange.answerAfter(agent.noted(left, Command.Note.FORCE_LEAVE, node, exchange.origin()));
  }

  /** Gossip forgets a member long before its instances expire, so it need not know the name. */
  private CompletionStage<?> retireAndPrune(HttpExchange exchange, String node) {
    Command retire =
        new ExpectedCommands.Retire(
            node, exchange.request().caller().toString(), /* alsoRunning= */ true);
    return agent
        .catalog()
        .submit(retire, exchange.secret(), exchange.origin())
        .thenApply(applied -> applied.result() instanceof Command.Result.Done)
        .toCompletableFuture()
        .orTimeout(RETIRE_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> notRetired(node))
        .thenCompose(retired ->
            retired && member(node).isEmpty() ? prune(node).exceptionally(_ -> null) : prune(node));
  }

  private static boolean notRetired(String node) {
    LOG.log(
        System.Logger.Level.WARNING,
        "the servers may still expect a removed member node="
            + LogText.value(node)
            + "; run \"discovery retire\" with its name on a server");
    return false;
  }

  /**
   * Removes a member, and its node from the catalog. The leader would also remove the node, but
   * only after the client has its answer.
   */
  private CompletionStage<@Nullable Void> prune(String node) {
    Optional<Member.Status> known = member(node).map(Member::status);
    CompletionStage<@Nullable Void> requested = agent.gossip().forceLeave(node, true);
    if (known.filter(it -> it == Member.Status.FAILED || it == Member.Status.LEFT).isPresent()) {
      return requested.thenCompose(_ -> deregister(node));
    }
    // This agent may still consider a member alive that the leader knows to have failed, and if it
    // started after the failure, it does not know the member at all. So the catalog counts, too.
    List<Topic> topics = List.of(new Topic.OfNode(node));
    return agent
        .catalog()
        .fetch(topics)
        .handle((_, _) -> health(agent.catalog().published(topics), node))
        .thenApply(health -> health.filter(it -> known.isEmpty() || it == CheckStatus.CRITICAL))
        .thenCompose(stale -> stale.isPresent() ? deregister(node) : requested);
  }

  private Optional<Member> member(String node) {
    return agent.gossip().members().stream().filter(each -> each.name().equals(node)).findAny();
  }

  private CompletionStage<@Nullable Void> deregister(String node) {
    return agent.catalog().submit(new Command.DeregisterNode(node)).handle((_, _) -> null);
  }

  /** The health of a node's agent in the catalog; empty if it has none, or if no server answers. */
  private static Optional<CheckStatus> health(@Nullable PublishedState known, String node) {
    return Optional.ofNullable(known)
        .flatMap(it -> it.snapshot().registry().node(node))
        .map(each -> each.checks().get(Check.SERF_HEALTH))
        .map(check -> check.value().status());
  }
}
