package io.discovery.timeline.store;

import io.discovery.runtime.StorageFull;
import io.discovery.timeline.core.Batches;
import io.discovery.timeline.core.Block;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Position;
import io.discovery.timeline.core.Selection;
import io.discovery.timeline.core.Span;
import io.discovery.timeline.core.Summaries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events that one server has. It has no clock and no thread; times are ms since the epoch. Any
 * thread; methods block, but a reader does not wait for a writer once the files are listed.
 */
final class TimelineStore {
  /** Size at which a file is full, bytes. With one for each hour, 30 days fit the default limit. */
  static final int FILE_BYTES = 256 << 10;

  /** Space that is left to the log of Raft, bytes. */
  static final long RESERVE_BYTES = 64L << 20;

  /** Approximate space that keys keep in a full file, bytes. */
  private static final int KEY_BYTES = 96 << 10;

  /** Events that one subject keeps in a full file; more than ordinary work causes in an hour. */
  private static final int MAX_REPEATS = 20;

  private final SegmentFiles files;
  private final Retention retention;
  private final LongSupplier freeBytes;
  private final AtomicReference<byte @Nullable []> spareBuffer = new AtomicReference<>();
  private volatile boolean loaded;

  /** When this server was last known to follow a leader. */
  private volatile long confirmed;

  /** What has been deleted up to this time is not copied again. */
  private long deleted;

  TimelineStore(Path directory, Retention retention, LongSupplier freeBytes) {
    files = new SegmentFiles(directory);
    this.retention = retention;
    this.freeBytes = freeBytes;
  }

  private List<Segment> segments() throws IOException {
    if (!loaded) {
      synchronized (this) {
        if (!loaded) {
          files.load();
          loaded = true;
        }
      }
    }
    return files.all();
  }

  /**
   * Stores all events of the entries that follow an index, unless it has them.
   *
   * @return whether something may be missing before them
   */
  synchronized boolean append(long now, UUID cluster, long after, Position last, List<Event> events)
      throws IOException {
    // Nothing is added while the limit cannot be enforced.
    limit(now);
    Segment newest = newest(cluster);
    Position stored = newest == null ? null : newest.span().to();
    long known = after;
    Event reused = newest == null ? null : Rollback.find(segments(), newest, events);
    if (reused != null) {
      known = reused.index() - 1;
      Rollback.truncate(files, cluster, known);
      stored = null;
    }
    boolean missing = false;
    for (Block each : Batches.divide(cluster, stored, isWatched(now), known, last, events)) {
      missing |= !extend(each);
      limit(now);
    }
    return missing;
  }

  /**
   * Records that the cluster has a leader.
   *
   * @param index an entry whose events are lost if they have not been appended by now
   * @return whether they have been
   */
  synchronized boolean confirm(long now, UUID cluster, long index) throws IOException {
    Segment newest = newest(cluster);
    if (newest == null || newest.span().to().index() < index) {
      extend(
          new Block(
              new Span(cluster, new Position(index, now - 1), new Position(index, now)),
              List.of()));
      return false;
    }
    Position end = newest.span().to();
    if (end.index() == index && end.millis() < now) {
      boolean continues = isWatched(now) || now - end.millis() <= Batches.SILENCE_MILLIS;
      Position from = continues ? end : new Position(index, now - 1);
      extend(new Block(new Span(cluster, from, new Position(index, now)), List.of()));
    }
    confirmed = now;
    return true;
  }

  private boolean isWatched(long now) {
    return Math.abs(now - confirmed) <= Batches.SILENCE_MILLIS;
  }

