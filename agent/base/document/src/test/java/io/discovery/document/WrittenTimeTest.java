package io.discovery.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timeline's {@code TimeRangeTest} has the times of the past. */
class WrittenTimeTest {
  /** The Saturday before summer time begins. */
  private static final ZonedDateTime NOW =
      ZonedDateTime.parse("2027-03-27T10:00:30+01:00[Europe/Paris]");

  @ParameterizedTest
  @CsvSource({
    "14:30, 2027-03-27T14:30+01:00",
    "10:00, 2027-03-27T10:00+01:00",
    "9am, 2027-03-28T09:00+02:00",
    "tomorrow 22:00, 2027-03-28T22:00+02:00",
    "fri 22:00, 2027-04-02T22:00+02:00",
    "Mar 3, 2028-03-03T00:00+01:00",
    "2h, 2027-03-27T12:00:30+01:00",
    "2h ago, 2027-03-27T08:00:30+01:00",
    "2030-01-31T22:00-05, 2030-01-31T22:00-05:00",
    "25:00, ''"
  })
  void aBeginningIsTheNextSuchTime(String text, String time) {
    assertEquals(
        time,
        WrittenTime.parse(text, NOW, WrittenTime.Direction.FUTURE)
            .map(it -> it.start().toOffsetDateTime().toString())
            .orElse(""));
  }

  @ParameterizedTest
  @CsvSource({
    "60, 1m0s",
    "500ms, 500ms",
    "1w1d1h, 193h0m0s",
    "2 hours 30 min, 2h30m0s",
    "-1d, ''",
    "1d ago, ''",
    "999w, ''"
  })
  void aDurationMayHaveDaysAndWords(String text, String duration) {
    assertEquals(duration, WrittenTime.duration(text).map(Durations::format).orElse(""));
  }
}
