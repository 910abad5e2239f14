package io.discovery.timeline.store;

import io.discovery.timeline.core.Block;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Position;
import io.discovery.timeline.core.Span;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Follows a log that has returned to an older copy, and so uses indexes again. The events of the
 * lost entries become a gap. If wrong clocks make a replay look the same, it stores them again.
 */
final class Rollback {
  private static final System.Logger LOG = System.getLogger("io.discovery.timeline");

  private Rollback() {}

  /**
   * The first event that uses an index again; null if none does. A replayed event has its original
   * time, whereas this one is later than all that is stored from its index on.
   */
  static @Nullable Event find(List<Segment> all, Segment newest, List<Event> events) {
    for (Event event : events) {
      if (event.index() > newest.span().to().index()) {
        break;
      }
      if (event.millis() > newest.extent().latest()
          && endingAfter(all, newest.span().cluster(), event.index() - 1).stream()
              .allMatch(it -> it.extent().latest() < event.millis())) {
        return event;
      }
    }
    return null;
  }

  /** Removes what follows an index, newest first, so that a replay completes it after a crash. */
  static void truncate(SegmentFiles files, UUID cluster, long index) throws IOException {
    for (Segment each : endingAfter(files.all(), cluster, index).reversed()) {
      Block block = each.span().from().index() < index ? files.read(each) : null;
      if (block == null) {
        files.delete(each);
      } else {
        long millis = each.span().from().millis();
        for (Event event : block.events()) {
          millis = event.index() <= index ? event.millis() : millis;
        }
        Block kept = block.within(each.span().until(new Position(index, millis)));
        files.replace(List.of(each), BlockFormat.encode(kept, BlockFormat.MAX_BYTES));
      }
    }
    LOG.log(
        System.Logger.Level.WARNING,
        "the log of Raft has returned to an older copy; the timeline shows a gap in place of the"
            + " lost entries after index "
            + index);
  }

  /**
   * Whether another server covers a time without entries only by entries that were lost: it has
   * higher indexes at an earlier time. A copy would show the gap as a quiet time.
   */
  static boolean isOutdated(Span offered, Span gap) {
    return gap.from().index() == gap.to().index()
        && offered.to().index() > gap.to().index()
        && offered.to().millis() < gap.to().millis();
  }

  private static List<Segment> endingAfter(List<Segment> all, UUID cluster, long index) {
    return all.stream()
        .filter(it -> it.span().cluster().equals(cluster) && it.span().to().index() > index)
        .toList();
  }
}
