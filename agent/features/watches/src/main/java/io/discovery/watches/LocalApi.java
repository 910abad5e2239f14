package io.discovery.watches;

import io.discovery.acl.Credential;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.command.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Calls this agent's own API without a socket. The caller waits, and may be interrupted. */
final class LocalApi {
  /** Largest response, bytes; a handler gets all of it at once. */
  private static final int MAX_ANSWER = 8 << 20;

  private final RequestForwarder relay;
  private final String node;
  private volatile boolean denied;
  private final List<ForwardedRequest.Header> headers;

  /**
   * @param node name of this agent's node
   */
  LocalApi(RequestForwarder relay, String node) {
    this(relay, node, List.of());
  }

  private LocalApi(RequestForwarder relay, String node, List<ForwardedRequest.Header> headers) {
    this.headers = headers;
    this.relay = relay;
    this.node = node;
  }

  /** The same API for the holder of a token. */
  LocalApi with(Credential.Token token) {
    return new LocalApi(
        relay, node, List.of(new ForwardedRequest.Header("X-Consul-Token", token.secret())));
  }

  /** Whether the last answer was a denial. Any thread. */
  boolean isDenied() {
    return denied;
  }

  String node() {
    return node;
  }

  /** Sends a request. Every status other than 200 and 404 is a failure. */
  Response ask(String method, String target, String body) throws IOException, InterruptedException {
    byte[] sent = body.getBytes(StandardCharsets.UTF_8);
    CompletableFuture<ForwardedResponse> asked =
        relay.ask(new ForwardedRequest(method, target, headers, sent, node));
    try {
      ForwardedResponse answered = asked.get();
      byte[] whole = answered.body().whole(MAX_ANSWER).toCompletableFuture().get();
      Response answer =
          new Response(answered.status(), whole, index(answered), /* filtered= */ false, null);
      denied = answer.status() == 403;
      if (answer.status() != 200 && answer.status() != 404) {
        throw new IOException(answer.text().strip());
      }
      return answer;
    } catch (InterruptedException e) {
      asked.cancel(false);
      throw e;
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new IOException(String.valueOf(cause.getMessage()), cause);
    }
  }

  private static long index(ForwardedResponse answered) {
    for (ForwardedRequest.Header each : answered.headers()) {
      if (each.name().equalsIgnoreCase(Response.INDEX)) {
        return Long.parseUnsignedLong(each.value());
      }
    }
    return 0;
  }
}
