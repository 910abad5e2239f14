package io.discovery.client;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.RemoteResponse;
import io.discovery.os.Failures;
import io.discovery.raft.retry.RetryPolicy;
import io.discovery.rpc.Call;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Sends calls to a server that answers. Any thread; returns at once. */
final class ServerClient {
  /** Consul's message, which clients recognize. */
  static final String NO_SERVER = "No known Consul servers";

  /** Time without an answer after which another server is asked as well, ms. */
  static final int ANSWER_MILLIS = 1_500;

  /** A call that every running server answers. */
  private static final Call GET_STATE =
      new Call(Call.Method.SERVER_STATE, "", ANSWER_MILLIS, new byte[0]);

  /** Timeout of an HTTP request, ms. */
  private static final int REQUEST_MILLIS = 30_000;

  /** Timeout of a blocking query, ms: ten minutes and a sixteenth, and the time of the response. */
  private static final int WAITING_MILLIS = 660_000;

  /**
   * Timeout for the next part of a response, ms. Producing it may be slow, as for a snapshot of the
   * whole state.
   */
  private static final int PART_MILLIS = 60_000;

  /** Pause after all servers were tried in vain, ms. */
  private static final long PAUSE_MILLIS = 50;

  /**
   * The answer of a server.
   *
   * @param server address of the server
   */
  record Answer(String server, Reply reply) {}

  private final PeerConnections connections;
  private final ServerDirectory directory;
  private final ServerSelection selection;
  private final AgentTokens tokens;
  private volatile List<String> members = List.of();

  /**
   * Whether no server can be reached. {@link RemoteCatalog} searches for one and updates this
   * value.
   */
  private volatile boolean unreachable;

  /** Time of the last answer of a server, ns. */
  private volatile long answeredAt = System.nanoTime() - RetryPolicy.NANOS;

  ServerClient(PeerConnections connections, ServerDirectory directory, AgentTokens tokens) {
    this.tokens = tokens;
    this.connections = connections;
    this.directory = directory;
    selection = new ServerSelection(RandomGenerator.getDefault().nextLong(), System.nanoTime());
  }

  /** Adds this agent's tokens to that of the call. */
  private Call withTokens(Call call) {
    String own = tokens.forCalls();
    return own.isEmpty()
        ? call
        : new Call(call.method(), call.token() + "\n" + own, call.timeoutMillis(), call.body());
  }

  /** Sets the addresses of the servers, as a server reported them. */
  void setMembers(List<String> all) {
    if (!all.isEmpty()) {
      members = all;
    }
  }

  /** Returns the servers in the order in which they are tried. */
  List<String> order() {
    synchronized (selection) {
      selection.setServers(members, directory.servers());
      selection.timePassed(System.nanoTime());
      return selection.order();
    }
  }

  /** Tries this server last from now on, because it has failed or cannot do what others can. */
  void avoid(String server) {
    synchronized (selection) {
      selection.failed(server);
    }
  }

  /** Sets whether no server can be reached. */
  void unreachable(boolean all) {
    unreachable = all;
  }

  /**
   * Closes the connections to servers that are no longer used. A server that still owes an answer
   * is checked with another call.
   */
  void closeUnused() {
    List<String> now = order();
    if (!now.isEmpty()) {
      connections.closeAllExcept(now.getFirst(), withTokens(GET_STATE));
    }
  }

  /**
   * Returns whether a server has answered recently, so that it is worth waiting for another one.
   */
  private boolean answeredRecently() {
    return System.nanoTime() - answeredAt < RetryPolicy.NANOS;
  }

  /** Returns the rest of a response whose beginning that server has sent. */
  RemoteResponse rest(String server, long ticket) {
    return new RemoteResponse(
        call -> connections.call(server, withTokens(call)).toCompletableFuture(),
        PART_MILLIS,
        ticket);
  }

