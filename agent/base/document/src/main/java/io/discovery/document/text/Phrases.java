package io.discovery.document.text;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;

/** Lists, counts and times for messages. */
public final class Phrases {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Phrases() {}

  /** {@code a, b and 5 more}. */
  public static String list(Collection<String> names, int most) {
    String first = String.join(", ", names.stream().limit(most).toList());
    return names.size() > most ? first + " and " + (names.size() - most) + " more" : first;
  }

  /** {@code 1 service}, {@code 2 services}. */
  public static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** {@code 1 still answers}, {@code 2 still answer}. */
  public static String stillAnswer(int number) {
    return number + " still answer" + (number == 1 ? "s" : "");
  }

  /** {@code 45s}, {@code 5m 12s}, {@code 3h 20m}, {@code 2d 4h}. */
  public static String duration(long millis) {
    long s = Math.max(0, millis / 1000);
    if (s < HOUR) {
      return s < MINUTE ? s + "s" : s / MINUTE + "m " + s % MINUTE + "s";
    }
    return s < DAY
        ? s / HOUR + "h " + s % HOUR / MINUTE + "m"
        : s / DAY + "d " + s % DAY / HOUR + "h";
  }

  /** RFC 3339 in UTC, to the second. */
  public static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
