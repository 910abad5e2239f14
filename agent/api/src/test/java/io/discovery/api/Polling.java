package io.discovery.api;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for the effects of other threads. */
public final class Polling {
  private static final Duration TIMEOUT = Duration.ofSeconds(50);
  private static final Duration PAUSE = Duration.ofMillis(10);

  private Polling() {}

  /** Reads a value until it meets the condition, and returns it. */
  public static <T> T await(Supplier<T> value, Predicate<T> condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      T found = value.get();
      if (condition.test(found)) {
        return found;
      }
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("not in time; the last value was " + found);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /** Reads a value until it is the expected one. */
  public static <T> void awaitEquals(T expected, Supplier<T> value) {
    var _ = await(value, expected::equals);
  }
}
