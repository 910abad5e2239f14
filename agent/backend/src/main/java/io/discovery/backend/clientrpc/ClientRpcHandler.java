package io.discovery.backend.clientrpc;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.Call;
import io.discovery.rpc.Ids;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.RefusedCall;
import io.discovery.rpc.Reply;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.NextPartRequest;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Scheduler;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Answers the calls of client agents. Any thread; returns at once. */
public final class ClientRpcHandler {
  /**
   * Maximum number of calls in progress, most of which wait for a change: a thousand agents with
   * thirty calls each. One call takes about a kilobyte.
   */
  private static final int MAX_CALLS = 32_768;

  private static final byte[] NOTHING = {};

  private final Scheduler scheduler;
  private final CatalogAccess catalog;
  private final ClientAuthorization authorization;
  private final Supplier<ServerStatus> state;
  private final Consumer<UUID> disconnected;
  private final RequestForwarder api;
  private final BiFunction<PeerIdentity, ForwardedRequest, CompletableFuture<ForwardedResponse>>
      agents;
  private final LocalPolls polls;
  private final PendingResponses pendingResponses;
  private final AtomicInteger inProgress = new AtomicInteger();

  /** A running server never changes its cluster. */
  private volatile @Nullable UUID knownCluster;

  /**
   * @param state returns the state of this server
   * @param api answers forwarded HTTP requests
   * @param agents answers forwarded HTTP requests about the agent of one node
   * @param disconnected receives the ids of agents whose connection broke without a closing
   *     message, as after a killed process
   * @param otherHistory runs for each poll of an agent whose data is from other or reverted servers
   */
  public ClientRpcHandler(
      Scheduler scheduler,
      CatalogAccess catalog,
      ClientAuthorization authorization,
      Supplier<ServerStatus> state,
      RequestForwarder api,
      BiFunction<PeerIdentity, ForwardedRequest, CompletableFuture<ForwardedResponse>> agents,
      Consumer<UUID> disconnected,
      Runnable otherHistory) {
    this.scheduler = scheduler;
    this.catalog = catalog;
    this.authorization = authorization;
    this.state = state;
    this.disconnected = disconnected;
    this.api = api;
    this.agents = agents;
    pendingResponses = new PendingResponses(scheduler);
    polls = new LocalPolls(scheduler, catalog, otherHistory);
  }

  /** Returns what decides on the calls of client agents. */
  public ClientAuthorization authorization() {
    return authorization;
  }

  /** Called when the connection of a client agent broke. */
  public void disconnected(PeerIdentity client) {
    disconnected.accept(client.server());
  }

  /** Answers a call. The caller cancels the result if it no longer waits for it. */
  public CompletionStage<Reply> called(PeerIdentity from, Call call) {
    try {
      return switch (call.method()) {
        case SERVER_STATE -> Reply.done(state.get().toByteArray()).now();
        case NEXT_PART -> nextPart(from, call.body());
        case FORWARD_HTTP -> {
          ForwardedRequest request = ForwardingCodec.decodeRequest(call.body());
          yield limited(
              forward(from, call, request),
              response -> ForwardingCodec.encode(response, tickets(from)),
              response -> response.body().drop());
        }
        case AUTHORIZE ->
            // Until then this server does not know the mode of its cluster.
            catalog.published().snapshot().featureLevel() == 0
                ? Reply.NO_LEADER.now()
                : limited(
                    authorization.answer(scheduler, from, call), Function.identity(), _ -> {});
        case POLL_LOCAL -> poll(from, call);
        default ->
            throw new IllegalArgumentException("a client agent may not send this kind of request");
      };
    } catch (IllegalArgumentException e) {
      return Reply.invalid(e).now();
    }
  }

  private CompletionStage<Reply> poll(PeerIdentity from, Call call) {
    UUID cluster = knownCluster;
    if (cluster == null) {
      cluster = Ids.decodeCluster(state.get().getCluster());
      knownCluster = cluster;
    }
    // An agent would take an empty or outdated catalog for the real one.
    if (!catalog.hasCaughtUp() || catalog.published().snapshot().index() == 0 || cluster == null) {
      return Reply.NO_LEADER.now();
    }
    if (from.client() && authorization.access().settings().acls()) {
      // Without an answer to AUTHORIZE, it would not know that its old tokens read nothing here.
      if (catalog.published().snapshot().featureLevel() == 0
          && !authorization.permissions(from, call).readsRegistry()) {
        return Reply.NO_LEADER.now();
      }
      LocalPolls.decode(call).topics().stream()
          .findFirst()
          .ifPresent(wanted -> authorization.recordPoll(from, call.token(), wanted.topic()));
    }
    return limited(
        polls.answer(
            call, cluster, topic -> authorization.permissions(from, call, topic), tickets(from)),
        Function.identity(),
        _ -> {});
  }

  private CompletableFuture<ForwardedResponse> forward(
      PeerIdentity from, Call call, ForwardedRequest request) {
    if (request.about().isEmpty()) {
      return api.ask(
          from.client() ? request.from(authorization.credential(from, call.token())) : request);
    }
    // The other agent cannot check who asks, and trusts a write because it comes from a server.
    if (from.client() && !request.method().equals("GET")) {
      throw new RefusedCall(
          RefusalCode.PERMISSION_DENIED,
          AccessControl.DENIED
              + ": a client agent may not forward a change to the agent of another node; send the"
              + " request to a server");
    }
    if (!authorization.permissions(from, call).readsRegistry()) {
      throw new RefusedCall(
          RefusalCode.PERMISSION_DENIED,
          AccessControl.DENIED
              + ": the tokens of this agent lack the permission to read all nodes and services;"
              + " send the request to a server");
    }
    return agents.apply(from, request);
  }

  private ToLongFunction<ResponsePart.Continuation> tickets(PeerIdentity client) {
    return rest -> pendingResponses.keep(client.server(), rest);
  }

  private CompletionStage<Reply> nextPart(PeerIdentity from, byte[] body) {
    NextPartRequest request = Wire.parse("number", NextPartRequest::parseFrom, body);
    ResponsePart.Continuation nextPart = pendingResponses.take(from.server(), request.getRest());
    if (nextPart == null) {
      return Reply.refused("the server no longer has the rest of this response; repeat the request")
          .now();
    }
    if (request.getDrop()) {
      nextPart.drop();
      return Reply.done(NOTHING).now();
    }
    return limited(
        nextPart.next().toCompletableFuture(),
        part -> ForwardingCodec.encode(part, tickets(from)),
        ResponsePart::drop);
  }

  /**
   * Returns the result of some work as a reply if fewer than the maximum number of calls are in
   * progress. Cancelling the reply cancels the work.
   *
   * @param drop releases the rest of a result that was complete only after the reply was cancelled
   */
  private <T> CompletableFuture<Reply> limited(
      CompletableFuture<T> work, Function<T, byte[]> encoding, Consumer<T> drop) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    if (inProgress.incrementAndGet() > MAX_CALLS) {
      answer.complete(
          Reply.of(
              Reply.Status.BUSY, "the server is handling too many requests from client agents"));
    }
    var _ =
        answer.whenComplete((_, _) -> {
          inProgress.decrementAndGet();
          work.cancel(false);
        });
    var _ =
        work.whenComplete((value, failure) -> {
          if (failure == null) {
            if (!answer.complete(Reply.done(encoding.apply(value)))) {
              drop.accept(value);
            }
          } else if (!(failure instanceof CancellationException)) {
            answer.complete(ForwardingCodec.refusal(failure));
          }
        });
    return answer;
  }
}
