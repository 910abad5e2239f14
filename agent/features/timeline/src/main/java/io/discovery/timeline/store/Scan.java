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
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** One reading of a selection. It holds one file at a time, and takes no lock. */
final class Scan {
  private final SegmentFiles files;
  private final Selection selection;
  private final List<Gap> gaps = new ArrayList<>();
  private final byte[] buffer;
  private final long expired;
  private final BlockReader blocks;

  /**
   * @param buffer has room for any file
   * @param expired the time before which nothing is shown
   */
  Scan(
      SegmentFiles files,
      byte[] buffer,
      Selection selection,
      long expired,
      Predicate<Event> reader) {
    this.files = files;
    this.buffer = buffer;
    this.selection = selection;
    this.expired = expired;
    blocks = new BlockReader(buffer, selection, expired, reader);
  }

  /**
   * Passes events to the reader until that returns false.
   *
   * @param cancelled is asked before each file
   * @return the gaps, oldest first
   */
  List<Gap> run(long now, BooleanSupplier cancelled) {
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
    if (selection.kinds().isEmpty()) {
      return Gap.joined(gaps);
    }
    for (Segment each : selection.newestFirst() ? all.reversed() : all) {
      if (selection.overlaps(each.extent().earliest(), each.extent().latest())
          && (cancelled.getAsBoolean() || !pass(each))) {
        break;
      }
    }
    return Gap.joined(gaps);
  }

  /** Returns whether the reader wants more. */
  private boolean pass(Segment segment) {
    try {
      int length =
          files.readInto(buffer, segment) == null ? readReplacement(segment) : segment.bytes();
      if (length > 0) {
        return blocks.pass(length);
      }
    } catch (IOException e) {
      // The repair of the file reports the cause.
      files.suspect(segment);
    }
    addGap(segment.extent().earliest() - 1, segment.extent().latest());
    return true;
  }

  /** The writer may have replaced the file since the scan began. Returns the length, or 0. */
  private int readReplacement(Segment segment) throws IOException {
    for (Segment each : files.all()) {
      boolean covers =
          each.number() != segment.number()
              && segment.span().without(List.of(each.span())).isEmpty();
      Block block = covers ? files.read(each) : null;
      if (block != null) {
        byte[] part = BlockFormat.encode(block.within(segment.span()), buffer.length);
        System.arraycopy(part, 0, buffer, 0, part.length);
        return part.length;
      }
    }
    return 0;
  }

  private void addGap(long from, long to) {
    if (from < selection.toMillis() && to > selection.fromMillis()) {
      gaps.add(new Gap(Math.max(from, selection.fromMillis()), Math.min(to, selection.toMillis())));
    }
  }
}
