package io.discovery.backend;

import io.discovery.catalog.AppliedEntry;
import io.discovery.runtime.Loop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hands the applied entries of a server to one reader, for which Raft never waits. If too many
 * wait, the oldest are dropped: a start replays many entries that the reader has seen before. The
 * reader notices a loss by the indexes. Any thread; all methods return at once.
 */
public final class AppliedEntries {
  /** Memory of the entries that wait, bytes: some 10,000 small ones. */
  private static final long MAX_BYTES = 16 << 20;

  /** The parts of an older state that a changed topic keeps in memory, bytes. */
  private static final int TOPIC_BYTES = 750;

  /** The most that one entry counts, so that the next ones do not displace it at once, bytes. */
  private static final long MAX_ENTRY_BYTES = MAX_BYTES / 4;

  /** Entries that the reader holds at a time. */
  private static final int BATCH = 256;

  /** Entries are collected for this time, because waking a thread costs more than applying one. */
  private static final Duration DELAY = Duration.ofMillis(400);

  /**
   * With this much, some 150 small entries, the reader is woken at once. Each collection copies the
   * old states that wait, and a replay would soon reach the limit.
   */
  private static final long URGENT_BYTES = 256 << 10;

  /** How long the reader yields to a burst that has woken it, unless half the memory is used. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Pauses are rare, because under a lasting load they would only add to the collections. */
  private static final Duration BETWEEN_PAUSES = Duration.ofSeconds(20);

  private record Waiting(AppliedEntry entry, long bytes) {}

  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long bytes;
  private @Nullable Loop reader;
  private long pauseBegan = -BETWEEN_PAUSES.toNanos();
  private boolean paused;

  /** Wakes the loop soon after an entry has arrived. */
  public synchronized void readBy(Loop loop) {
    reader = loop;
  }

  /** Adds the next entry. */
  public synchronized void add(AppliedEntry entry, int payloadBytes) {
    long topics = 1L + entry.changed().size();
    long size = Math.min(MAX_ENTRY_BYTES, payloadBytes + topics * TOPIC_BYTES);
    boolean urgent = bytes + size > (paused ? MAX_BYTES / 2 : URGENT_BYTES);
    if (reader != null && (urgent || waiting.isEmpty())) {
      reader.wakeWithin(urgent ? Duration.ZERO : DELAY);
    }
    waiting.add(new Waiting(entry, size));
    bytes += size;
    while (bytes > MAX_BYTES) {
      bytes -= waiting.remove().bytes();
    }
  }

  /**
   * Returns how long the reader should wait before it takes entries, so that the clients of a burst
   * get their answers first. It is woken earlier if it could lose entries otherwise.
   *
   * @param now of {@link io.discovery.runtime.Scheduler#nanos}
   */
  public synchronized Duration pause(long now) {
    boolean hasRoom = bytes <= MAX_BYTES / 2;
    if (bytes > URGENT_BYTES && hasRoom && now - pauseBegan >= BETWEEN_PAUSES.toNanos()) {
      pauseBegan = now;
      paused = true;
    }
    Duration left = PAUSE.minusNanos(now - pauseBegan);
    paused &= hasRoom && left.isPositive();
    return paused ? left : Duration.ZERO;
  }

  /** Removes some of the oldest entries; none only if none waits. */
  public synchronized List<AppliedEntry> take() {
    List<AppliedEntry> taken = new ArrayList<>();
    while (taken.size() < BATCH && !waiting.isEmpty()) {
      Waiting next = waiting.remove();
      bytes -= next.bytes();
      taken.add(next.entry());
    }
    return taken;
  }

  public synchronized boolean isEmpty() {
    return waiting.isEmpty();
  }
}
