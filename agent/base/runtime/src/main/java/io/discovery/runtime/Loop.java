package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A background task. It runs one step at a time, when it is woken or when the pause that the last
 * step returned is over. Each step sees what the previous one wrote. Any thread.
 */
public interface Loop extends AutoCloseable {
  /** The pause of a loop that has nothing to do. */
  Duration UNTIL_WOKEN = Duration.ofNanos(Scheduler.NEVER);

  /** The work of a loop. */
  @FunctionalInterface
  interface Step {
    /**
     * Does the work that is due, and returns the longest pause before the next step. May block. A
     * step that throws is logged and repeated after a second.
     */
    Duration run();
  }

  /** Runs a step that begins after this call, as soon as possible. */
  default void wake() {
    wakeWithin(Duration.ZERO);
  }

  /** Runs a step that begins after this call, at the latest after the delay. */
  void wakeWithin(Duration delay);

  /** Begins no further step. Does not wait for the current one, which may call this method. */
  @Override
  void close();

  /** Completes when the loop is closed and no step runs. */
  CompletableFuture<@Nullable Void> ended();

  /** Blocks until the loop has {@link #ended}; returns false if it has not in time. */
  default boolean awaitEnd(Duration timeout) {
    try {
      ended().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
