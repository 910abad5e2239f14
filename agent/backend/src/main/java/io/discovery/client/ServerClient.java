package io.discovery.client;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.RemoteResponse;
import io.discovery.federation.source.SourceChoice;
import io.discovery.os.Failures;
import io.discovery.raft.retry.RetryPolicy;
import io.discovery.rpc.Call;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.Reply;
import io.discovery.rpc.ServerConnections;
import io.discovery.rpc.wire.AgentStatus;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Futures;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends calls to a server that answers. Any thread; returns at once. */
final class ServerClient {
  /** Consul's message, which clients recognize. */
  static final String NO_SERVER = "No known Consul servers";

  /** Timeout of an HTTP request, ms. */
  private static final int REQUEST_MILLIS = 30_000;

  /** Timeout of a blocking query, ms: ten minutes and a sixteenth, and the time of the response. */
  private static final int WAITING_MILLIS = 660_000;

  /**
   * Timeout for the next part of a response, ms. Producing it may be slow, as for a snapshot of the
   * whole state.
   */
  private static final int PART_MILLIS = 60_000;

  /** How long a call waits while no server can be reached. */
  enum Wait {
    ONE_SEARCH,

    /** While one has answered recently. Once that is too long ago, the call fails at once. */
    BRIEFLY,

    UNTIL_TIMEOUT
  }

  /**
   * The answer of a server.
   *
   * @param server address of the server
   */
  record Answer(String server, Reply reply) {}

  private final Scheduler scheduler;
  private final ServerConnections connections;
  private final ServerDirectory directory;
  private final ServerSelection selection;
  private final AgentTokens tokens;
  private final AtomicBoolean pollDiverted = new AtomicBoolean();
  private final CurrentServer current;
  private final SourceChoice choice;
  private volatile Pacing pacing = new Pacing(0);
  private volatile Runnable failed = () -> {};
  private volatile List<String> members = List.of();

  /** Whether no server can be reached. {@link ServerContact} looks for one. */
  private volatile boolean unreachable;

  /** Time of the last answer of a server, ns. */
  private volatile long answeredAt;

  /** The server that has last told its state. */
  private volatile String lastAnswered = "";

  ServerClient(
      Scheduler scheduler,
      ServerConnections connections,
      ServerDirectory directory,
      AgentTokens tokens,
      SourceChoice choice) {
    this.choice = choice;
    this.scheduler = scheduler;
    current = new CurrentServer(scheduler::nanos);
    answeredAt = scheduler.nanos() - RetryPolicy.NANOS;
    this.tokens = tokens;
    this.connections = connections;
    this.directory = directory;
    selection = new ServerSelection(scheduler.random().nextLong(), scheduler.nanos());
    connections.setPatienceMillis(pacing.patienceMillis());
  }

  ServerDirectory directory() {
    return directory;
  }

  Pacing pacing() {
    return pacing;
  }

  /** Takes the state of a server that has answered. */
  void reached(ServerStatus status) {
    unreachable = false;
    if (status.getServersCount() > 0) {
      members = status.getServersList();
    }
    // A server that has just started does not know all nodes.
    if (!status.getLeader().isEmpty()) {
      pacing = new Pacing(status.getNodes());
      connections.setPatienceMillis(pacing.patienceMillis());
    }
  }

  /** Sets what runs when a call to the current server has failed; it must lead to {@link #use}. */
  void onFailure(Runnable search) {
    failed = search;
  }

  /** Sends the waiting and all further calls to this server; null if none has answered. */
  void use(@Nullable String server) {
    current.set(server);
  }

  /** Sends no further calls to this server before {@link #use}. */
  void suspend(String server) {
    boolean _ = current.suspend(server);
  }

  /** Whether the current server may be left although it answers; see {@link Pacing#stayMillis}. */
  boolean mayMove() {
    return current.usedMillis() >= pacing.stayMillis();
  }

  /** A call that every running server answers. */
  private Call stateCall() {
    byte[] body =
        choice.stallingMillis(scheduler.nanos()) == 0
            ? new byte[0]
            : AgentStatus.newBuilder().setStalling(true).build().toByteArray();
    return withTokens(new Call(Call.Method.SERVER_STATE, "", pacing.answerMillis(), body));
  }

