package io.discovery.api.parts;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.ResponseContent;
import java.time.Duration;

/** Answers, on any server, a request that only the leader can decide. */
public record LeaderRelay(AgentParts agent, Duration timeout) {
  /** Marks a relayed request, so that servers which disagree about the leader do not loop. */
  private static final String RELAYED = "relayed";

  /**
   * Runs the step if this server leads. Otherwise asks the leader in its own name, after it has
   * checked the client; the answer must fit into one part of a forwarded response.
   *
   * @param target path and query for the leader
   */
  public void answer(HttpExchange exchange, String method, String target, Runnable here) {
    ServerView.Server leader =
        agent.servers().servers().stream().filter(ServerView.Server::leads).findAny().orElse(null);
    if (leader != null && leader.id().equals(agent.servers().self())) {
      here.run();
    } else if (leader == null || exchange.query().has(RELAYED)) {
      throw HttpProblem.noLeader();
    } else {
      String query =
          (target.contains("?") ? "&" : "?")
              + RELAYED
              + (exchange.query().has("pretty") ? "&pretty" : "");
      exchange.after(
          agent.ask(leader, method, target + query, timeout),
          answer -> {
            byte[] body = answer.body().content();
            exchange.answer(
                answer.status() == 200
                    ? ResponseContent.json(body)
                    : new ResponseContent(answer.status(), ResponseContent.Kind.TEXT, body)
                        .withRefusal(answer.code()));
          });
    }
  }
}
