package io.discovery.runtime.retry;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/** The pauses between attempts: each is twice the one before, up to a limit. Used by one thread. */
public final class Backoff {
  private final Duration first;
  private final Duration longest;
  private Duration pause;
  private boolean begun;

  /**
   * @param longest also limits the first pause
   */
  public Backoff(Duration first, Duration longest) {
    this.first = first.compareTo(longest) < 0 ? first : longest;
    this.longest = longest;
    pause = this.first;
  }

  /** Returns the pause before the next attempt, and doubles the one after it. */
  public Duration next() {
    Duration due = pause;
    pause = due.compareTo(longest.minus(due)) < 0 ? due.plus(due) : longest;
    begun = true;
    return due;
  }

  /**
   * Like {@link #next}, but shorter by up to a half, so that agents that have failed together do
   * not try again together.
   *
   * @param random returns a number from 0 to below its argument
   */
  public Duration nextWithJitter(LongUnaryOperator random) {
    long half = Math.max(1, next().toNanos() / 2);
    return Duration.ofNanos(half + random.applyAsLong(half));
  }

  /** What {@link #next} will return. */
  public Duration peek() {
    return pause;
  }

  /** Whether a pause was taken since the last {@link #reset}. */
  public boolean hasBegun() {
    return begun;
  }

  /** Returns to the first pause, as after a success. */
  public void reset() {
    pause = first;
    begun = false;
  }
}