  /** Adds this agent's tokens to that of the call. */
  private Call withTokens(Call call) {
    String own = tokens.forCalls();
    return own.isEmpty()
        ? call
        : new Call(call.method(), call.token() + "\n" + own, call.timeoutMillis(), call.body());
  }

  /** Returns the servers in the order in which they are tried. */
  List<String> order() {
    boolean mayMove = mayMove();
    synchronized (selection) {
      selection.setServers(members, directory.servers());
      if (mayMove) {
        selection.timePassed(scheduler.nanos());
      }
      return selection.order();
    }
  }

  /** Tries this server last from now on, because it has failed or cannot do what others can. */
  void avoid(String server) {
    synchronized (selection) {
      selection.failed(server);
    }
  }

  /**
   * Returns whether a poll has gone to another server since the last call. It may wait there for
   * minutes, and nothing would tell if that server fell behind.
   */
  boolean takeDiverted() {
    return pollDiverted.getAndSet(false);
  }

  /** No server can be reached until {@link #reached}. */
  void unreachable() {
    unreachable = true;
  }

  /**
   * Closes the connections to servers that are no longer used. A server that still owes an answer
   * is checked with another call.
   */
  void closeAllExcept(String used) {
    connections.closeAllExcept(used, stateCall());
  }

  /**
   * Returns whether a server has answered recently, so that it is worth waiting for another one.
   */
  private boolean answeredRecently() {
    return scheduler.nanos() - answeredAt < RetryPolicy.NANOS;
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
   */
  CompletableFuture<Answer> call(Call call, boolean idempotent, Wait wait) {
    return call(() -> call, call.timeoutMillis(), idempotent, wait);
  }

  private CompletableFuture<Answer> call(
      Supplier<Call> calls, int timeoutMillis, boolean idempotent, Wait wait) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    if (wait == Wait.BRIEFLY && unreachable && !answeredRecently()) {
      answer.completeExceptionally(noServer());
    } else {
      new Attempts(calls, timeoutMillis, idempotent, wait, answer).awaitServer();
    }
    return answer;
  }

  /** Asks for the state of a server. The one that answers is used from then on. */
  CompletableFuture<Answer> state() {
    Call call = stateCall();
    List<String> order = order();
    return HedgedCall.start(order, (server, onLate) -> askState(server, call, onLate))
        .thenApply(answer -> {
          answeredAt = scheduler.nanos();
          lastAnswered = answer.server();
          choice.answered();
          order.subList(0, order.indexOf(answer.server())).forEach(this::avoid);
          return answer;
        });
  }

  private CompletableFuture<Reply> askState(String server, Call call, Runnable onLate) {
    // A server that is down is late, too, but its connection has not stalled.
    boolean worked = server.equals(lastAnswered);
    AtomicBoolean late = new AtomicBoolean();
    CompletableFuture<Reply> reply =
        connections.call(
            server,
            call,
            () -> {
              late.set(true);
              onLate.run();
            });
    var _ =
        reply.whenComplete((_, failure) -> {
          if (failure != null && late.get() && worked) {
            choice.late(scheduler.nanos());
          }
        });
    return reply;
  }

  /**
   * Returns which server refuses this agent and why, or an empty string.
   *
   * @param state the result of {@link #state}; null if it has failed
   */
  String refusal(@Nullable Answer state) {
    if (state != null) {
      return state.reply().isDone()
          ? ""
          : ServerConnections.REFUSES.formatted(state.server(), state.reply().text());
    }
    for (String server : order()) {
      String why = connections.refusal(server);
      if (why != null) {
        return why;
      }
    }
    return "";
  }

  /** Sends a call that may be repeated to any server. Cancelling the result cancels the call. */
  CompletableFuture<Reply> callAny(Call call) {
    return Futures.map(call(call, /* idempotent= */ true, Wait.ONE_SEARCH), Answer::reply);
  }

