package io.discovery.client;

import io.discovery.os.Failures;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the state of a server: regularly, and soon after a call has failed. The server that
 * answers becomes the {@link CurrentServer}. Any thread; the listeners run on the given one.
 */
final class ServerSearch {
  private final Scheduler scheduler;
  private final Executor thread;
  private final ServerClient servers;
  private final BiConsumer<String, ServerStatus> reached;
  private final Consumer<String> unreachable;
  private volatile boolean closed;
  private volatile String refusal = "";

  /** Timer of the next request. */
  private Scheduler.Timer timer = () -> {};

  private boolean asking;

  /**
   * @param reached gets the address and the state of the server
   * @param unreachable gets the reason
   */
  ServerSearch(
      Scheduler scheduler,
      Executor thread,
      ServerClient servers,
      BiConsumer<String, ServerStatus> reached,
      Consumer<String> unreachable) {
    this.scheduler = scheduler;
    this.thread = thread;
    this.servers = servers;
    this.reached = reached;
    this.unreachable = unreachable;
    servers.onFailure(
        () -> thread.execute(() -> askAfter(servers.pacing().reconnectMillis(random()))));
  }

  /** Asks at once, unless a request is in progress. */
  void askNow() {
    thread.execute(this::ask);
  }

  private void askAfter(long millis) {
    timer.cancel();
    timer = scheduler.after(Duration.ofMillis(millis), thread, this::ask);
  }

  private void ask() {
    if (closed) {
      servers.use(null);
    } else if (!asking) {
      asking = true;
      var _ =
          servers
              .state()
              .whenComplete((answer, failure) -> thread.execute(() -> answered(answer, failure)));
    }
  }

  private void answered(ServerClient.@Nullable Answer answer, @Nullable Throwable failure) {
    boolean done = answer != null && answer.reply().isDone();
    // The next request must follow in any case.
    asking = false;
    askAfter(done ? servers.pacing().stateMillis() : servers.pacing().retryMillis(random()));
    refusal = servers.refusal(answer);
    if (answer != null && done) {
      reached.accept(
          answer.server(),
          Wire.parse("server state", ServerStatus::parseFrom, answer.reply().body()));
    } else {
      unreachable.accept(answer == null ? Failures.reason(failure) : answer.reply().text());
    }
    // After the listener's tasks, which replace waiting polls. A server that refuses this agent is
    // used too: it tells each caller why, and may accept a caller's token.
    thread.execute(() -> servers.use(answer == null ? null : answer.server()));
  }

  /** Returns which server has refused the last request and why, or an empty string. */
  String refusal() {
    return refusal;
  }

  private double random() {
    return scheduler.random().nextDouble();
  }

  /** Makes no further requests. */
  void close() {
    closed = true;
  }
}
