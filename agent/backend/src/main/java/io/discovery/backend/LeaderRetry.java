package io.discovery.backend;

import io.discovery.os.Failures;
import io.discovery.raft.retry.AttemptResult;
import io.discovery.raft.retry.RetryPolicy;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Retries requests while there is no leader, as {@link RetryPolicy} defines. Any thread. */
public final class LeaderRetry {
  /** One attempt of a request. */
  public interface Attempt<T extends @Nullable Object> {
    /**
     * Makes one attempt; fails with {@link CommandFailure}.
     *
     * @param timeoutMillis how long the attempt may take, ms
     */
    CompletionStage<T> make(int timeoutMillis);
  }

  private final Scheduler scheduler;
  private volatile boolean ended;

  public LeaderRetry(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Stops all retries. */
  public void end() {
    ended = true;
  }

  /** Returns whether {@link #end} was called. */
  public boolean isOver() {
    return ended;
  }

  /** Makes attempts until one has a final result or the time is over. */
  public <T extends @Nullable Object> CompletionStage<T> run(Attempt<T> attempt) {
    return attempt(RetryPolicy.from(scheduler.nanos()), attempt);
  }

  private <T extends @Nullable Object> CompletionStage<T> attempt(
      RetryPolicy policy, Attempt<T> attempt) {
    long left = TimeUnit.NANOSECONDS.toMillis(policy.left(scheduler.nanos()));
    return attempt
        .make(Math.toIntExact(left))
        .exceptionallyCompose(failure -> after(failure, policy, attempt));
  }

  private <T extends @Nullable Object> CompletionStage<T> after(
      Throwable failure, RetryPolicy policy, Attempt<T> attempt) {
    Throwable why = Failures.cause(failure);
    double random = scheduler.random().nextDouble();
    long pause = policy.pause(scheduler.nanos(), result(why), random);
    if (pause == RetryPolicy.NO_MORE || ended) {
      return CompletableFuture.failedStage(why == null ? failure : why);
    }
    return scheduler.delay(Duration.ofNanos(pause)).thenCompose(_ -> attempt(policy, attempt));
  }

  private static AttemptResult result(@Nullable Throwable why) {
    return switch (why) {
      case CommandFailure failure when failure.kind() == CommandFailure.Kind.NO_LEADER ->
          AttemptResult.NO_LEADER;
      case CommandFailure failure when failure.kind() != CommandFailure.Kind.INDETERMINATE ->
          AttemptResult.ANSWERED;
      case null, default -> AttemptResult.UNKNOWN;
    };
  }
}
