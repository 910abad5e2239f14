package io.discovery.timeline.query;

import io.discovery.api.http.HttpProblem;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventVisibility;
import io.discovery.timeline.query.TimelineJson.GapJson;
import io.discovery.timeline.query.TimelineJson.PageJson;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects one page of events, the newest first. Used once. */
final class EventPage {
  static final int USUAL_LIMIT = 100;

  /** With their details, so many events stay within a few MiB. */
  static final int MAX_LIMIT = 1_000;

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

  private final TimeRange range;
  private final EventFilter filter;
  private final EventVisibility visibility;
  private final FoldedRows rows;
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
    rows = new FoldedRows(limit, folds);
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
        rows.json(),
        GapJson.within(range, source.gaps()),
        next,
        List.of(),
        filter.hiddenFrom(visibility));
  }

  private boolean add(Event stored) {
    if (awaited != null && !awaited.isReachedBy(stored)) {
      return true;
    }
    awaited = null;
    Event event = visibility.of(stored);
    if (event != null && filter.selects(event) && !rows.add(event)) {
      next = Cursor.of(event);
    }
    return next.isEmpty();
  }
}
