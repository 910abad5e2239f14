package io.discovery.timeline.query;

import io.discovery.api.http.HttpProblem;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.query.TimelineJson.EventJson;
import io.discovery.timeline.query.TimelineJson.GapJson;
import io.discovery.timeline.query.TimelineJson.PageJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects one page of events, the newest first. It folds repetitions, so that a flapping check or
 * a busy key does not fill the page. Used once.
 */
final class EventPage {
  static final int USUAL_LIMIT = 100;

  /** With their details, so many events stay within a few MiB. */
  static final int MAX_LIMIT = 1_000;

  /** The rows of one series; the last one stands for all older events. */
  private static final int SERIES_ROWS = 3;

  /** A longer pause ends a series, ms. It is shorter than Puppet's interval. */
  private static final long SERIES_PAUSE = Duration.ofMinutes(10).toMillis();

  /** How far the clock of a new leader may be behind without a loss between two pages, ms. */
  private static final long CLOCK_SKEW = Duration.ofHours(1).toMillis();

  /** The first event of a page. It has a time, because indexes begin again in a new cluster. */
  private record Cursor(long millis, long index, int ordinal) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})-(\\d{1,18})-(\\d{1,9})");

    static Cursor parse(String text) {
      Matcher parts = FORM.matcher(text);
      if (!parts.matches()) {
        throw HttpProblem.bad("Invalid cursor: send the member Next of the previous answer");
      }
      return new Cursor(
          Long.parseLong(parts.group(1)),
          Long.parseLong(parts.group(2)),
          Integer.parseInt(parts.group(3)));
    }

    static String of(Event event) {
      return event.millis() + "-" + event.index() + "-" + event.ordinal();
    }

    boolean isReachedBy(Event event) {
      return event.millis() <= millis
          && (event.index() < index || (event.index() == index && event.ordinal() <= ordinal));
    }
  }

  private static final class Row {
    final Event last;
    final int numberInSeries;
    int count;
    long first;

    Row(Event last, int numberInSeries) {
      this.last = last;
      this.numberInSeries = numberInSeries;
      count = last.count();
      first = last.firstMillis();
    }

    EventJson json() {
      return EventText.json(last, count, first);
    }
  }

  private final TimeRange range;
  private final EventFilter filter;
  private final EventVisibility visibility;
  private final int limit;
  private final boolean folds;
  private final List<Row> rows = new ArrayList<>();
  private final Map<List<Object>, Row> oldestOfSeries = new HashMap<>();
  private @Nullable Cursor awaited;
  private String next = "";

  EventPage(
      TimeRange range,
      EventFilter filter,
      EventVisibility visibility,
      String cursor,
      int limit,
      boolean folds) {
    this.range = range;
    this.filter = filter;
    this.visibility = visibility;
    this.limit = limit;
    this.folds = folds;
    awaited = cursor.isEmpty() ? null : Cursor.parse(cursor);
  }

  /** Blocks. */
  PageJson read(Reading source) {
    long until =
        awaited == null
            ? range.until()
            : Math.clamp(awaited.millis() + CLOCK_SKEW, range.since(), range.until());
    source.scan(filter.selection(range.since(), until), this::add);
    return new PageJson(
        TimelineJson.time(range.since()),
        TimelineJson.time(range.until()),
        rows.stream().map(Row::json).toList(),
        GapJson.within(range, source.gaps()),
        next);
  }

  private boolean add(Event stored) {
    if (awaited != null && !awaited.isReachedBy(stored)) {
      return true;
    }
    awaited = null;
    Event event = visibility.of(stored);
    if (event == null || !filter.selects(event)) {
      return true;
    }
    List<Object> series = series(event);
    Row later = folds ? oldestOfSeries.get(series) : null;
    int number =
        later == null || later.first - event.millis() > SERIES_PAUSE ? 1 : later.numberInSeries + 1;
    if (later != null && number > SERIES_ROWS) {
      later.count += event.count();
      later.first = Math.min(later.first, event.firstMillis());
    } else if (rows.size() == limit) {
      next = Cursor.of(event);
    } else {
      rows.add(new Row(event, number));
      oldestOfSeries.put(series, rows.getLast());
    }
    return next.isEmpty();
  }

  /** Without the text, because the output of a check often has a time or a measurement. */
  private static List<Object> series(Event of) {
    return List.of(
        of.kind(),
        of.node(),
        of.services(),
        of.subject(),
        of.cause(),
        of.check(),
        of.by(),
        of.version(),
        of.details());
  }
}
