package io.discovery.document;

import io.discovery.document.WrittenTime.Direction;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites the English of tickets and logs into the forms that {@link WrittenTime} reads. */
final class TimeWords {
  private static final Pattern AMOUNT =
      Pattern.compile(
          "\\b(\\d+|an?(?= )) ?(weeks?|days?|hours?|hrs?|minutes?|mins?|seconds?|secs?)\\b");

  private static final Pattern TWELVE_HOURS =
      Pattern.compile("(?<![\\d:])(0?[1-9]|1[0-2])(:\\d\\d(?::\\d\\d)?)? ?([ap])m\\b");

  /** A weekday before a date adds nothing. */
  private static final Pattern DATE =
      Pattern.compile(
          "(?<!\\S)(?:[a-z]{3,9},? )?(?:([a-z]{3,9}) (\\d\\d?)|(\\d\\d?) ([a-z]{3,9}))(?!\\S)");

  private static final Pattern WORD = Pattern.compile("\\b[a-z]{3,9}\\b");

  private static final Pattern DAY_AFTER_TIME =
      Pattern.compile("^(\\d?\\d:\\S+(?: utc)?) (" + WrittenTime.DAY + ")$");

  private TimeWords() {}

  /** Leaves what it does not know as it is. */
  static String rewrite(String written, LocalDate today, Direction direction) {
    String text = amounts(written);
    text = TWELVE_HOURS.matcher(text).replaceAll(TimeWords::clock);
    text = DATE.matcher(text).replaceAll(found -> date(found, today, direction));
    text = WORD.matcher(text).replaceAll(TimeWords::weekday);
    return DAY_AFTER_TIME.matcher(text).replaceAll("$2 $1");
  }

  /** Rewrites only the durations: {@code 2 hours 30 min} becomes {@code 2h30m}. */
  static String amounts(String written) {
    String text = written.strip().toLowerCase(Locale.ROOT).replaceAll(" +(at +)?", " ");
    return AMOUNT
        .matcher(text)
        .replaceAll(TimeWords::amount)
        .replaceAll("(?<=\\d[wdhm]) (?=\\d)", "");
  }

  private static String amount(MatchResult found) {
    return (found.group(1).startsWith("a") ? "1" : found.group(1)) + found.group(2).charAt(0);
  }

  private static String clock(MatchResult found) {
    int hour = Integer.parseInt(found.group(1)) % 12 + (found.group(3).equals("p") ? 12 : 0);
    return hour + (found.group(2) == null ? ":00" : found.group(2));
  }

  /** Without a year, it is the last or the next such day. */
  private static String date(MatchResult found, LocalDate today, Direction direction) {
    boolean monthFirst = found.group(1) != null;
    int day = Integer.parseInt(found.group(monthFirst ? 2 : 3));
    return named(Month.values(), found.group(monthFirst ? 1 : 4))
        .map(month -> MonthDay.of(month, day))
        .map(it ->
            it.atYear(
                today.getYear()
                    + switch (direction) {
                      case PAST -> it.isAfter(MonthDay.from(today)) ? -1 : 0;
                      case FUTURE -> it.isBefore(MonthDay.from(today)) ? 1 : 0;
                    }))
        .map(LocalDate::toString)
        .orElse(found.group());
  }

  private static String weekday(MatchResult found) {
    return named(DayOfWeek.values(), found.group()).map(TimeWords::word).orElse(found.group());
  }

  private static <T extends Enum<T>> Optional<T> named(T[] all, String beginning) {
    return Stream.of(all).filter(each -> word(each).startsWith(beginning)).findFirst();
  }

  private static String word(Enum<?> name) {
    return name.name().toLowerCase(Locale.ROOT);
  }
}
