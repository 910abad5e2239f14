package io.discovery.document;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A time as people write it: {@code 2h}, {@code 03:00}, {@code yesterday}, a date, RFC 3339. All
 * verbs read their times and durations with this class.
 */
public record WrittenTime(Form form, ZonedDateTime start) {
  /** For the refusal of a duration. */
  public static final String DURATIONS = "write 30m, 2h, 3d or 1h30m";

  static final String DAY = "[a-z]+day|tomorrow|\\d{4}-\\d\\d-\\d\\d";

  /** Day, time of day, offset. A plus sign that was not encoded in a URL arrives as a blank. */
  private static final Pattern MOMENT =
      Pattern.compile(
          "(?:("
              + DAY
              + ")[t ])?(\\d?\\d:\\d\\d(?::[\\d.]+)?)(z| utc|[-+ ]\\d\\d:\\d\\d|[-+]\\d\\d)?");

  /** Weeks, days, the rest. It needs a unit, because "3" could mean three o'clock. */
  private static final Pattern LENGTH =
      Pattern.compile("(?=\\d)(?:(\\d{1,3})w)?(?:(\\d{1,4})d)?(\\d[\\d.hms]*[hms])?");

  /** How it was written. */
  public enum Form {
    /** As the distance from now. */
    AGE,
    DAY,
    TIME_OF_DAY,
    MOMENT
  }

  /**
   * Where a text points that leaves it open, such as {@code 2h}, {@code 03:00} or {@code monday}.
   */
  public enum Direction {
    PAST,
    FUTURE
  }

  /** Reads what {@link Durations} reads, and also {@code 3d}, {@code 1w} and {@code 2 hours}. */
  public static Optional<Duration> duration(String text) {
    return Durations.parse(text)
        .or(() -> length(TimeWords.amounts(text)))
        .filter(it -> it.compareTo(Durations.LONGEST) <= 0);
  }

  /**
   * Reads a time; empty if the text is none.
   *
   * @param now in the writer's zone
   */
  public static Optional<WrittenTime> parse(String text, ZonedDateTime now, Direction direction) {
    try {
      return read(TimeWords.rewrite(text, now.toLocalDate(), direction), now, direction);
    } catch (DateTimeException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The refusal of a text that is no time, for the parameter or option of that name. */
  public static String refusal(String name, String text) {
    return ("Invalid %s \"%s\": write a duration (90m, 2h, 3d), a time (03:00), a day (today,"
            + " monday, 2027-01-31), or a day and a time")
        .formatted(name, text);
  }

  private static Optional<WrittenTime> read(String text, ZonedDateTime now, Direction direction) {
    if (text.equals("now")) {
      return Optional.of(new WrittenTime(Form.AGE, now));
    }
    if (text.matches(DAY)) {
      return Optional.of(
          new WrittenTime(Form.DAY, day(text, now, direction).atStartOfDay(now.getZone())));
    }
    Matcher moment = MOMENT.matcher(text);
    if (moment.matches()) {
      return Optional.of(
          moment(moment.group(1), moment.group(2), atOffset(now, moment.group(3)), direction));
    }
    boolean back = direction == Direction.PAST || text.startsWith("-") || text.endsWith(" ago");
    return length(text.replaceAll("^-| ago$", ""))
        .map(it -> new WrittenTime(Form.AGE, back ? now.minus(it) : now.plus(it)));
  }

  private static Optional<Duration> length(String text) {
    Matcher parts = LENGTH.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Duration days = Duration.ofDays(7 * number(parts.group(1)) + number(parts.group(2)));
    return Durations.parse(parts.group(3) == null ? "0s" : parts.group(3)).map(days::plus);
  }

  private static WrittenTime moment(
      @Nullable String day, String clock, ZonedDateTime now, Direction direction) {
    LocalTime time = LocalTime.parse(clock.indexOf(':') == 1 ? "0" + clock : clock);
    if (day != null) {
      return new WrittenTime(
          Form.MOMENT, ZonedDateTime.of(day(day, now, direction), time, now.getZone()));
    }
    ZonedDateTime today = ZonedDateTime.of(now.toLocalDate(), time, now.getZone());
    int days =
        switch (direction) {
          case PAST -> today.isAfter(now) ? -1 : 0;
          // Whoever writes the minute that the clock shows does not mean tomorrow.
          case FUTURE -> today.isBefore(now.truncatedTo(ChronoUnit.MINUTES)) ? 1 : 0;
        };
    return new WrittenTime(Form.TIME_OF_DAY, days == 0 ? today : now.plusDays(days).with(time));
  }

  private static ZonedDateTime atOffset(ZonedDateTime now, @Nullable String offset) {
    return offset == null
        ? now
        : now.withZoneSameInstant(
            offset.length() == 1 || offset.equals(" utc")
                ? ZoneOffset.UTC
                : ZoneOffset.of(offset.replace(' ', '+')));
  }

  private static LocalDate day(String text, ZonedDateTime now, Direction direction) {
    LocalDate today = now.toLocalDate();
    return switch (text) {
      case "today" -> today;
      case "yesterday" -> today.minusDays(1);
      case "tomorrow" -> today.plusDays(1);
      default -> {
        if (Character.isDigit(text.charAt(0))) {
          yield LocalDate.parse(text);
        }
        DayOfWeek weekday = DayOfWeek.valueOf(text.toUpperCase(Locale.ROOT));
        yield today.with(
            direction == Direction.PAST
                ? TemporalAdjusters.previousOrSame(weekday)
                : TemporalAdjusters.nextOrSame(weekday));
      }
    };
  }

  private static long number(@Nullable String digits) {
    return digits == null ? 0 : Long.parseLong(digits);
  }

  /** The end of a day, or else the time itself. */
  public ZonedDateTime end() {
    return form == Form.DAY ? start.toLocalDate().plusDays(1).atStartOfDay(start.getZone()) : start;
  }

  /** Like {@link #end}, but "from Monday 23:00 to 01:00" ends on Tuesday. */
  public ZonedDateTime endAfter(WrittenTime first) {
    if (form != Form.TIME_OF_DAY || first.form == Form.AGE || first.form == Form.DAY) {
      return end();
    }
    ZonedDateTime sameDay =
        first.start.withZoneSameInstant(start.getZone()).with(start.toLocalTime());
    return sameDay.isAfter(first.start) ? sameDay : sameDay.plusDays(1);
  }
}
