package io.discovery.backend.forwarding;

import io.discovery.document.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parameter {@code wait} of a blocking query. */
public final class WaitTime {
  /** Wait time of a blocking query that does not state one. */
  private static final Duration DEFAULT = Duration.ofMinutes(5);

  /** Longest wait time of a blocking query; up to a sixteenth is added. */
  private static final Duration MAX = Duration.ofMinutes(10);

  /** A shorter delay is not worth a new target, ms. */
  private static final long NEGLIGIBLE_MILLIS = 100;

  private static final Pattern INDEX = Pattern.compile("[?&]index=");
  private static final Pattern WAIT = Pattern.compile("(?<=[?&])wait(?:=|(?=&|$))([^&]*)");

  private WaitTime() {}

  /** The longest wait time, from the client's text; empty if that is invalid. */
  public static Optional<Duration> of(String text) {
    return durationOf(text.isEmpty() ? "0" : text)
        .map(wait -> wait.isZero() ? DEFAULT : wait.compareTo(MAX) > 0 ? MAX : wait);
  }

  /** The target of a read, with the wait time that is left. Only a valid blocking query changes. */
  static String remaining(String target, long elapsedMillis) {
    int query = target.indexOf('?');
    if (elapsedMillis < NEGLIGIBLE_MILLIS || query < 0 || !INDEX.matcher(target).find(query)) {
      return target;
    }
    Matcher given = WAIT.matcher(target);
    boolean stated = given.find(query);
    return of(stated ? given.group(1) : "")
        // 0 would mean the default.
        .map(wait -> "wait=" + Math.max(1, wait.toMillis() - elapsedMillis) + "ms")
        .map(left ->
            stated
                ? target.substring(0, given.start()) + left + target.substring(given.end())
                : target + "&" + left)
        .orElse(target);
  }

  /**
   * Reads a duration. As in Consul, a negative one counts as none; clients compute it from a
   * deadline. Others send the largest duration that they have for "no limit".
   */
  public static Optional<Duration> durationOf(String text) {
    boolean negative = text.startsWith("-");
    String unsigned = negative || text.startsWith("+") ? text.substring(1) : text;
    Optional<Duration> duration = Durations.parse(unsigned);
    if (duration.isEmpty() && unsigned.matches("[0-9]{1,19}(ns|us|ms|s|m|h)")) {
      duration = Optional.of(Durations.LONGEST);
    }
    return negative && duration.isPresent() ? Optional.of(Duration.ZERO) : duration;
  }
}
