package io.discovery.api;

import io.discovery.acl.Caller;
import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.Authentication;
import io.discovery.api.http.DnsSelection;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Request;
import io.discovery.api.http.Response;
import io.discovery.api.http.Route;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.os.vertx.VertxInternals;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests that an agent without a catalog cannot answer, and returns the responses
 * unchanged. Belongs to one event loop.
 */
final class RequestForwarding {
  /** Headers that can influence the answer; all others concern only the client and this agent. */
  private static final List<String> HEADERS =
      List.of("Accept", "Accept-Encoding", "Cache-Control", "Content-Type");

  private static final byte[] NOTHING = {};

  private final AgentParts agent;
  private final ReceivedAnswers answers = new ReceivedAnswers();

  /** Bytes that the clients have not received yet. */
  private long bytesInFlight;

  RequestForwarding(AgentParts agent) {
    this.agent = agent;
  }

  /**
   * Whether this agent cannot answer the request; refuses requests that are invalid on any agent.
   */
  boolean mustForward(Route row, HttpExchange exchange) {
    return switch (row.scope()) {
      case AGENT, AGENT_OBJECTS, ANY_AGENT, CLUSTER_BY_COMMANDS -> false;
      case CLUSTER, CLUSTER_OBJECTS ->
          agent.backend().serverForwarder() != null
              && !(row.action() instanceof Route.Action.Read read && isCached(read, exchange));
    };
  }

  private boolean isCached(Route.Action.Read read, HttpExchange exchange) {
    if (!exchange.query().has("stale") && !exchange.query().has("cached")) {
      return false;
    }
    AccessControl access = exchange.access();
    // The client's token may see more than this agent has.
    if (access.settings().acls() && !access.identities().self().withAcls().readsRegistry()) {
      return false;
    }
    ReadOptions options = ReadOptions.of(exchange.query());
    return switch (options.consistency()) {
      case STALE, CACHED ->
          !options.isTooStale(agent.catalog())
              && agent.catalog().canHold(read.reading().of(exchange).topics());
      case LEADER, CONSISTENT -> false;
    };
  }

  void serve(Route row, HttpExchange exchange) {
    boolean ofAgent =
        exchange.access().settings().acls() && !Authentication.isSentByClient(exchange);
    serve(
        row,
        exchange,
        new Destination(servers(), exchange.request().caller(), exchange.secret(), ofAgent));
  }

  /** The servers of this client agent. */
  RequestForwarder servers() {
    return Objects.requireNonNull(agent.backend().serverForwarder());
  }

  /** Forwards a request for another datacenter, as that caller and with that token. */
  void serve(Route row, HttpExchange exchange, RequestForwarder to, Caller caller, String secret) {
    serve(row, exchange, new Destination(to, caller, secret, false));
  }

  /**
   * @param ofAgent whether the token is that of the agent
   */
  private record Destination(
      RequestForwarder forwarder, Caller caller, String secret, boolean ofAgent) {}

  private void serve(Route row, HttpExchange exchange, Destination to) {
    if (exchange.request().hasBody()) {
      int limit =
          row.permission() == Permission.KEY_WRITE || row.permission() == Permission.TRANSACTION
              ? HttpLimits.KV_BODY
              : HttpLimits.BODY;
      exchange.body(limit, body -> ask(row, exchange, body, to));
    } else {
      ask(row, exchange, NOTHING, to);
    }
  }

  private static List<ForwardedRequest.Header> headers(
      Route row, HttpExchange exchange, Destination to) {
    Request request = exchange.request();
    List<ForwardedRequest.Header> headers = new ArrayList<>();
    for (String name : Stream.concat(HEADERS.stream(), row.headers().stream()).toList()) {
      String value = request.getHeader(name);
      if (value != null) {
        headers.add(new ForwardedRequest.Header(name, value));
      }
    }
    headers.add(new ForwardedRequest.Header(Request.FORWARDED_FOR, request.sourceAddress()));
    headers.add(new ForwardedRequest.Header(Authentication.TOKEN.toString(), to.secret()));
    if (to.ofAgent()) {
      headers.add(new ForwardedRequest.Header(Authentication.AGENT_TOKEN, "true"));
    }
    return headers;
  }