  /** Forwards an HTTP request. The caller cancels the result if it no longer waits for it. */
  CompletableFuture<ForwardedResponse> forward(ForwardedRequest request) {
    int millis = request.target().contains("index=") ? WAITING_MILLIS : REQUEST_MILLIS;
    Supplier<Call> calls = ForwardingCodec.attempts(request, millis, scheduler::nanos);
    // A renewal may wait for the new leader for longer than a stopping server can.
    boolean idempotent =
        request.method().equals("GET") || request.target().startsWith("/v1/session/renew/");
    return Futures.map(
        call(calls, millis, idempotent, Wait.BRIEFLY),
        answer -> {
          if (!answer.reply().isDone()) {
            throw new CommandFailure(CommandFailure.Kind.BUSY, answer.reply());
          }
          return ForwardingCodec.decodeResponse(
              answer.reply().body(), ticket -> rest(answer.server(), ticket));
        });
  }

  static CommandFailure noServer() {
    return new CommandFailure(CommandFailure.Kind.NO_SERVER, NO_SERVER);
  }

  private final class Attempts {
    private final Supplier<Call> calls;
    private final int timeoutMillis;
    private final boolean idempotent;
    private final Wait wait;
    private final CompletableFuture<Answer> answer;
    private final List<String> tried = new ArrayList<>(1);
    private volatile @Nullable CompletableFuture<?> step;

    Attempts(
        Supplier<Call> calls,
        int timeoutMillis,
        boolean idempotent,
        Wait wait,
        CompletableFuture<Answer> answer) {
      this.calls = calls;
      this.timeoutMillis = timeoutMillis;
      this.idempotent = idempotent;
      this.wait = wait;
      this.answer = answer;
      var _ =
          answer.whenComplete((_, _) -> {
            CompletableFuture<?> last = step;
            if (answer.isCancelled() && last != null) {
              last.cancel(false);
            }
          });
    }

    void awaitServer() {
      CompletableFuture<String> server = current.get(this::keepsWaiting);
      await(
          scheduler.orTimeout(server, Duration.ofMillis(timeoutMillis)),
          (found, _) -> {
            if (found == null) {
              answer.completeExceptionally(noServer());
            } else {
              send(found);
            }
          });
    }

    private boolean keepsWaiting() {
      return wait == Wait.UNTIL_TIMEOUT || (wait == Wait.BRIEFLY && answeredRecently());
    }

    private <T> void await(
        CompletableFuture<T> next, BiConsumer<@Nullable T, @Nullable Throwable> then) {
      step = next;
      if (answer.isCancelled()) {
        next.cancel(false);
      }
      var _ =
          next.whenComplete((result, failure) -> {
            if (!answer.isDone()) {
              then.accept(result, failure);
            }
          });
    }

    private void send(String server) {
      tried.add(server);
      Call call = calls.get();
      Call.Method method = call.method();
      await(
          connections.call(server, withTokens(call)).toCompletableFuture(),
          (reply, failure) -> {
            if (reply == null) {
              unanswered(server, failure);
            } else {
              answered(server, method, reply);
            }
          });
    }

    private void answered(String server, Call.Method method, Reply reply) {
      answeredAt = scheduler.nanos();
      if (reply.isForAnotherServer() && mayMove()) {
        for (String other : order()) {
          if (!tried.contains(other)) {
            if (reply.status() == Reply.Status.NOT_LEADER && method == Call.Method.POLL_LOCAL) {
              pollDiverted.set(true);
            }
            send(other);
            return;
          }
        }
      }
      answer.complete(new Answer(server, reply));
    }

    private void unanswered(String server, @Nullable Throwable failure) {
      if (current.suspend(server)) {
        if (mayMove()) {
          avoid(server);
        }
        failed.run();
      }
      if (!idempotent && !CallFailure.isUnsent(failure)) {
        answer.completeExceptionally(
            new CommandFailure(
                CommandFailure.Kind.INDETERMINATE,
                "the server did not answer: " + Failures.reason(failure)));
      } else if (tried.size() > 2 * order().size()) {
        // The servers tell their state, but do not answer this call.
        answer.completeExceptionally(noServer());
      } else {
        awaitServer();
      }
    }
  }
}
