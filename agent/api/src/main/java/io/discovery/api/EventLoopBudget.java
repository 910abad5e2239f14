package io.discovery.api;

import java.util.function.LongSupplier;

/** Limits the time for which one request may occupy the event loop while its answer is filtered. */
final class EventLoopBudget implements Runnable {
  private static final long NANOS = 2_000_000_000L;

  private final LongSupplier nanos;
  private long begin;
  private boolean begun;

  /**
   * @param nanos clock, nanoseconds since any moment
   */
  EventLoopBudget(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Refuses the request once the limit has passed since the first call. */
  @Override
  public void run() {
    long now = nanos.getAsLong();
    if (!begun) {
      begun = true;
      begin = now;
    } else if (now - begin > NANOS) {
      throw HttpProblem.bad(
          "?filter= takes too long: simplify the regular expression, or request a shorter"
              + " list");
    }
  }
}
