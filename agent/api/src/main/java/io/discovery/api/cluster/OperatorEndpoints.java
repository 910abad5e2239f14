package io.discovery.api.cluster;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.OperatorJson.RaftJson;
import io.discovery.api.model.OperatorJson.RaftServer;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.catalog.Command;
import java.util.List;
import java.util.Map;

/** {@code /v1/operator/raft}: the servers of the Raft cluster. */
public record OperatorEndpoints(AgentParts agent) implements Endpoints {
  /** Version of Consul's Raft protocol, which its tools print. */
  private static final String PROTOCOL = "3";

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/operator/raft/", Route.Scope.CLUSTER)
        .get(
            "configuration",
            Permission.OPERATOR_READ,
            this::configuration,
            "Servers in the Raft configuration.")
        .delete("peer", Permission.OPERATOR_WRITE, this::remove, "Removes a server from Raft.")
        .post(
            "transfer-leader",
            Permission.OPERATOR_WRITE,
            this::transfer,
            "Makes another server the leader.")
        .put(
            "transfer-leader",
            Permission.OPERATOR_WRITE,
            this::transfer,
            "Makes another server the leader.");
  }

  private void configuration(HttpExchange exchange) {
    List<RaftServer> all =
        agent.servers().servers().stream()
            .map(it ->
                new RaftServer(it.id(), it.node(), it.address(), it.leads(), PROTOCOL, it.votes()))
            .toList();
    exchange.json(new RaftJson(all, agent.state().index()));
  }

  private void remove(HttpExchange exchange) {
    String id = exchange.query().text("id");
    String address = exchange.query().text("address");
    if (id.isEmpty() && address.isEmpty()) {
      throw HttpProblem.bad(
          "Must specify either ?id with the server's ID or ?address with IP:port of peer to"
              + " remove");
    }
    if (!id.isEmpty() && !address.isEmpty()) {
      throw HttpProblem.bad("Must specify only one of ?id or ?address");
    }
    List<ServerView.Server> found =
        agent.servers().servers().stream()
            .filter(each -> id.isEmpty() ? each.address().equals(address) : each.id().equals(id))
            .toList();
    if (found.isEmpty()) {
      String what = id.isEmpty() ? "address \"" + address : "id \"" + id;
      throw new HttpProblem(500, what + "\" was not found in the Raft configuration");
    }
    if (found.size() > 1) {
      throw HttpProblem.bad(
          "%d servers have the address \"%s\"; choose one with ?id="
              .formatted(found.size(), address));
    }
    ServerView.Server server = found.getFirst();
    exchange.answerAfter(
        agent.noted(
            agent.servers().remove(server.id()),
            Command.Note.REMOVE_PEER,
            server.node(),
            exchange.origin()));
  }

  private void transfer(HttpExchange exchange) {
    exchange.after(
        agent.noted(
            agent.servers().transfer(exchange.query().text("id")),
            Command.Note.TRANSFER,
            "",
            exchange.origin()),
        _ -> exchange.json(Map.of("Success", true)));
  }
}
