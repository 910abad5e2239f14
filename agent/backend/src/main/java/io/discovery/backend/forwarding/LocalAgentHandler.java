package io.discovery.backend.forwarding;

import io.discovery.backend.CommandFailure;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Answers requests of other agents about this agent's own node. It answers only the requests that
 * the API allows for this purpose, and only with short responses. Any thread; returns at once.
 */
public final class LocalAgentHandler implements RequestForwarder {
  /** Maximum number of requests in progress. Each may read hundreds of files. */
  static final int MAX_IN_PROGRESS = 16;

  private final String node;
  private final RequestForwarder api;
  private final AtomicInteger inProgress = new AtomicInteger();

  /**
   * @param node name of this agent's node
   * @param api the API of this agent, which decides what other agents may request
   */
  public LocalAgentHandler(String node, RequestForwarder api) {
    this.node = node;
    this.api = api;
  }

  /** Returns whether this is the agent of that node. */
  public boolean isOf(String other) {
    return node.equalsIgnoreCase(other);
  }

  /** Answers the call of a server. */
  public CompletionStage<Reply> called(Call call) {
    if (call.method() != Call.Method.FORWARD_HTTP) {
      throw new IllegalArgumentException("this agent is not a server");
    }
    return ask(ForwardingCodec.decodeRequest(call.body()))
        .handle((answered, failure) ->
            answered == null
                ? ForwardingCodec.refusal(failure)
                : Reply.done(ForwardingCodec.encode(answered, _ -> 0)));
  }

  @Override
  public CompletableFuture<ForwardedResponse> ask(ForwardedRequest asked) {
    if (!isOf(asked.about())) {
      // In particular, requests without a node are refused here, because the API would answer them
      // without any limit.
      return refused("the request reached the node " + node + " instead");
    }
    if (inProgress.incrementAndGet() > MAX_IN_PROGRESS) {
      inProgress.decrementAndGet();
      return refused("too many requests are in progress");
    }
    CompletableFuture<ForwardedResponse> answer = api.ask(asked);
    var _ = answer.whenComplete((_, _) -> inProgress.decrementAndGet());
    return answer.thenCompose(answered -> {
      if (answered.body().continuation() == null) {
        return CompletableFuture.completedFuture(answered);
      }
      answered.body().drop();
      return refused("its response is longer than " + ResponsePart.LONGEST + " bytes");
    });
  }

  private static CompletableFuture<ForwardedResponse> refused(String why) {
    return CompletableFuture.failedFuture(new CommandFailure(CommandFailure.Kind.REFUSED, why));
  }
}
