package io.discovery.timeline.query;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Query;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** It is Monday, 29 March 2027, 10:00 in Paris, where summer time began the day before. */
class TimeRangeTest {
  private static long utc(String dayAndTime) {
    return Instant.parse("2027-03-" + dayAndTime + ":00Z").toEpochMilli();
  }

  private static TimeRange range(String query) {
    return TimeRange.of(
        Query.parse(query + "&zone=Europe/Paris"), utc("29T08:00"), Duration.ofDays(1));
  }

  @ParameterizedTest
  @CsvSource({
    "since=, 28T08:00, 29T08:00",
    "since=2h, 29T06:00, 29T08:00",
    "since=-1h30m&until=10m ago, 29T06:30, 29T07:50",
    "since=1w3d12h, 18T20:00, 29T08:00",
    "since=3:00, 29T01:00, 29T08:00",
    "since=03:00&zone=UTC, 29T03:00, 29T08:00",
    "since=03:00 UTC, 29T03:00, 29T08:00",
    "since=23:00&until=01:00, 28T21:00, 28T23:00",
    "since=09:00&until=11:00, 29T07:00, 29T08:00",
    "since=Friday 23:00&until=01:00, 26T22:00, 27T00:00",
    "since=3d&until=03:00, 26T08:00, 29T01:00",
    "since=today, 28T22:00, 29T08:00",
    "since=2027-03-01&until=2027-03-02&zone=UTC, 01T00:00, 03T00:00",
    "since=2027-03-20T03:00:00.000Z&until=2027-03-20T09:00:00+05:00, 20T03:00, 20T04:00",
    "until=2027-03-20 03:00, 19T02:00, 20T02:00",
    "until=2030-01-01, 28T08:00, 29T08:00",
    "around=3am, 29T00:30, 29T01:30",
    "since=12:15 AM&until=8:45am, 28T22:15, 29T06:45",
    "since=yesterday at 12pm, 28T10:00, 29T08:00",
    "since=2 hours 30 min ago&until=an hour ago, 29T05:30, 29T07:00",
    "since=1 week, 22T08:00, 29T08:00",
    "since=Sat 23:00&until=08:45 yesterday, 27T22:00, 28T06:45",
    "since=Mar  3 08:45:00&until=Thu 4 March, 03T07:45, 04T23:00",
    "since=11pm Mar 3&until=fri, 03T22:00, 26T23:00",
    "around=03:00, 29T00:30, 29T01:30",
    "around=yesterday, 27T23:00, 28T22:00"
  })
  void timesAreReadInTheWritersZone(String query, String since, String until) {
    assertEquals(new TimeRange(utc(since), utc(until)), range(query));
  }

  @ParameterizedTest
  @CsvSource({
    "since=3, write a duration",
    "since=25:00, Invalid since",
    "since=99999999999999999999h, Invalid since",
    "until=2027-02-30, Invalid until",
    "since=13pm, Invalid since",
    "since=Feb 30, Invalid since",
    "since=2 months ago, Invalid since",
    "around=someday, Invalid around",
    "since=2027-04-01, not before the server",
    "since=1h&until=2h, not before its end",
    "since=1h&around=03:00, cannot be combined",
    "zone=Mars, Invalid zone"
  })
  void otherTextsAreRefused(String query, String message) {
    HttpProblem problem = assertThrows(HttpProblem.class, () -> range(query));
    assertEquals(400, problem.status());
    assertContains(problem.responseText(), message);
  }
}
