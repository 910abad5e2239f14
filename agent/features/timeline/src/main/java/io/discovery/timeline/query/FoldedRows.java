package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.query.TimelineJson.EventJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a page, from events that arrive with the newest first. Repetitions are folded, so
 * that a flapping check, a busy key or an import does not fill the page. A series keeps its first
 * event, which has the cause of an outage, and its last one; one row counts those between them. The
 * events of a total outage are a series of their own.
 */
final class FoldedRows {
  /** The last event, those between, and the first one. */
  private static final int SERIES_ROWS = 3;

  /** So many outputs of a check, or keys of a writer, have a series of their own at a time. */
  private static final int MAX_VARIANTS = 5;

  /** A longer pause ends a series, ms. It is shorter than Puppet's interval. */
  private static final long SERIES_PAUSE = Duration.ofMinutes(10).toMillis();

  /** The variant of the events that have no series of their own. */
  private static final List<String> OTHERS = List.of();

  private static final class Row {
    final Event last;
    int count;
    long first;
    @Nullable Counts worst;

    /** What all its keys begin with; null while they are the same key. */
    @Nullable String folder;

    Row(Event last) {
      this.last = last;
      count = last.count();
      first = last.firstMillis();
      worst = last.after();
    }

    void include(Event older) {
      count = (int) Math.min((long) count + older.count(), Integer.MAX_VALUE);
      first = Math.min(first, older.firstMillis());
      Counts counts = older.after();
      if (counts != null && (worst == null || counts.healthy() < worst.healthy())) {
        worst = counts;
      }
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
      return EventText.json(shown, count, first, worst);
    }
  }

  private final int limit;
  private final boolean folds;
  private final Set<Row> rows = new LinkedHashSet<>();

  /** The rows of each series, the newest first, by source and variant. */
  private final Map<List<Object>, Map<List<String>, List<Row>>> series = new HashMap<>();

  FoldedRows(int limit, boolean folds) {
    this.limit = limit;
    this.folds = folds;
  }

  /** Returns false if the event needs a row and the page is full. */
  boolean add(Event event) {
    List<Row> own = folds ? seriesOf(event) : new ArrayList<>(1);
    if (own.size() == SERIES_ROWS) {
      Row first = own.removeLast();
      rows.remove(first);
      own.getLast().include(first.last);
    } else if (rows.size() == limit) {
      return false;
    }
    own.add(new Row(event));
    return rows.add(own.getLast());
  }

  /** The newest first. */
  List<EventJson> json() {
    return rows.stream().map(Row::json).toList();
  }

  private List<Row> seriesOf(Event event) {
    Map<List<String>, List<Row>> variants =
        series.computeIfAbsent(source(event), _ -> new HashMap<>());
    variants.values().removeIf(each -> each.getLast().first - event.millis() > SERIES_PAUSE);
    List<String> variant = List.of(event.subject(), letters(event.text()));
    boolean hasRoom = variants.containsKey(variant) || variants.size() < MAX_VARIANTS;
    return variants.computeIfAbsent(hasRoom ? variant : OTHERS, _ -> new ArrayList<>());
  }

  /** For keys, the source is the writer. */
  private static List<Object> source(Event of) {
    boolean key = of.kind().group() == EventKind.Group.KEY;
    return List.of(
        of.kind(),
        of.isOfTotalOutage(),
        of.node(),
        of.services(),
        key ? of.text() : of.subject(),
        of.cause(),
        of.check(),
        of.by(),
        of.version(),
        of.details());
  }

  /** The output of a check often has a time or a measurement. */
  private static String letters(String text) {
    StringBuilder letters = new StringBuilder();
    text.codePoints().filter(Character::isLetter).forEach(letters::appendCodePoint);
    return letters.toString();
  }
}
