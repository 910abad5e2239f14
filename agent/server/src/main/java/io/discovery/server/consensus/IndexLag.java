package io.discovery.server.consensus;

import java.util.function.LongSupplier;

/**
 * How long one index of the log has been behind another. It times one entry after the other, so an
 * index that always follows closely has no lag to speak of. One thread updates it; any may read it.
 */
public final class IndexLag {
  private static final long NONE = Long.MIN_VALUE;

  private long awaited;
  private volatile long since = NONE;

  /** Records both indexes at a time, ns. */
  public void update(long now, long reached, long target) {
    if (reached >= awaited || reached >= target) {
      awaited = target;
      since = reached >= target ? NONE : now;
    }
  }

  /** Returns the lag, ns. Reads the clock only if there is one. */
  public long nanos(LongSupplier clock) {
    long begun = since;
    return begun == NONE ? 0 : clock.getAsLong() - begun;
  }
}
