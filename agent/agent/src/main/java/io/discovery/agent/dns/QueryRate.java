package io.discovery.agent.dns;

import java.util.function.LongSupplier;

/** Tells whether queries arrive at a high rate. Reads the clock rarely. Used by one thread. */
final class QueryRate {
  private final int queries;
  private final long nanos;
  private final LongSupplier clock;
  private int counted;
  private long since;
  private boolean high;

  /** The rate is high if the last so many queries have arrived within that time. */
  QueryRate(int queries, long nanos, LongSupplier clock) {
    this.queries = queries;
    this.nanos = nanos;
    this.clock = clock;
    since = clock.getAsLong();
  }

  void add(int count) {
    counted += count;
    if (counted >= queries) {
      long now = clock.getAsLong();
      high = now - since <= nanos;
      since = now;
      counted = 0;
    }
  }

  boolean isHigh() {
    return high;
  }
}
