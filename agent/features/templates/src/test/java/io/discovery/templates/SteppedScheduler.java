package io.discovery.templates;

import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs one loop on the thread of the test, in a time that only the test advances. */
final class SteppedScheduler implements Scheduler, Loop {
  private Loop.Step step = () -> UNTIL_WOKEN;
  private long now = Duration.ofHours(1).toNanos();
  private long due = NEVER;

  /** Runs every step that is due within that time. */
  void pass(Duration time) {
    long end = now + time.toNanos();
    while (due <= end) {
      now = due;
      due = NEVER;
      wakeWithin(step.run());
    }
    now = end;
  }

  @Override
  public Loop loop(String name, Loop.Step work) {
    step = work;
    return this;
  }

  @Override
  public void wakeWithin(Duration delay) {
    if (!delay.equals(UNTIL_WOKEN)) {
      due = Math.min(due, now + delay.toNanos());
    }
  }

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public long millis() {
    return now / 1_000_000;
  }

  @Override
  public RandomGenerator random() {
    return new Random(1);
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    throw new UnsupportedOperationException("the loop of templates has no timers");
  }

  @Override
  public void close() {
    step = () -> UNTIL_WOKEN;
  }

  @Override
  public CompletableFuture<@Nullable Void> ended() {
    return CompletableFuture.completedFuture(null);
  }
}
