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
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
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
   * @param confirmed when this server was last known to follow a leader
   * @param cancelled is asked before each file
   * @return the gaps, oldest first
   */
  List<Gap> run(long now, long confirmed, BooleanSupplier cancelled) {
    List<Segment> all = files.all();
    findGaps(all, now, confirmed);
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

  private void findGaps(List<Segment> all, long now, long confirmed) {
    NavigableMap<Long, Long> recorded = recordedTimes(all);
    addGap(Long.MIN_VALUE, expired);
    Span last = null;
    for (Span each : Segment.coverage(all)) {
      long covered = last == null ? Long.MIN_VALUE : last.to().millis();
      if (last != null
          && last.to().index() == each.from().index()
          && last.cluster().equals(each.cluster())) {
        addUnrecorded(covered, each.from().millis(), recorded);
      } else {
        // Entries are missing even if the clocks show no time between their neighbours.
        addGap(Math.min(covered, each.from().millis() - 1), each.from().millis());
      }
      last = each;
    }
    long end = last == null ? Long.MIN_VALUE : last.to().millis();
    if (end < now - Batches.SILENCE_MILLIS) {
      addGap(end, now);
    } else if (end > now + Batches.SILENCE_MILLIS && confirmed < now - Batches.SILENCE_MILLIS) {
      // A date in the future says nothing about the present.
      addUnrecorded(confirmed, now, recorded);
    }
  }

  /**
   * The ends of the periods that have files, by their beginnings. A file that is much longer than
   * an hour may contain a step of the clock, and does not count.
   */
  private static NavigableMap<Long, Long> recordedTimes(List<Segment> all) {
    List<Gap> periods = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      BlockFormat.Extent each = all.get(i).extent();
      long untilNextSign = i == all.size() - 1 ? Batches.SILENCE_MILLIS : 0;
      if (each.latest() - each.earliest() <= 2 * Batches.HOUR_MILLIS) {
        periods.add(new Gap(each.earliest(), each.latest() + untilNextSign));
      }
    }
    NavigableMap<Long, Long> ends = new TreeMap<>();
    Gap.joined(periods).forEach(each -> ends.put(each.fromMillis(), each.toMillis()));
    return ends;
  }

  /**
   * Adds a time without a leader. A clock that jumps forward looks the same, so the parts that were
   * recorded before or after its correction are left out.
   */
  private void addUnrecorded(long from, long to, NavigableMap<Long, Long> recorded) {
    long at = from;
    long first = Objects.requireNonNullElse(recorded.floorKey(from), from);
    for (Map.Entry<Long, Long> each : recorded.tailMap(first).entrySet()) {
      if (each.getKey() >= to) {
        break;
      }
      addGap(at, each.getKey(), true);
      at = Math.max(at, each.getValue());
    }
    addGap(at, to, true);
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
    addGap(from, to, false);
  }

  private void addGap(long from, long to, boolean hasAllEntries) {
    if (from < to && from < selection.toMillis() && to > selection.fromMillis()) {
      gaps.add(
          new Gap(
              Math.max(from, selection.fromMillis()),
              Math.min(to, selection.toMillis()),
              hasAllEntries));
    }
  }
}