  private @Nullable Segment newest(UUID cluster) throws IOException {
    List<Segment> all = segments();
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).span().cluster().equals(cluster)) {
        return all.get(i);
      }
    }
    return null;
  }

  /** Returns whether the block continues the newest one. */
  private boolean extend(Block block) throws IOException {
    requireSpace();
    byte[] bytes = BlockFormat.encode(block, FILE_BYTES);
    Segment newest = newest(block.span().cluster());
    if (newest == null) {
      files.replace(List.of(), bytes);
      return false;
    }
    boolean continues = newest.span().isContinuedBy(block.span());
    boolean sameHour =
        continues
            && Math.abs(block.span().to().millis() - newest.span().from().millis())
                < Batches.HOUR_MILLIS;
    if (sameHour && newest.bytes() + bytes.length <= FILE_BYTES) {
      files.append(newest, bytes);
      return true;
    }
    Block old = files.read(newest);
    byte[] both = sameHour && old != null ? withRoom(old.followedBy(block)) : null;
    if (both != null) {
      files.replace(List.of(newest), both);
      return true;
    }
    files.replace(List.of(), bytes);
    if (old != null && !newest.compact() && !newest.hasClockStep()) {
      files.replace(List.of(newest), BlockFormat.encode(old));
    }
    return continues;
  }

  /**
   * Makes room in a full file if headers, keys or repeats have filled it; otherwise returns null.
   */
  private static byte @Nullable [] withRoom(Block full) {
    int most = FILE_BYTES * 3 / 4;
    List<Event> events = Summaries.limitKeys(full.events(), KEY_BYTES);
    byte[] bytes = BlockFormat.encode(new Block(full.span(), events));
    if (bytes.length > most) {
      bytes =
          BlockFormat.encode(new Block(full.span(), Summaries.limitRepeats(events, MAX_REPEATS)));
    }
    return bytes.length > most ? null : bytes;
  }

  private void requireSpace() throws StorageFull {
    if (freeBytes.getAsLong() < RESERVE_BYTES) {
      throw new StorageFull("less than " + (RESERVE_BYTES >> 20) + " MiB are free");
    }
  }

  /** Enforces the limits, and repairs damaged files. */
  synchronized void maintain(long now) throws IOException {
    limit(now);
    files.repair();
  }

  private void limit(long now) throws IOException {
    while (true) {
      List<Segment> all = segments();
      boolean expired = retention.hasFirstExpired(all, now);
      if (!expired && !retention.isExceeded(all)) {
        return;
      }
      if (expired || !halve(Retention.toHalve(all))) {
        files.delete(all.getFirst());
        deleted = Math.min(now, all.getFirst().extent().latest());
      }
    }
  }

  /** Returns false if that frees no space. */
  private boolean halve(List<Segment> segments) throws IOException {
    Block all = null;
    for (Segment each : segments) {
      Block next = files.read(each);
      if (next == null) {
        files.repair();
        return true;
      }
      all = all == null ? next : all.followedBy(next);
    }
    if (all == null) {
      return false;
    }
    int before = (int) Segment.diskBytes(segments);
    byte[] half = BlockFormat.encode(all, Math.min(before / 2, FILE_BYTES));
    if (half.length > before - Segment.PAGE_BYTES) {
      return false;
    }
    files.replace(segments, half);
    return true;
  }

  /** Passes the selected events to a reader until that returns false, and returns the gaps. */
  List<Gap> scan(long now, Selection selection, Predicate<Event> reader, BooleanSupplier cancelled)
      throws IOException {
    segments();
    byte[] spare = spareBuffer.getAndSet(null);
    byte[] buffer = spare == null ? new byte[BlockFormat.MAX_BYTES] : spare;
    List<Gap> gaps =
        new Scan(files, buffer, selection, now - retention.keepMillis(), reader)
            .run(now, confirmed, cancelled);
    spareBuffer.set(buffer);
    return gaps;
  }

  /** What it has, oldest first. */
  List<Span> coverage() throws IOException {
    return Segment.coverage(segments());
  }

  /** The newest block that it has of a span, for another server; empty if it has none. */
  byte[] export(Span wanted) throws IOException {
    for (Segment each : segments().reversed()) {
      Block block = each.span().overlaps(wanted) ? files.read(each) : null;
      if (block != null) {
        return BlockFormat.encode(block.within(wanted), BlockFormat.MAX_BYTES);
      }
    }
    return new byte[0];
  }

  /**
   * The newest span that another server has and this one needs; null if there is none. What follows
   * its own newest event will come from its log.
   */
  synchronized @Nullable Span wanted(long now, UUID cluster, List<Span> offered)
      throws IOException {
    List<Span> own = coverage();
    Segment newest = newest(cluster);
    Position end = newest == null ? new Position(0, 0) : newest.span().to();
    for (Span each : offered.reversed()) {
      for (Span part : each.without(own).reversed()) {
        Span missing = part.during(each);
        boolean coming = missing.cluster().equals(cluster) && end.isBefore(missing.to());
        if (!coming
            && !Rollback.isOutdated(each, part)
            && !missing.isEmpty()
            && missing.to().millis() > Math.max(deleted, now - retention.keepMillis())) {
          return missing;
        }
      }
    }
    return null;
  }

  /** Stores what it lacks of another server's block, and returns whether there was any. */
  synchronized boolean insert(long now, byte[] exported) throws IOException {
    BlockFormat.Extent extent = BlockFormat.verify(exported, exported.length);
    if (extent == null) {
      return false;
    }
    requireSpace();
    Block block = BlockFormat.decode(exported, extent);
    List<Span> missing = block.span().without(coverage());
    for (Span each : missing) {
      files.replace(List.of(), BlockFormat.encode(block.within(each), BlockFormat.MAX_BYTES));
    }
    limit(now);
    return !missing.isEmpty();
  }

  /** Returns at once. */
  boolean hasBadFiles() {
    return files.hasBadFiles();
  }
}
