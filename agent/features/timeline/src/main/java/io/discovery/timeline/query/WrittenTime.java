package io.discovery.timeline.query;

import io.discovery.api.http.HttpProblem;
import io.discovery.document.Durations;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A time as people write it: {@code 2h}, {@code 03:00}, {@code yesterday}, a date, RFC 3339. */
record WrittenTime(Form form, ZonedDateTime start) {
  static final String DAY = "[a-z]+day|\\d{4}-\\d\\d-\\d\\d";

  /** Day, time of day, offset. A plus sign that was not encoded in a URL arrives as a blank. */
  private static final Pattern MOMENT =
      Pattern.compile(
          "(?:(" + DAY + ")[t ])?(\\d?\\d:\\d\\d(?::[\\d.]+)?)(z| utc|[-+ ]\\d\\d:\\d\\d)?");

  /** Weeks, days, the rest. It needs a unit, because "3" could mean three o'clock. */
  private static final Pattern AGE =
      Pattern.compile("-?(?=\\d)(?:(\\d{1,3})w)?(?:(\\d{1,4})d)?(\\d[\\d.hms]*[hms])?(?: ago)?");

  enum Form {
    AGE,
    DAY,
    /** The last time that the clock showed it. */
    TIME_OF_DAY,
    MOMENT
  }

  /**
   * @param name of the parameter, for the refusal
   * @param now in the writer's zone
   */
  static WrittenTime parse(String name, String text, ZonedDateTime now) {
    try {
      return read(TimeWords.rewrite(text, now.toLocalDate()), now)
          .orElseThrow(() -> bad(name, text));
    } catch (DateTimeException | IllegalArgumentException e) {
      throw bad(name, text);
    }
  }

  private static HttpProblem bad(String name, String text) {
    return HttpProblem.bad(
        ("Invalid %s \"%s\": write an age (90m, 2h, 3d), a time (03:00), a day (yesterday, monday,"
                + " 2027-01-31), or a day and a time")
            .formatted(name, text));
  }

  private static Optional<WrittenTime> read(String text, ZonedDateTime now) {
    if (text.equals("now")) {
      return Optional.of(new WrittenTime(Form.AGE, now));
    }
    if (text.matches(DAY)) {
      return Optional.of(new WrittenTime(Form.DAY, day(text, now).atStartOfDay(now.getZone())));
    }
    Matcher age = AGE.matcher(text);
    if (age.matches()) {
      Duration days = Duration.ofDays(7 * number(age.group(1)) + number(age.group(2)));
      return Durations.parse(age.group(3) == null ? "0s" : age.group(3))
          .map(rest -> new WrittenTime(Form.AGE, now.minus(days.plus(rest))));
    }
    Matcher moment = MOMENT.matcher(text);
    return moment.matches()
        ? Optional.of(moment(moment.group(1), moment.group(2), atOffset(now, moment.group(3))))
        : Optional.empty();
  }

  private static WrittenTime moment(@Nullable String day, String clock, ZonedDateTime now) {
    LocalTime time = LocalTime.parse(clock.indexOf(':') == 1 ? "0" + clock : clock);
    if (day != null) {
      return new WrittenTime(Form.MOMENT, ZonedDateTime.of(day(day, now), time, now.getZone()));
    }
    ZonedDateTime today = ZonedDateTime.of(now.toLocalDate(), time, now.getZone());
    return new WrittenTime(
        Form.TIME_OF_DAY, today.isAfter(now) ? now.minusDays(1).with(time) : today);
  }

  private static ZonedDateTime atOffset(ZonedDateTime now, @Nullable String offset) {
    return offset == null
        ? now
        : now.withZoneSameInstant(
            offset.contains(":") ? ZoneOffset.of(offset.replace(' ', '+')) : ZoneOffset.UTC);
  }

  private static LocalDate day(String text, ZonedDateTime now) {
    LocalDate today = now.toLocalDate();
    return switch (text) {
      case "today" -> today;
      case "yesterday" -> today.minusDays(1);
      default ->
          Character.isDigit(text.charAt(0))
              ? LocalDate.parse(text)
              : today.with(
                  TemporalAdjusters.previousOrSame(
                      DayOfWeek.valueOf(text.toUpperCase(Locale.ROOT))));
    };
  }

  private static long number(@Nullable String digits) {
    return digits == null ? 0 : Long.parseLong(digits);
  }

  /** The end of a day, or else the time itself. */
  ZonedDateTime end() {
    return form == Form.DAY ? start.toLocalDate().plusDays(1).atStartOfDay(start.getZone()) : start;
  }

  /** Like {@link #end}, but "from Monday 23:00 to 01:00" ends on Tuesday. */
  ZonedDateTime endAfter(WrittenTime first) {
    if (form != Form.TIME_OF_DAY || first.form == Form.AGE || first.form == Form.DAY) {
      return end();
    }
    ZonedDateTime sameDay =
        first.start.withZoneSameInstant(start.getZone()).with(start.toLocalTime());
    return sameDay.isAfter(first.start) ? sameDay : sameDay.plusDays(1);
  }
}
