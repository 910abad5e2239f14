package io.discovery.api;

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
 * confirmation starts only after the loop has polled its connections without finding another such
 * request. Otherwise the clients would split into groups, each of which needs confirmations of its
 * own. Belongs to one event loop.
 */
final class ReadConsistencyBatcher {
  /** Most polls before a confirmation, so that a steady stream of requests cannot delay it. */
  static final int MAX_POLLS = 4;

  private final Supplier<CompletionStage<@Nullable Void>> confirmation;
  private final Executor loop;
  private final Executor afterPoll;
  private CompletableFuture<@Nullable Void> next = new CompletableFuture<>();
  private boolean requested;
  private boolean inProgress;
  private boolean arrivedDuringPoll;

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
    arrivedDuringPoll = true;
    if (!requested) {
      requested = true;
      if (!inProgress) {
        startAfterPoll(MAX_POLLS);
      }
    }
    return next;
  }

  private void startAfterPoll(int pollsLeft) {
    arrivedDuringPoll = false;
    afterPoll.execute(() -> {
      if (arrivedDuringPoll && pollsLeft > 1) {
        startAfterPoll(pollsLeft - 1);
      } else {
        start();
      }
    });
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
      startAfterPoll(MAX_POLLS);
    }
    if (failure == null) {
      current.complete(null);
    } else {
      current.completeExceptionally(failure);
    }
  }
}
