package io.discovery.timeline.core;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Divides the events of consecutive log entries into blocks. */
public final class Batches {
  /** Longest time of a block or a file, ms: the unit in which events expire. */
  public static final long HOUR_MILLIS = 3_600_000;

  /** A longer time without a sign of a leader is a gap, ms. Servers record one every 5 s. */
  public static final long SILENCE_MILLIS = 15_000;

  /** Approximate size at which a block ends, bytes; a part of a file. */
  private static final int BLOCK_BYTES = 64 << 10;

  /** Approximate space for keys in one block, bytes. It bounds the disk's work under any load. */
  private static final int KEY_BYTES = 32 << 10;

  private Batches() {}

  /**
   * Returns the blocks that follow what is stored. A replayed entry is in none of them.
   *
   * @param stored the end of what is stored of that cluster
   * @param watched whether this server has known a leader since then, by its own clock
   * @param after the index before the first entry
   * @param last the last entry
   */
  public static List<Block> divide(
      UUID cluster,
      @Nullable Position stored,
      boolean watched,
      long after,
      Position last,
      List<Event> events) {
    long known = stored == null ? after : Math.max(after, stored.index());
    List<Block> blocks = new ArrayList<>();
    if (last.index() <= known) {
      return blocks;
    }
    int first = 0;
    while (first < events.size() && events.get(first).index() <= known) {
      first++;
    }
    long millis = first < events.size() ? events.get(first).millis() : last.millis();
    Position from = new Position(known, millis);
    if (stored != null
        && stored.index() == known
        && (watched || millis - stored.millis() <= SILENCE_MILLIS)) {
      from = stored;
    }
    Position previous = from;
    long bytes = 0;
    for (int i = first; i < events.size(); i++) {
      Event next = events.get(i);
      // Within a term the leader was running, so only an election can end an outage.
      boolean outage =
          next.kind() == EventKind.LEADER_ELECTED
              && next.millis() - previous.millis() > SILENCE_MILLIS;
      boolean full = bytes >= BLOCK_BYTES || next.millis() - from.millis() >= HOUR_MILLIS;
      if (next.index() > previous.index() && (outage || full)) {
        Position end = new Position(next.index() - 1, previous.millis());
        if (from.isBefore(end)) {
          blocks.add(block(new Span(cluster, from, end), events.subList(first, i)));
        }
        from = outage ? new Position(end.index(), next.millis()) : end;
        first = i;
        bytes = 0;
      }
      bytes += next.kind().group() == EventKind.Group.KEY ? 0 : Summaries.size(next);
      previous = new Position(next.index(), next.millis());
    }
    // Raft's own entries have no time, and come with that of an earlier entry.
    Position end =
        events.isEmpty()
            ? new Position(last.index(), Math.max(last.millis(), from.millis()))
            : last;
    blocks.add(block(new Span(cluster, from, end), events.subList(first, events.size())));
    return blocks;
  }

  private static Block block(Span span, List<Event> events) {
    return new Block(span, Summaries.limitKeys(events, KEY_BYTES));
  }
}
