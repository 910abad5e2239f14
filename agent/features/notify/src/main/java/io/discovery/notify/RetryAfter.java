package io.discovery.notify;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.concurrent.TimeUnit;

/** The header {@code Retry-After}: seconds or a date; RFC 9110, section 10.2.3. */
final class RetryAfter {
  private RetryAfter() {}

  /**
   * The pause in ms; 0 if the value is invalid or has passed.
   *
   * @param now ms since the epoch
   */
  static long millis(String value, long now) {
    String text = value.strip();
    if (text.matches("[0-9]{1,18}")) {
      return TimeUnit.SECONDS.toMillis(Long.parseLong(text));
    }
    try {
      ZonedDateTime date = ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME);
      return Math.max(0, date.toInstant().toEpochMilli() - now);
    } catch (DateTimeParseException e) {
      return 0;
    }
  }
}