  private void ask(Route row, HttpExchange exchange, byte[] body, Destination to) {
    Request request = exchange.request();
    List<ForwardedRequest.Header> headers = headers(row, exchange, to);
    boolean blocks = request.method().equals("GET") && exchange.query().has("index");
    ReceivedAnswers.Body base = blocks ? answers.acquire(request.uri()) : null;
    if (base != null) {
      headers.add(new ForwardedRequest.Header(SentAnswers.BASE, base.ticket()));
    }
    // The server records the request.
    exchange.setAudited(false);
    String node = Objects.requireNonNullElse(request.originNode(), agent.node());
    var asked =
        new ForwardedRequest(
            request.method(),
            AddressTranslation.target(
                exchange, DnsSelection.target(exchange, agent.settings().page().onlyPassing())),
            headers,
            body,
            node,
            "",
            to.caller(),
            null);
    CompletableFuture<ForwardedResponse> answer;
    try {
      answer = to.forwarder().ask(asked);
    } catch (RuntimeException e) {
      release(base);
      throw e;
    }
    exchange.response().onClose(() -> answer.cancel(false));
    CompletableFuture<ForwardedResponse> received = new CompletableFuture<>();
    var _ =
        answer.whenComplete((forwarded, failure) -> {
          release(base);
          if (failure == null) {
            received.complete(forwarded);
          } else if (!answer.isCancelled()) {
            received.completeExceptionally(failure);
          }
        });
    boolean passedOn = exchange.response().encodesWholeBody();
    exchange.after(
        base == null ? received : received.thenCompose(it -> answers.decode(it, base, passedOn)),
        forwarded -> answer(exchange, forwarded));
  }

  private void release(ReceivedAnswers.@Nullable Body base) {
    if (base != null) {
      answers.release(base);
    }
  }

  private void answer(HttpExchange exchange, ForwardedResponse forwarded) {
    Response response = exchange.response();
    if (response.isOver()) {
      forwarded.body().drop();
      return;
    }
    int size = forwarded.body().content().length;
    if (size > HttpLimits.UNCOUNTED_ANSWER && bytesInFlight + size > HttpLimits.ANSWERS_IN_FLIGHT) {
      forwarded.body().drop();
      String why = "the agent is already sending too many large answers";
      // A client would repeat a transaction after 429, although the server may have applied it.
      throw exchange.request().method().equals("GET")
          ? new HttpProblem(429, "read refused: " + why + "; retry later")
          : new HttpProblem(
              500,
              "a server has processed the request, but the answer was dropped, because " + why);
    }
    response.setStatusCode(forwarded.status());
    forwarded.headers().forEach(each -> response.putHeader(each.name(), each.value()));
    if (forwarded.body().continuation() != null) {
      response.begin();
    }
    send(exchange, forwarded.body());
  }

  /** Sends a part, and requests the next part once the client has received it. */
  private void send(HttpExchange exchange, ResponsePart piece) {
    Response response = exchange.response();
    ResponsePart.Continuation rest = piece.continuation();
    int size = piece.content().length;
    bytesInFlight += size;
    Future<Void> sent =
        rest == null
            ? response.end(VertxInternals.wrapped(piece.content()))
            : response.write(VertxInternals.wrapped(piece.content()));
    sent.onComplete(done -> {
      bytesInFlight -= size;
      if (done.failed()) {
        piece.drop();
      } else if (rest != null) {
        next(exchange, rest);
      }
    });
  }

  private void next(HttpExchange exchange, ResponsePart.Continuation rest) {
    var _ =
        rest.next()
            .whenComplete((piece, failure) ->
                exchange.onLoop(() -> {
                  if (failure == null) {
                    send(exchange, piece);
                  } else {
                    // The client must notice that the answer is incomplete.
                    exchange.request().abort();
                  }
                }));
  }
}
