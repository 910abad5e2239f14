package io.discovery.api.parts;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.ResponseContent;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.Failures;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Requests data from agents of other nodes that only they have: the routes of {@link
 * Route.Scope#ANY_AGENT}. Any thread.
 *
 * @param forwarder forwards a request to the agent of a node
 * @param localNode name of this agent's node
 */
public record RemoteAgentRequests(RequestForwarder forwarder, String localNode) {
  /**
   * Timeout, s. Short, because clients send these requests to find a fault, and the requested agent
   * may be the faulty one.
   */
  private static final long TIMEOUT_SECONDS = 1;

  /** Timeout of a change, which the agent first writes to its disk, s. */
  private static final long WRITE_TIMEOUT_SECONDS = 10;

  private static final int GATEWAY_TIMEOUT = 504;

  /** If the request names another node, answers with the response of its agent and returns true. */
  public boolean answers(HttpExchange exchange) {
    String node = exchange.query().text("node");
    if (node.isEmpty()
        || node.equalsIgnoreCase(localNode)
        || exchange.request().isFromRemoteAgent()) {
      return false;
    }
    exchange.after(
        ask(node, exchange.request().uri()),
        answer -> exchange.answer(ResponseContent.json(answer)));
    return true;
  }

  /**
   * Completes with the JSON that the agent of a node answers; fails with {@link HttpProblem} if the
   * agent refuses or does not answer.
   *
   * @param target path and query
   */
  public CompletableFuture<byte[]> ask(String node, String target) {
    return send(node, ForwardedRequest.about(node, target, localNode), TIMEOUT_SECONDS);
  }

  /** Like {@link #ask}, for a change. Only on a server, which has checked the client. */
  public CompletableFuture<byte[]> put(String node, String target) {
    ForwardedRequest change =
        new ForwardedRequest("PUT", target, List.of(), new byte[0], localNode, node);
    return send(node, change, WRITE_TIMEOUT_SECONDS);
  }

  private CompletableFuture<byte[]> send(String node, ForwardedRequest request, long seconds) {
    CompletableFuture<ForwardedResponse> pending = forwarder.ask(request);
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    var _ =
        pending
            .copy()
            .orTimeout(seconds, TimeUnit.SECONDS)
            .whenComplete((response, failure) -> {
              pending.cancel(false);
              if (response == null) {
                answer.completeExceptionally(
                    noAnswer(node, CommandFailure.codeOf(failure), reason(failure, seconds)));
              } else {
                complete(node, response, answer);
              }
            });
    return answer;
  }

  private static void complete(
      String node, ForwardedResponse response, CompletableFuture<byte[]> answer) {
    byte[] body = response.body().content();
    if (response.about().isEmpty()) {
      response.body().drop();
      answer.completeExceptionally(
          noAnswer(
              node,
              RefusalCode.OTHER,
              "no server has a connection to that agent, or a server runs an older version of"
                  + " discovery"));
    } else if (response.status() == 200) {
      answer.complete(body);
    } else {
      answer.completeExceptionally(
          new HttpProblem(
              response.status(), response.code(), new String(body, StandardCharsets.UTF_8)));
    }
  }

  private static HttpProblem noAnswer(String node, RefusalCode code, String why) {
    return new HttpProblem(
        GATEWAY_TIMEOUT, code, "the agent of " + node + " did not answer (" + why + ")");
  }

  private static String reason(@Nullable Throwable failure, long seconds) {
    return Failures.cause(failure) instanceof TimeoutException
        ? "timeout after " + seconds + "s"
        : Failures.reason(failure);
  }
}
