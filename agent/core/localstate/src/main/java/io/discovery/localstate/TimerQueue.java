package io.discovery.localstate;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The timers of the local state. Each event has at most one timer, which limits the size of the
 * queue.
 */
final class TimerQueue {
  /** A timer: its time, a number that orders timers with the same time, and its event. */
  record Entry(long at, long order, ScheduledEvent due) {}

  private final Map<ScheduledEvent, Entry> entries = new HashMap<>();
  private final TreeSet<Entry> sorted =
      new TreeSet<>(Comparator.comparingLong(Entry::at).thenComparingLong(Entry::order));
  private long order;

  /** Sets the timer of an event and replaces an earlier one. */
  void set(ScheduledEvent due, long at) {
    cancel(due);
    Entry entry = new Entry(at, order++, due);
    entries.put(due, entry);
    sorted.add(entry);
  }

  void cancel(ScheduledEvent due) {
    Entry entry = entries.remove(due);
    if (entry != null) {
      sorted.remove(entry);
    }
  }

  boolean has(ScheduledEvent due) {
    return entries.containsKey(due);
  }

  /** Removes and returns the first timer that is due at {@code now}, or null. */
  @Nullable Entry poll(long now) {
    if (sorted.isEmpty() || sorted.first().at() > now) {
      return null;
    }
    Entry entry = sorted.removeFirst();
    entries.remove(entry.due());
    return entry;
  }

  /** The time of the next timer; {@link Long#MAX_VALUE} if there is none. */
  long next() {
    return sorted.isEmpty() ? Long.MAX_VALUE : sorted.first().at();
  }
}
