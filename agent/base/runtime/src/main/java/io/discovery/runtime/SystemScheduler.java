package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The clocks of the host, and the timer thread of the JDK. */
final class SystemScheduler implements Scheduler {
  private final long start = System.nanoTime();

  @Override
  public long nanos() {
    return System.nanoTime() - start;
  }

  @Override
  public long millis() {
    return System.currentTimeMillis();
  }

  @Override
  public RandomGenerator random() {
    return ThreadLocalRandom.current();
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    // Added before the timeout, so that the task never runs on the calling thread.
    var _ =
        due.thenAccept(runs -> {
          if (runs) {
            Threads.logged("timer", task).run();
          }
        });
    var _ = due.completeOnTimeout(true, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
    return () -> due.complete(false);
  }

  @Override
  public Executor shared() {
    return Threads.SHARED;
  }

  @Override
  public Executor thread(String name) {
    return Threads.pool(name, 1, Threads.UNBOUNDED);
  }

  @Override
  public Loop loop(String name, Loop.Step step) {
    return new ThreadLoop(name, step, this);
  }
}
