package io.discovery.simulator;

import io.discovery.world.RandomSource;
import io.discovery.world.World;

/** The monotonic clock of a process. It starts at a random value and drifts. */
public final class LocalClock {
  /**
   * The largest drift, parts per million. It is much more than that of a real clock. Two clocks
   * with this drift in opposite directions are just within the limit that leases allow ({@code
   * Timing.SLOWEST_CLOCK_PERCENT}).
   */
  static final long MAX_DRIFT_PPM = 100_000;

  /** A machine may have been running for days, ns. */
  private static final long MAX_START_NANOS = 1_000_000_000_000_000L;

  private static final long PPM = 1_000_000;

  private final World world;
  private final long began;
  private final long start;
  private final long rate;

  /**
   * @param driftPpm how much faster than real time it runs, parts per million
   */
  public LocalClock(World world, RandomSource random, long driftPpm) {
    this.world = world;
    began = world.now();
    start = random.between(0, MAX_START_NANOS);
    rate = PPM + driftPpm;
  }

  /** The value of this clock, ns. */
  long now() {
    return start + scaled(world.now() - began, rate, PPM);
  }

  /** The real time until this clock reaches the value, ns. */
  long until(long time) {
    return Math.max(0, scaled(time - now(), PPM, rate) + 1);
  }

  /** The plain product would overflow after two and a half hours. */
  private static long scaled(long nanos, long factor, long divisor) {
    return nanos / divisor * factor + nanos % divisor * factor / divisor;
  }
}
