package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.query.TimelineJson.EventJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a page, from events that arrive with the newest first. Repetitions are folded, so
 * that a flapping check, a busy key or an import does not fill the page. A series keeps its first
 * event, which has the cause of an outage, and its last one; one row counts those between them.
 */
final class FoldedRows {
  /** The last event, those between, and the first one. */
  private static final int SERIES_ROWS = 3;

  /** So many outputs of a check, or keys of a writer, have a series of their own at a time. */
  private static final int MAX_VARIANTS = 5;

  /** A longer pause ends a series, ms. It is shorter than Puppet's interval. */
  private static final long SERIES_PAUSE = Duration.ofMinutes(10).toMillis();

  private static final class Row {
    Event last;
    long position;
    int count;
    long first;

    /** What all its keys begin with; null while they are the same key. */
    @Nullable String folder;

    Row(Event last, long position) {
      this.last = last;
      show(last, position);
    }

    /** A row is used again, because a series may have a million events. */
    void show(Event event, long at) {
      last = event;
      position = at;
      count = event.count();
      first = event.firstMillis();
    }

    void include(Event older) {
      count = (int) Math.min((long) count + older.count(), Integer.MAX_VALUE);
      first = Math.min(first, older.firstMillis());
      if (folder != null || !older.subject().equals(last.subject())) {
        String common = folder == null ? parent(last.subject() + "-") : folder;
        while (!older.subject().startsWith(common)) {
          common = parent(common);
        }
        folder = common;
      }
    }

    private static String parent(String key) {
      return key.substring(0, key.lastIndexOf('/', key.length() - 2) + 1);
    }

    EventJson json() {
      Event shown =
          folder == null ? last : last.toBuilder().subject("").details(List.of(folder)).build();
      return EventText.json(shown, count, first);
    }
  }

  /** Its rows are in the order of arrival. */
  private static final class Series {
    final List<Row> rows = new ArrayList<>(SERIES_ROWS);

    /** The event that has begun it; null if it takes all that have no series of their own. */
    final @Nullable Event sample;

    Series(@Nullable Event sample) {
      this.sample = sample;
    }

    boolean reaches(Event older) {
      return rows.isEmpty() || rows.getLast().first - older.millis() <= SERIES_PAUSE;
    }
  }

  private final int limit;
  private final boolean folds;
  private final List<Row> rows = new ArrayList<>();
  private final Map<List<Object>, List<Series>> bySource = new HashMap<>();
  private long arrived;

  FoldedRows(int limit, boolean folds) {
    this.limit = limit;
    this.folds = folds;
  }

  /** Returns false if the event needs a row and the page is full. */
  boolean add(Event event) {
    List<Row> series = folds ? seriesOf(event).rows : new ArrayList<>(1);
    arrived++;
    if (series.size() == SERIES_ROWS) {
      series.get(SERIES_ROWS - 2).include(series.getLast().last);
      series.getLast().show(event, arrived);
      return true;
    }
    if (rows.size() == limit) {
      return false;
    }
    rows.add(new Row(event, arrived));
    series.add(rows.getLast());
    return true;
  }

  /** The newest first. */
  List<EventJson> json() {
    return rows.stream()
        .sorted(Comparator.comparingLong(row -> row.position))
        .map(Row::json)
        .toList();
  }

  private Series seriesOf(Event event) {
    List<Series> all = bySource.computeIfAbsent(source(event), _ -> new ArrayList<>(1));
    Series shared = null;
    for (int i = all.size() - 1; i >= 0; i--) {
      Series each = all.get(i);
      if (!each.reaches(event)) {
        all.remove(i);
      } else if (each.sample == null) {
        shared = each;
      } else if (isSameVariant(each.sample, event)) {
        return each;
      }
    }
    boolean full = all.size() - (shared == null ? 0 : 1) >= MAX_VARIANTS;
    if (full && shared != null) {
      return shared;
    }
    all.add(new Series(full ? null : event));
    return all.getLast();
  }

  /** For keys, the source is the writer. */
  private static List<Object> source(Event of) {
    boolean key = of.kind().group() == EventKind.Group.KEY;
    return List.of(
        of.kind(),
        of.node(),
        of.services(),
        key ? of.text() : of.subject(),
        of.cause(),
        of.check(),
        of.by(),
        of.version(),
        of.details());
  }

  private static boolean isSameVariant(Event one, Event other) {
    return one.subject().equals(other.subject()) && haveSameLetters(one.text(), other.text());
  }

  /** The output of a check often has a time or a measurement. */
  private static boolean haveSameLetters(String one, String other) {
    int i = nextLetter(one, 0);
    int k = nextLetter(other, 0);
    while (i < one.length() && k < other.length() && one.charAt(i) == other.charAt(k)) {
      i = nextLetter(one, i + 1);
      k = nextLetter(other, k + 1);
    }
    return i == one.length() && k == other.length();
  }

  private static int nextLetter(String text, int from) {
    int at = from;
    while (at < text.length() && !Character.isLetter(text.charAt(at))) {
      at++;
    }
    return at;
  }
}
