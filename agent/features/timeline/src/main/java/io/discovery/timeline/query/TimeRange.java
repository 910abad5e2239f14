package io.discovery.timeline.query;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Query;
import io.discovery.document.WrittenTime;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/** The time that a question is about, in ms since the epoch. It is not empty, and is over. */
record TimeRange(long since, long until) {
  /** To each side of {@code around}: one interval of Puppet. */
  private static final Duration AROUND = Duration.ofMinutes(30);

  private static final int MAX_TEXT = 64;

  /**
   * Reads {@code since}, {@code until}, {@code around} and {@code zone}.
   *
   * @param usual the length without {@code since}
   */
  static TimeRange of(Query query, long nowMillis, Duration usual) {
    ZonedDateTime now = Instant.ofEpochMilli(nowMillis).atZone(zone(query.line("zone", MAX_TEXT)));
    String since = query.line("since", MAX_TEXT);
    String until = query.line("until", MAX_TEXT);
    String around = query.line("around", MAX_TEXT);
    if (!around.isEmpty()) {
      if (!since.isEmpty() || !until.isEmpty()) {
        throw HttpProblem.bad("around cannot be combined with since or until: omit one of them");
      }
      WrittenTime time = time("around", around, now);
      Duration margin = time.form() == WrittenTime.Form.DAY ? Duration.ZERO : AROUND;
      return between(time.start().minus(margin), time.end().plus(margin), now);
    }
    WrittenTime last = time("until", until.isEmpty() ? "now" : until, now);
    if (since.isEmpty()) {
      ZonedDateTime end = last.end().isAfter(now) ? now : last.end();
      return between(end.minus(usual), end, now);
    }
    WrittenTime first = time("since", since, now);
    return between(first.start(), last.endAfter(first), now);
  }

  private static WrittenTime time(String name, String text, ZonedDateTime now) {
    return WrittenTime.parse(text, now, WrittenTime.Direction.PAST)
        .orElseThrow(() -> HttpProblem.bad(WrittenTime.refusal(name, text)));
  }

  private static TimeRange between(ZonedDateTime start, ZonedDateTime end, ZonedDateTime now) {
    boolean ended = end.isBefore(now);
    long since = start.toInstant().toEpochMilli();
    long until = (ended ? end : now).toInstant().toEpochMilli();
    if (since >= until) {
      throw HttpProblem.bad(
          "the selected time begins at %s, which is not before %s: choose an earlier beginning"
              .formatted(
                  start.toOffsetDateTime(),
                  ended
                      ? "its end, " + end.toOffsetDateTime()
                      : "the server's time, " + now.toOffsetDateTime()));
    }
    return new TimeRange(since, until);
  }

  private static ZoneId zone(String name) {
    try {
      return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw HttpProblem.bad(
          "Invalid zone \"" + name + "\": write a name such as Europe/Paris, or UTC, or -05:00");
    }
  }

  long length() {
    return until - since;
  }
}
