package io.discovery.expected;

import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Command;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Topic;
import io.discovery.gossip.Member;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/expected}: lists absent instances, and retires machines. */
record ExpectedEndpoints(AgentParts agent) implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/expected/", Route.Scope.CLUSTER_OBJECTS)
        .read(
            "absent",
            Permission.SERVICE_READ,
            this::absent,
            "Declared instances whose machines are gone.");
    routes
        .at("/v1/expected/", Route.Scope.CLUSTER)
        .put("retire/", Permission.OPERATOR_WRITE, this::retire, "Retires a machine that is down.");
  }

  private CatalogRead absent(HttpExchange exchange) {
    String service = exchange.query().text("service");
    return service.isEmpty()
        ? CatalogRead.withAbsent(
            new Topic.Services(),
            state ->
                AbsenceJson.Listing.of(Expectations.absent(state), agent.catalog().wallTimes()))
        : CatalogRead.withAbsent(
            new Topic.OfService(service),
            state ->
                AbsenceJson.Listing.of(
                    Expectations.absent(state, service), agent.catalog().wallTimes()));
  }

  private void retire(HttpExchange exchange) {
    String node = exchange.tail("Missing node name");
    String author = exchange.author(ExpectedCommands.Retire.MAX_AUTHOR);
    exchange.after(
        exchange.submit(agent.catalog(), new ExpectedCommands.Retire(node, author)),
        applied -> {
          if (applied.result() instanceof Command.Result.Conflict) {
            throw new HttpProblem(
                404,
                "No machine \"%s\" is registered or absent; \"discovery retire -list\" shows the absent ones"
                    .formatted(node));
          }
          if (applied.result() instanceof Command.Result.Refused(_, String why)) {
            throw new HttpProblem(409, "Cannot retire " + node + ": " + why);
          }
          exchange.after(removeMember(node), _ -> exchange.json(true));
        });
  }

  /** A failed member would stay in the list, and a failed server would count towards the quorum. */
  private CompletionStage<?> removeMember(String node) {
    for (Member each : agent.gossip().members()) {
      if (each.name().equalsIgnoreCase(node)
          && (each.status() == Member.Status.FAILED || each.status() == Member.Status.LEFT)) {
        return agent.gossip().forceLeave(each.name(), /* prune= */ true);
      }
    }
    return CompletableFuture.completedFuture(null);
  }
}
