package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Time, randomness and background work. Any thread; all methods return at once. */
public interface Scheduler {
  /** The clocks and threads of this process. */
  @SuppressWarnings("ClassInitializationDeadlock") // nothing else refers to that class
  Scheduler SYSTEM = new SystemScheduler();

  /** A time that is never reached. The cores use the same value. */
  long NEVER = Long.MAX_VALUE;

  /** A task that waits for its time. */
  @FunctionalInterface
  interface Timer {
    /** Releases the task. Has no effect if it has begun. */
    void cancel();
  }

  /** Returns the time of a monotonic clock, ns; never negative. */
  long nanos();

  /** Returns the time of the wall clock, ms since the epoch. */
  long millis();

  /** Returns a generator for the calling thread; not for secrets. */
  RandomGenerator random();

  /** Runs a task after a delay. All timers share one thread, so the task must not block. */
  Timer after(Duration delay, Runnable task);

  /** Passes a task to an executor after a delay, unless that has stopped by then. */
  default Timer after(Duration delay, Executor executor, Runnable task) {
    return after(
        delay,
        () -> {
          try {
            executor.execute(task);
          } catch (RejectedExecutionException e) {
            // The agent has stopped meanwhile.
          }
        });
  }

  /** Returns the executor for short tasks that only have to leave the calling thread. */
  default Executor shared() {
    return task -> after(Duration.ZERO, task);
  }

  /** Creates an executor that runs one task at a time, in order. The caller bounds its queue. */
  default Executor thread(String name) {
    return shared();
  }

  /** Like {@link CompletableFuture#orTimeout}, by this clock. */
  default <T extends @Nullable Object> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, Duration timeout) {
    return unlessDone(future, timeout, () -> future.completeExceptionally(new TimeoutException()));
  }

  /** Like {@link CompletableFuture#completeOnTimeout}, by this clock. */
  default <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, Duration timeout) {
    return unlessDone(future, timeout, () -> future.complete(value));
  }

  private <T extends @Nullable Object> CompletableFuture<T> unlessDone(
      CompletableFuture<T> future, Duration timeout, Runnable task) {
    if (!future.isDone()) {
      Timer timer = after(timeout, task);
      var _ = future.whenComplete((_, _) -> timer.cancel());
    }
    return future;
  }

  /**
   * Creates a loop. Its first step waits for {@link Loop#wake}.
   *
   * @param name of its thread, and in the log
   */
  Loop loop(String name, Loop.Step step);

  /** Completes after a delay. Dependent stages must not block. */
  default CompletionStage<@Nullable Void> delay(Duration delay) {
    CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
    after(delay, () -> over.complete(null));
    return over;
  }

  /**
   * Returns the pause of a loop until a time of {@link #nanos}.
   *
   * @param time may be past, or {@link #NEVER}
   */
  default Duration until(long time) {
    return time == NEVER ? Loop.UNTIL_WOKEN : Duration.ofNanos(Math.max(0, time - nanos()));
  }
}
