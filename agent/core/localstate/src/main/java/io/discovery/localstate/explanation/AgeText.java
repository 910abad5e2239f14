package io.discovery.localstate.explanation;

/** Formats ages as one number with one unit. */
public final class AgeText {
  private static final long SECOND = 1_000_000_000L;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private AgeText() {}

  /** {@code 12s}, {@code 5m}, {@code 3h}, {@code 2d}; each unit is used from two of it. */
  public static String text(long nanos) {
    if (nanos < 2 * MINUTE) {
      return nanos / SECOND + "s";
    }
    if (nanos < 2 * HOUR) {
      return nanos / MINUTE + "m";
    }
    return nanos < 2 * DAY ? nanos / HOUR + "h" : nanos / DAY + "d";
  }
}
