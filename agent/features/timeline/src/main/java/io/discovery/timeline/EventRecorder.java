package io.discovery.timeline;

import io.discovery.backend.AppliedEntries;
import io.discovery.catalog.AppliedEntry;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.derive.Derivation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives the events of a server's entries on one thread, and stores them on another. So a slow
 * disk holds only events in memory, and no old states. Entries that cannot be recorded are left
 * out, which the store takes for a gap.
 */
final class EventRecorder implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.timeline");

  /** Memory of the events that wait, bytes: about a second of the highest rate of writes. */
  static final long MAX_PENDING_BYTES = 8 << 20;

  /** Memory of an event without its characters, and of a batch without its events, bytes. */
  private static final int OBJECT_BYTES = 200;

  /**
   * Least time between two writes, each of which is synced. A killed server derives the events of
   * that time again from its log.
   */
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** Keeps the first step from competing with the first requests. */
  private static final Duration START = Duration.ofMillis(200);

  /** How long a stop waits for each thread. */
  private static final Duration STOP = Duration.ofMillis(500);

  /** The store. */
  interface Sink {
    /** Takes all events of the entries after one index, up to another. May block. */
    void append(long afterIndex, long lastIndex, long lastMillis, List<Event> events);
  }

  /** Consecutive entries. */
  private static final class Batch {
    final long afterIndex;
    final List<Event> events = new ArrayList<>();
    long lastIndex;
    long lastMillis;

    Batch(long afterIndex) {
      this.afterIndex = afterIndex;
    }
  }

  private final Scheduler scheduler;
  private final AppliedEntries applied;
  private final Derivation derivation;
  private final Sink sink;
  private final Loop deriving;
  private final Loop storing;
  private final WarnOnChange failure = new WarnOnChange(LOG);
  private volatile boolean closing;
  private List<Batch> pending = new ArrayList<>();
  private long pendingBytes;
  private long nextWriteNanos;

  EventRecorder(Scheduler scheduler, AppliedEntries applied, boolean onlyPassing, Sink sink) {
    this.scheduler = scheduler;
    this.applied = applied;
    this.sink = sink;
    derivation = new Derivation(onlyPassing);
    deriving = scheduler.loop("timeline-events", this::derive);
    storing = scheduler.loop("timeline-append", this::store);
  }

  void deriveIncidents(boolean wanted) {
    derivation.deriveIncidents(wanted);
  }

  void start() {
    applied.readBy(deriving);
    deriving.wakeWithin(START);
  }

  private Duration derive() {
    boolean last = closing;
    Duration pause = applied.pause(scheduler.nanos());
    if (pause.isPositive() && !last) {
      return pause;
    }
    List<AppliedEntry> entries = applied.take();
    // Asked before the work, so that a steady stream of entries is taken in batches.
    boolean more = !applied.isEmpty();
    for (AppliedEntry entry : entries) {
      if (entry.command() == null || entry.wallMillis() != 0) {
        deriveOne(entry);
      }
    }
    storing.wakeWithin(untilWrite());
    if (last && !more) {
      deriving.close();
    }
    return more ? Duration.ZERO : Loop.UNTIL_WOKEN;
  }

  private void deriveOne(AppliedEntry entry) {
    try {
      add(entry, derivation.of(entry));
    } catch (RuntimeException bug) {
      failure.warnFirst(
          "the timeline lacks log entry %d because of an internal error (%s); report this bug"
              .formatted(entry.after().index(), bug.getClass().getName()));
    }
  }

  private synchronized void add(AppliedEntry entry, List<Event> events) {
    if (pendingBytes > MAX_PENDING_BYTES) {
      return;
    }
    if (pending.isEmpty() || pending.getLast().lastIndex != entry.before().index()) {
      pending.add(new Batch(entry.before().index()));
      pendingBytes += OBJECT_BYTES;
    }
    Batch batch = pending.getLast();
    batch.lastIndex = entry.after().index();
    if (entry.wallMillis() != 0) {
      batch.lastMillis = entry.wallMillis();
    }
    for (Event event : events) {
      batch.events.add(event);
      pendingBytes += bytes(event);
    }
  }

  private static long bytes(Event event) {
    long bytes =
        (long) OBJECT_BYTES
            + event.node().length()
            + event.subject().length()
            + event.text().length()
            + event.actor().length();
    for (String each : event.services()) {
      bytes += each.length();
    }
    for (String each : event.details()) {
      bytes += each.length();
    }
    return bytes;
  }

  private synchronized Duration untilWrite() {
    if (pending.isEmpty()) {
      return Loop.UNTIL_WOKEN;
    }
    return pendingBytes > MAX_PENDING_BYTES / 4 ? Duration.ZERO : scheduler.until(nextWriteNanos);
  }

  private synchronized List<Batch> take() {
    nextWriteNanos = scheduler.nanos() + INTERVAL.toNanos();
    List<Batch> taken = pending;
    pending = new ArrayList<>();
    pendingBytes = 0;
    return taken;
  }

  private Duration store() {
    boolean last = deriving.ended().isDone();
    for (Batch batch : take()) {
      long millis = batch.lastMillis == 0 ? scheduler.millis() : batch.lastMillis;
      sink.append(batch.afterIndex, batch.lastIndex, millis, batch.events);
    }
    if (last) {
      storing.close();
    }
    return Loop.UNTIL_WOKEN;
  }

  /** Stores what waits, unless that takes too long. Blocks. */
  @Override
  public void close() {
    closing = true;
    for (Loop loop : List.of(deriving, storing)) {
      loop.wake();
      var _ = loop.awaitEnd(STOP);
      loop.close();
    }
  }
}
