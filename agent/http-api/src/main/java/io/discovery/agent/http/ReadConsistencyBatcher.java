package io.discovery.agent.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that the published state is new enough, once for all requests that have arrived
 * together: a confirmation costs the servers much more than a request does. A request that arrives
 * while a confirmation is in progress waits for the next one, which starts after its arrival; the
 * earlier one would prove nothing for it.
 *
 * <p>Clients that were answered together send their next requests at the same time. So the next
 * confirmation starts only after the loop has polled its connections once more. Otherwise the
 * clients would split into two groups, each of which needs confirmations of its own. Belongs to one
 * event loop.
 */
final class ReadConsistencyBatcher {
  private final Supplier<CompletionStage<@Nullable Void>> confirmation;
  private final Executor loop;
  private final Executor afterPoll;
  private CompletableFuture<@Nullable Void> next = new CompletableFuture<>();
  private boolean requested;
  private boolean inProgress;

  /**
   * @param confirmation requests a confirmation; it may complete on any thread
   * @param loop the event loop
   * @param afterPoll the same loop, after it has polled its connections
   */
  ReadConsistencyBatcher(
      Supplier<CompletionStage<@Nullable Void>> confirmation, Executor loop, Executor afterPoll) {
    this.confirmation = confirmation;
    this.loop = loop;
    this.afterPoll = afterPoll;
  }

  /** Completes on the event loop with the result of a confirmation that starts after this call. */
  CompletionStage<@Nullable Void> confirm() {
    if (!requested) {
      requested = true;
      if (!inProgress) {
        afterPoll.execute(this::start);
      }
    }
    return next;
  }

  private void start() {
    CompletableFuture<@Nullable Void> current = next;
    next = new CompletableFuture<>();
    requested = false;
    inProgress = true;
    confirmation.get().whenComplete((_, failure) -> loop.execute(() -> finished(current, failure)));
  }

  private void finished(CompletableFuture<@Nullable Void> current, @Nullable Throwable failure) {
    inProgress = false;
    if (requested) {
      afterPoll.execute(this::start);
    }
    if (failure == null) {
      current.complete(null);
    } else {
      current.completeExceptionally(failure);
    }
  }
}
