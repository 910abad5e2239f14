package io.discovery.telemetry.metrics;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/** Counts durations in buckets. Any thread; one call costs about as much as three additions. */
public final class DurationHistogram {
  private static final double NANOS = 1e9;

  /** Upper bounds of the buckets, seconds: from a write to a fast disk to a check that hangs. */
  private static final double[] BOUNDS = {
    0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30
  };

  private final LongAdder[] buckets = new LongAdder[BOUNDS.length + 1];
  private final LongAdder nanos = new LongAdder();

  /** Creates an empty histogram. */
  public DurationHistogram() {
    Arrays.setAll(buckets, _ -> new LongAdder());
  }

  /** Records one duration. */
  public void add(long tookNanos) {
    int bucket = 0;
    while (bucket < BOUNDS.length && tookNanos > BOUNDS[bucket] * NANOS) {
      bucket++;
    }
    buckets[bucket].increment();
    nanos.add(tookNanos);
  }

  /** Returns the counts up to now. */
  Counted counted() {
    double[] bounds = Arrays.copyOf(BOUNDS, buckets.length);
    bounds[BOUNDS.length] = Double.POSITIVE_INFINITY;
    long[] upTo = new long[buckets.length];
    long count = 0;
    for (int i = 0; i < buckets.length; i++) {
      count += buckets[i].sum();
      upTo[i] = count;
    }
    return new Counted(bounds, upTo, count, nanos.sum() / NANOS);
  }

  /**
   * The content of a histogram.
   *
   * @param bounds upper bounds of the buckets, seconds; the last one is infinite
   * @param upTo number of durations up to the bound with the same position
   * @param seconds sum of all durations
   */
  public record Counted(double[] bounds, long[] upTo, long count, double seconds) {
    /** Creates a value without buckets. */
    static Counted of(long count, double seconds) {
      return new Counted(new double[0], new long[0], count, seconds);
    }
  }
}
