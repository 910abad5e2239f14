package io.discovery.api;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Lets the leader answer a request that only it can answer. The server that received the request
 * has checked its client, and asks the leader in its own name. The answer must fit into one part of
 * a forwarded response.
 */
final class LeaderRelay {
  /** Marks a relayed request, so that servers which disagree about the leader do not loop. */
  private static final String RELAYED = "relayed";

  private final ServerView servers;
  private final String node;

  /**
   * @param node name of this agent's node
   */
  LeaderRelay(ServerView servers, String node) {
    this.servers = servers;
    this.node = node;
  }

  /**
   * Runs the step if this server leads, and sends the request to the leader otherwise.
   *
   * @param target path and query for the leader; the query must not be empty
   */
  void onLeader(
      HttpExchange exchange, String method, String target, Duration timeout, HttpExchange.Step here)
      throws IOException {
    ServerView.Server leader =
        servers.servers().stream().filter(ServerView.Server::leads).findAny().orElse(null);
    if (leader != null && leader.id().equals(servers.self())) {
      here.run();
    } else if (leader == null || exchange.query().has(RELAYED)) {
      throw new HttpProblem(500, CatalogReadHandler.NO_LEADER);
    } else {
      String query = "&" + RELAYED + (exchange.query().has("pretty") ? "&pretty" : "");
      ForwardedRequest request =
          new ForwardedRequest(method, target + query, List.of(), new byte[0], node);
      exchange.after(
          servers.ask(leader.address(), request, timeout),
          answer -> exchange.answer(content(answer)));
    }
  }

  private static ResponseContent content(ForwardedResponse answer) {
    ResponseContent.Kind kind =
        answer.status() == 200 ? ResponseContent.Kind.JSON : ResponseContent.Kind.TEXT;
    return new ResponseContent(answer.status(), kind, answer.body().content());
  }
}
