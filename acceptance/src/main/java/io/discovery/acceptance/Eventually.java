package io.discovery.acceptance;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Waits for a condition by polling. */
public final class Eventually {
  /**
   * Long enough for a busy machine on which servers hold repeated elections. The timeout is reached
   * only when something is wrong.
   */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * A poll inside a container starts a process there, so frequent polls would slow down what the
   * test waits for.
   */
  private static final int POLL_TIME_DIVISOR = 4;

  /** The pause grows with the wait, so a result is seen at most a tenth later than it is there. */
  private static final int WAIT_DIVISOR = 10;

  private static final Duration MAX_WAIT_PAUSE = Duration.ofMillis(500);

  private Eventually() {}

  /**
   * Polls once; may fail while the observed object does not exist yet. An {@link AssertionError}
   * other than {@link RetryableAssertionError} is final and ends the wait.
   */
  @FunctionalInterface
  public interface Probe<T> {
    /** Returns the current value. */
    T poll() throws Exception;
  }

  /**
   * Polls until the value is as expected.
   *
   * @param wanted description of the expected value
   * @return the last value
   * @throws AssertionError after the timeout; the message contains the last value
   */
  public static <T> T await(String wanted, Probe<T> poll, Predicate<? super T> asWanted) {
    return await(wanted, TIMEOUT, poll, asWanted);
  }

  /** Polls with another timeout, for conditions that take long even without a fault. */
  public static <T> T await(
      String wanted, Duration timeout, Probe<T> poll, Predicate<? super T> asWanted) {
    long start = System.nanoTime();
    long end = start + timeout.toNanos();
    Object last;
    long left;
    do {
      long begun = System.nanoTime();
      try {
        T seen = poll.poll();
        if (asWanted.test(seen)) {
          return seen;
        }
        last = seen;
      } catch (Exception | RetryableAssertionError e) {
        last = e;
      }
      long took = System.nanoTime() - begun;
      long pause =
          Math.clamp(
              (begun - start) / WAIT_DIVISOR,
              MIN_POLL_INTERVAL.toNanos(),
              MAX_WAIT_PAUSE.toNanos());
      // A poll follows each pause: that after a slow poll may last until the end.
      left = end - System.nanoTime();
      LockSupport.parkNanos(Math.min(left, Math.max(pause, took * (POLL_TIME_DIVISOR - 1))));
    } while (left > 0);
    throw new AssertionError(
        "not within " + timeout.toSeconds() + " s: " + wanted + "; seen last: " + last);
  }

  /** Polls until the text has all the parts, and returns it. */
  public static String awaitText(String wanted, Probe<String> poll, String... parts) {
    return await(wanted, poll, text -> Stream.of(parts).allMatch(text::contains));
  }

  /** Polls until the value is the expected one. */
  public static <T> void awaitEqual(T expected, Probe<T> poll) {
    await(String.valueOf(expected), poll, expected::equals);
  }

  /** Polls until the condition is true. */
  public static void awaitTrue(String wanted, Probe<Boolean> poll) {
    await(wanted, poll, seen -> seen);
  }
}
