package io.discovery.client;

import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Makes commands wait until the data about this agent's node shows their effect. */
final class OwnWrites {
  /** Maximum time for which a command waits, ms. */
  private static final long AWAIT_MILLIS = 1_000;

  /** Interval between two requests while the server is behind. */
  private static final Duration CHECK = Duration.ofMillis(20);

  private record Waiting(long index, CompletableFuture<Boolean> done) {}

  private final Scheduler scheduler;
  private final TopicFollower follower;
  private final Executor thread;
  private final Topic own;
  private final List<Waiting> waiting = new ArrayList<>();
  private Scheduler.Timer next = () -> {};

  /**
   * @param thread that of the follower
   */
  OwnWrites(Scheduler scheduler, TopicFollower follower, Executor thread, Topic own) {
    this.scheduler = scheduler;
    this.follower = follower;
    this.thread = thread;
    this.own = own;
    thread.execute(() -> follower.listen(_ -> release()));
  }

  /**
   * Completes when the data is valid at an index that this agent shows, or after a timeout. Any
   * thread.
   */
  CompletableFuture<Boolean> awaitIndex(long index) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    thread.execute(
        () -> {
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
