package io.discovery.client;

import io.discovery.backend.CatalogAccess.Applied;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.LeaderRetry;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.federation.source.SourceChoice;
import io.discovery.rpc.Call;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Sends the commands of this agent, which end when the data about its node shows their effect. */
final class OwnWrites {
  /** Timeout of a command, ms. It is longer than a server tries to add the command to the log. */
  private static final int COMMAND_MILLIS = 9_000;

  /** Maximum time for which a command waits, ms. */
  private static final long AWAIT_MILLIS = 1_000;

  /** Interval between two requests while the server is behind. */
  private static final Duration CHECK = Duration.ofMillis(20);

  private record Waiting(long index, CompletableFuture<Boolean> done) {}

  private final Scheduler scheduler;
  private final ServerClient servers;
  private final SourceChoice choice;
  private final LeaderRetry retry;
  private final TopicFollower follower;
  private final Executor thread;
  private final Topic own;
  private final List<Waiting> waiting = new ArrayList<>();
  private Scheduler.Timer next = () -> {};
  private volatile boolean left;

  /**
   * @param thread that of the follower
   */
  OwnWrites(
      Scheduler scheduler,
      ServerClient servers,
      SourceChoice choice,
      TopicFollower follower,
      Executor thread,
      Topic own) {
    this.scheduler = scheduler;
    this.servers = servers;
    this.choice = choice;
    retry = new LeaderRetry(scheduler);
    this.follower = follower;
    this.thread = thread;
    this.own = own;
    thread.execute(() -> follower.listen(_ -> release()));
  }

  CompletionStage<Applied> submit(Command command, String token) {
    if (left) {
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.REFUSED,
              "the write was refused, because this agent has left the cluster"));
    }
    choice.writeSent(scheduler.nanos());
    return send(command, token)
        .whenComplete((_, failure) -> choice.writeEnded(scheduler.nanos(), failure != null))
        .thenCompose(applied -> {
          long index = follower.cache().toLocalIndex(applied.index());
          return awaitIndex(index).thenApply(_ -> new Applied(index, applied.result()));
        });
  }

  /** Removes a node. After that, no further command is accepted. */
  CompletionStage<Applied> leave(String node) {
    left = true;
    return send(new Command.DeregisterNode(node), "")
        .whenComplete((_, failure) -> left = failure == null);
  }

  private CompletionStage<Applied> send(Command command, String token) {
    Call call =
        new Call(Call.Method.SUBMIT, token, COMMAND_MILLIS, CommandCodec.encode(0, command));
    return retry.run(_ ->
        servers
            .call(call, /* idempotent= */ false, ServerClient.Wait.BRIEFLY)
            .thenApply(ServerClient.Answer::reply)
            .handle(LeaderCalls::outcome)
            .thenCompose(outcome -> outcome));
  }

  void close() {
    retry.end();
  }

  /**
   * Completes when the data is valid at an index that this agent shows, or after a timeout. Any
   * thread.
   */
  private CompletableFuture<Boolean> awaitIndex(long index) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    thread.execute(() -> {
      waiting.add(new Waiting(index, done));
      check();
    });
    return scheduler.completeOnTimeout(done, false, Duration.ofMillis(AWAIT_MILLIS));
  }

  private void check() {
    next.cancel();
    release();
    if (!waiting.isEmpty()) {
      follower.confirm(own);
      next = scheduler.after(CHECK, thread, this::check);
    }
  }

  private void release() {
    Snapshot known = follower.view(own);
    long valid = known == null ? 0 : known.index();
    waiting.removeIf(
        each -> each.done().isDone() || (valid >= each.index() && each.done().complete(true)));
  }
}
