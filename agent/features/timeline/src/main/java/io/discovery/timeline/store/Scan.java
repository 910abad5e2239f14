package io.discovery.timeline.store;

import io.discovery.timeline.core.Batches;
import io.discovery.timeline.core.Block;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import io.discovery.timeline.core.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One reading of a selection. It holds the events of one file at a time, and takes no lock. */
final class Scan {
  private final SegmentFiles files;
  private final Selection selection;
  private final List<Gap> gaps = new ArrayList<>();
  private byte[] buffer = {};

  Scan(SegmentFiles files, Selection selection) {
    this.files = files;
    this.selection = selection;
  }

  /**
   * Passes events to a reader until that returns false.
   *
   * @param expired the time before which nothing is shown
   * @return the gaps, oldest first
   */
  List<Gap> run(long expired, long now, Predicate<Event> reader) {
    List<Segment> all = files.all();
    long covered = Long.MIN_VALUE;
    addGap(covered, expired);
    for (Span each : Segment.coverage(all)) {
      // Entries are missing even if the clocks show no time between their neighbours.
      addGap(Math.min(covered, each.from().millis() - 1), each.from().millis());
      covered = each.to().millis();
    }
    if (covered < now - Batches.SILENCE_MILLIS) {
      addGap(covered, now);
    }
    if (selection.detail() == Selection.Detail.GAPS) {
      return Gap.joined(gaps);
    }
    for (Segment each : directed(all)) {
      if (selection.overlaps(each.extent().earliest(), each.extent().latest())
          && !pass(read(each), expired, reader)) {
        break;
      }
    }
    return Gap.joined(gaps);
  }

  /** The hot loop. Within its caller, the optimising compiler would need 9 MiB for it. */
  private boolean pass(List<Event> events, long expired, Predicate<Event> reader) {
    for (Event event : directed(events)) {
      if (event.millis() >= expired && !reader.test(event)) {
        return false;
      }
    }
    return true;
  }

  private <T> List<T> directed(List<T> list) {
    return selection.newestFirst() ? list.reversed() : list;
  }

  private List<Event> read(Segment segment) {
    Block block = tryRead(segment);
    if (block != null) {
      return block.events();
    }
    // The writer may have replaced the file since the scan began.
    for (Segment each : files.all()) {
      if (each.number() != segment.number()
          && segment.span().without(List.of(each.span())).isEmpty()) {
        block = tryRead(each);
        if (block != null) {
          return block.within(segment.span()).events().stream().filter(selection::matches).toList();
        }
      }
    }
    addGap(segment.extent().earliest() - 1, segment.extent().latest());
    return List.of();
  }

  private @Nullable Block tryRead(Segment segment) {
    if (buffer.length < segment.bytes()) {
      buffer = new byte[Math.min(segment.bytes() * 5 / 4, BlockFormat.MAX_BYTES)];
    }
    try {
      return files.read(segment, buffer, selection);
    } catch (IOException e) {
      // The caller shows a gap, and the repair of the file reports the cause.
      files.suspect(segment);
      return null;
    }
  }

  private void addGap(long from, long to) {
    if (from < selection.toMillis() && to > selection.fromMillis()) {
      gaps.add(new Gap(Math.max(from, selection.fromMillis()), Math.min(to, selection.toMillis())));
    }
  }
}
