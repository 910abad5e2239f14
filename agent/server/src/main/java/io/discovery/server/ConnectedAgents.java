package io.discovery.server;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.LocalAgentHandler;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.os.Failures;
import io.discovery.rpc.Call;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.rpc.RpcServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests to the agent of one node: this server's own agent, or one that is connected to
 * this server or to another one. All servers are asked at the same time: there are few, and one
 * server may still have an old connection of an agent that is now connected to another. Any thread;
 * returns at once.
 */
public final class ConnectedAgents implements RequestForwarder {
  /**
   * Timeout of a request, ms. It is longer than the client waits, so the client detects a silent
   * agent first.
   */
  private static final int TIMEOUT_MILLIS = 1_500;

  /** The same for a change, which the agent first writes to its disk. */
  private static final int WRITE_TIMEOUT_MILLIS = 11_000;

  /** The response if the agent is not connected. */
  private static final ForwardedResponse ABSENT =
      new ForwardedResponse(404, List.of(), ResponsePart.END, "");

  /** Responses of agents are short and have only one part. */
  private static final ResponsePart.Continuation NO_CONTINUATION =
      () ->
          CompletableFuture.failedStage(
              new IllegalStateException("internal error: the response has only one part"));

  private final ClusterSettings settings;
  private final PeerConnections connections;
  private final Supplier<@Nullable RpcServer> server;
  private volatile @Nullable LocalAgentHandler own;

  /**
   * @param server returns null until this server listens
   */
  ConnectedAgents(
      ClusterSettings settings, PeerConnections connections, Supplier<@Nullable RpcServer> server) {
    this.settings = settings;
    this.connections = connections;
    this.server = server;
  }

  /** Sets the API that answers requests about this server's own node. */
  public void answerBy(RequestForwarder api) {
    own = new LocalAgentHandler(settings.nodeName(), api);
  }

  /**
   * Answers a request of another agent. For a server, only agents connected to this server are
   * asked, because a server asks all others itself. So no request is forwarded in a circle.
   */
  public CompletableFuture<ForwardedResponse> answer(PeerIdentity from, ForwardedRequest request) {
    return from.client() ? ask(request) : askThisServer(request, call(request));
  }

  /**
   * Completes with a response with an empty {@code about} if no server has a connection to the
   * agent.
   */
  @Override
  public CompletableFuture<ForwardedResponse> ask(ForwardedRequest request) {
    Call call = call(request);
    List<CompletableFuture<ForwardedResponse>> responses = new ArrayList<>();
    responses.add(askThisServer(request, call));
    for (String each : connections.addresses()) {
      if (!each.equals(settings.address())) {
        responses.add(decode(connections.call(each, call)));
      }
    }
    return first(responses);
  }

  /**
   * Sends a request to another server, which answers it itself, in one part. Fails with {@link
   * CommandFailure} if there is no answer.
   *
   * @param address {@code ip:port}
   */
  public CompletionStage<ForwardedResponse> askServer(
      String address, ForwardedRequest request, Duration timeout) {
    int millis = Math.toIntExact(timeout.toMillis());
    return connections
        .call(
            address,
            new Call(Call.Method.FORWARD_HTTP, "", millis, ForwardingCodec.encode(request)))
        .handle(ConnectedAgents::response);
  }

  private static Call call(ForwardedRequest request) {
    int millis = request.method().equals("GET") ? TIMEOUT_MILLIS : WRITE_TIMEOUT_MILLIS;
    return new Call(Call.Method.FORWARD_HTTP, "", millis, ForwardingCodec.encode(request));
  }

  private CompletableFuture<ForwardedResponse> askThisServer(ForwardedRequest request, Call call) {
    LocalAgentHandler localAgent = own;
    if (localAgent != null && localAgent.isOf(request.about())) {
      return localAgent.ask(request);
    }
    RpcServer connected = server.get();
    return connected == null
        ? CompletableFuture.completedFuture(ABSENT)
        : decode(connected.call(request.about(), call));
  }

  private static CompletableFuture<ForwardedResponse> decode(CompletionStage<Reply> reply) {
    // A call that could not be sent shows that the agent is not connected.
    return reply
        .handle(
            (answer, failure) -> CallFailure.isUnsent(failure) ? ABSENT : response(answer, failure))
        .toCompletableFuture();
  }

  private static ForwardedResponse response(@Nullable Reply reply, @Nullable Throwable failure) {
    if (reply != null && reply.isDone()) {
      return ForwardingCodec.decodeResponse(reply.body(), _ -> NO_CONTINUATION);
    }
    throw reply == null
        ? new CommandFailure(CommandFailure.Kind.BUSY, Failures.reason(failure))
        : new CommandFailure(CommandFailure.Kind.BUSY, reply);
  }

  /**
   * Completes with the first response of the requested agent. If all servers report that it is not
   * connected, the result is that response. If a request failed, the agent may be connected to that
   * server, so the result fails as well.
   */
  static CompletableFuture<ForwardedResponse> first(
      List<CompletableFuture<ForwardedResponse>> responses) {
    CompletableFuture<ForwardedResponse> first = new CompletableFuture<>();
    CompletableFuture<?>[] checked =
        responses.stream()
            .map(each ->
                each.thenAccept(response -> {
                  if (!response.about().isEmpty()) {
                    first.complete(response);
                  }
                }))
            .toArray(CompletableFuture<?>[]::new);
    var _ =
        CompletableFuture.allOf(checked)
            .whenComplete((_, failure) -> {
              if (failure == null) {
                first.complete(ABSENT);
              } else {
                first.completeExceptionally(failure);
              }
            });
    return first;
  }
}
