package io.discovery.timeline.query;

import io.discovery.timeline.core.Gap;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answers of {@code /v1/timeline}. Times are RFC 3339 in UTC. */
public final class TimelineJson {
  static final String EVENTS = "/v1/timeline";
  static final String AVAILABILITY = "/v1/timeline/availability/";

  private TimelineJson() {}

  /**
   * A page of events.
   *
   * @param events the newest first
   * @param gaps of the whole selected time, the oldest first
   * @param next the parameter {@code cursor} for older events; empty if there are none
   * @param notes why a page may be empty, for people
   * @param hidden which permissions the client lacks to see all events, for people; else empty
   */
  public record PageJson(
      String since,
      String until,
      List<EventJson> events,
      List<GapJson> gaps,
      String next,
      List<String> notes,
      String hidden) {
    PageJson withNotes(List<String> others) {
      return new PageJson(since, until, events, gaps, next, others, hidden);
    }
  }

  /**
   * An event. A text that does not apply is empty.
   *
   * @param kind instance, check, machine, puppet, turn, incident, operator, leader or key
   * @param action what has happened, such as {@code left}
   * @param status critical, warning, passing, maintenance or info
   * @param summary one line for people
   * @param details further lines, such as Puppet's resources
   * @param service the service, if it concerns exactly one
   * @param id of the instance
   * @param cause why an instance has entered or left DNS
   * @param by who has made the change
   * @param version Puppet's configuration version, or a commit
   * @param count number of similar events, of which this is the last
   * @param first time of the first of them
   */
  public record EventJson(
      String time,
      String kind,
      String action,
      String status,
      String summary,
      List<String> details,
      String node,
      String service,
      String id,
      String cause,
      String key,
      String by,
      String version,
      int count,
      String first) {}

  /** A time whose events may be missing. */
  public record GapJson(String from, String until, String reason) {
    static List<GapJson> within(TimeRange range, List<Gap> gaps) {
      return gaps.stream()
          .filter(gap -> gap.toMillis() > range.since() && gap.fromMillis() < range.until())
          .map(gap ->
              new GapJson(
                  time(Math.max(gap.fromMillis(), range.since())),
                  time(Math.min(gap.toMillis(), range.until())),
                  gap.fromMillis() <= 0
                      ? "the timeline does not reach back that far"
                      : "the servers were down, had no leader, or could not record"))
          .toList();
    }
  }

  /**
   * How available a service was.
   *
   * @param percent share of the known time with a healthy instance, rounded down; null if no time
   *     is known
   * @param degradedSeconds the part of the time up in which not all instances were healthy
   * @param unknownSeconds gaps, and the time before a new service was first healthy
   */
  public record AvailabilityJson(
      String service,
      String since,
      String until,
      @Nullable Double percent,
      double upSeconds,
      double degradedSeconds,
      double downSeconds,
      double unknownSeconds,
      double stepSeconds,
      List<StepJson> steps,
      List<MarkJson> marks,
      List<GapJson> gaps) {}

  /**
   * One of the equal parts of the selected time.
   *
   * @param time its beginning
   * @param healthy the lowest number of healthy instances; null if all of the step is unknown
   * @param total all instances at that moment
   */
  public record StepJson(String time, @Nullable Integer healthy, int total) {}

  /**
   * The Puppet runs of one step that have changed or failed something on the service's machines.
   *
   * @param time when the first one began
   * @param version of the last one
   * @param nodes up to five of the machines
   * @param failed whether one has failed
   */
  public record MarkJson(
      String time, String version, List<String> nodes, int runs, boolean failed) {}

  /** Like {@link Instant#toString}, whose formatter takes much of the time of a page. */
  static String time(long millis) {
    String local =
        LocalDateTime.ofEpochSecond(
                Math.floorDiv(millis, 1_000),
                Math.floorMod(millis, 1_000) * 1_000_000,
                ZoneOffset.UTC)
            .toString();
    return local.concat(millis % 60_000 == 0 ? ":00Z" : "Z");
  }
}
