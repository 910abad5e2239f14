package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
