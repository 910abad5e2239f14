package io.discovery.api.parts;

import io.discovery.api.http.Authentication;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Request;
import io.discovery.api.json.Json;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Requests of an agent to its own API, which passes them on to a server if it must. A request that
 * is not answered in time fails, and is cancelled. Any thread.
 *
 * @param node name of this agent's node
 */
public record OwnApi(RequestForwarder forwarder, String node) {
  /** Several times the longest answer that agents ask for: a list of 5,000 machines. */
  private static final int MAX_BYTES = 32 << 20;

  /** A whole response. */
  public record Answer(int status, byte[] body) {
    public String text() {
      return new String(body, StandardCharsets.UTF_8);
    }

    /** The body; any status other than 200 is thrown as an {@link HttpProblem}. */
    public byte[] ok() {
      if (status != 200) {
        throw new HttpProblem(status, text());
      }
      return body;
    }
  }

  /** Sends a request without a body, in the agent's own name. */
  public CompletableFuture<Answer> send(String method, String target, Duration timeout) {
    return send(new ForwardedRequest(method, target, List.of(), new byte[0], node), timeout);
  }

  private CompletableFuture<Answer> send(ForwardedRequest request, Duration timeout) {
    CompletableFuture<ForwardedResponse> asked = forwarder.ask(request);
    return asked
        .thenCompose(
            it -> it.body().whole(MAX_BYTES).thenApply(body -> new Answer(it.status(), body)))
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> asked.cancel(false));
  }

  /** Reads what the caller can do without: the result is empty after any failure. */
  public <T> CompletableFuture<Optional<T>> find(String target, Class<T> type, Duration timeout) {
    return send("GET", target, timeout)
        .thenApply(answer -> Optional.of(Json.read(answer.ok(), type)))
        .exceptionally(_ -> Optional.empty());
  }

  /** Reads as the client of the exchange would, with the token that it has sent. */
  public CompletableFuture<Answer> getFor(HttpExchange exchange, String target, Duration timeout) {
    Request client = exchange.request();
    var token =
        new ForwardedRequest.Header(
            Authentication.TOKEN.toString(), Authentication.clientSecret(exchange));
    return send(
        new ForwardedRequest(
            "GET", target, List.of(token), new byte[0], node, "", client.caller(), client.via()),
        timeout);
  }
}