  /**
   * Completes with an answer. Fails with {@link CommandFailure} if no server can be reached, or if
   * the outcome is unknown. The caller cancels the result if it no longer waits for it.
   *
   * @param idempotent whether the call may be executed twice, so that another server is called if
   *     one fails without an answer
   * @param waitForServer whether to retry for a while if no server can be reached but one answered
   *     recently. Once that is too long ago, such a call fails at once while no server can be
   *     reached
   */
  CompletableFuture<Answer> call(Call call, boolean idempotent, boolean waitForServer) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    if (waitForServer && unreachable && !answeredRecently()) {
      answer.completeExceptionally(noServer());
    } else {
      new Attempts(call, idempotent, waitForServer, answer).tryAll();
    }
    return answer;
  }

  /** Asks for the state of a server. The one that answers is used from then on. */
  CompletableFuture<Answer> state() {
    Call call = withTokens(GET_STATE);
    List<String> order = order();
    return HedgedCall.start(order, (server, onLate) -> connections.call(server, call, onLate))
        .thenApply(
            answer -> {
              answeredAt = System.nanoTime();
              order.subList(0, order.indexOf(answer.server())).forEach(this::avoid);
              return answer;
            });
  }

  /** Sends a call that may be repeated to any server. Cancelling the result cancels the call. */
  CompletableFuture<Reply> callAny(Call call) {
    CompletableFuture<Answer> answer =
        call(call, /* idempotent= */ true, /* waitForServer= */ false);
    CompletableFuture<Reply> reply = answer.thenApply(Answer::reply);
    var _ = reply.whenComplete((_, _) -> answer.cancel(false));
    return reply;
  }

  /** Forwards an HTTP request. The caller cancels the result if it no longer waits for it. */
  CompletableFuture<ForwardedResponse> forward(ForwardedRequest request) {
    boolean waits = request.target().contains("index=");
    Call forwarded =
        new Call(
            Call.Method.FORWARD_HTTP,
            "",
            waits ? WAITING_MILLIS : REQUEST_MILLIS,
            ForwardingCodec.encode(request));
    CompletableFuture<Answer> call =
        call(forwarded, request.method().equals("GET"), /* waitForServer= */ true);
    CompletableFuture<ForwardedResponse> response =
        call.thenApply(
            answer -> {
              if (!answer.reply().isDone()) {
                throw new CommandFailure(CommandFailure.Kind.BUSY, answer.reply().text());
              }
              return ForwardingCodec.decodeResponse(
                  answer.reply().body(), ticket -> rest(answer.server(), ticket));
            });
    var _ = response.whenComplete((_, _) -> call.cancel(false));
    return response;
  }

  static CommandFailure noServer() {
    return new CommandFailure(CommandFailure.Kind.NO_SERVER, NO_SERVER);
  }

  private final class Attempts {
    private final Call call;
    private final boolean idempotent;
    private final boolean waitForServer;
    private final CompletableFuture<Answer> answer;
    private List<String> left = List.of();
    private volatile @Nullable CompletableFuture<Reply> current;

    Attempts(
        Call call, boolean idempotent, boolean waitForServer, CompletableFuture<Answer> answer) {
      this.call = call;
      this.idempotent = idempotent;
      this.waitForServer = waitForServer;
      this.answer = answer;
      var _ =
          answer.whenComplete(
              (_, _) -> {
                CompletableFuture<Reply> last = current;
                if (answer.isCancelled() && last != null) {
                  last.cancel(false);
                }
              });
    }

    void tryAll() {
      left = new ArrayList<>(order());
      next();
    }

    private void next() {
      if (answer.isDone()) {
        return;
      }
      if (left.isEmpty()) {
        allFailed();
        return;
      }
      String server = left.removeFirst();
      CompletableFuture<Reply> reply =
          connections.call(server, withTokens(call)).toCompletableFuture();
      current = reply;
      if (answer.isCancelled()) {
        reply.cancel(false);
      }
      var _ = reply.whenComplete((result, failure) -> completed(server, result, failure));
    }

    private void completed(String server, @Nullable Reply reply, @Nullable Throwable failure) {
      if (answer.isDone()) {
        return;
      }
      if (reply != null) {
        answeredAt = System.nanoTime();

        if (reply.isForAnotherServer() && !left.isEmpty()) {
          next();
        } else {
          answer.complete(new Answer(server, reply));
        }
        return;
      }
      avoid(server);

      if (idempotent || CallFailure.isUnsent(failure)) {
        next();
      } else {
        answer.completeExceptionally(
            new CommandFailure(
                CommandFailure.Kind.INDETERMINATE,
                "the server did not answer: " + Failures.cause(failure)));
      }
    }

    private void allFailed() {
      if (waitForServer && answeredRecently() && !order().isEmpty()) {
        Scheduler.SYSTEM.after(Duration.ofMillis(PAUSE_MILLIS), this::tryAll);
      } else {
        answer.completeExceptionally(noServer());
      }
    }
  }
}
