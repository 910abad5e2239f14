package io.discovery.gossip.simulation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Scheduled events, the earliest first. Events of the same time keep the order in which they were
 * scheduled.
 */
final class Timeline {
  private static final int CHILDREN = 4;

  private long[] times = new long[1024];
  private long[] order = new long[1024];
  private Object[] events = new Object[1024];
  private int size;
  private long scheduled;

  private long now;

  long now() {
    return now;
  }

  /** Advances the time without an event. */
  void moveTo(long time) {
    now = Math.max(now, time);
  }

  /** Returns the time of the next event. */
  long nextAt() {
    return size == 0 ? Long.MAX_VALUE : times[0];
  }

  void schedule(long at, Object event) {
    if (size == times.length) {
      times = Arrays.copyOf(times, 2 * size);
      order = Arrays.copyOf(order, 2 * size);
      events = Arrays.copyOf(events, 2 * size);
    }
    int index = size++;
    long number = scheduled++;
    while (index > 0) {
      int parent = (index - 1) / CHILDREN;
      if (times[parent] <= at) {
        break;
      }
      move(parent, index);
      index = parent;
    }
    put(index, at, number, event);
  }

  @Nullable Object next() {
    if (size == 0) {
      return null;
    }
    Object first = events[0];
    now = times[0];
    size--;
    long at = times[size];
    long number = order[size];
    Object last = events[size];
    int index = 0;
    for (int child = 1; child < size; child = index * CHILDREN + 1) {
      int least = child;
      for (int other = child + 1; other < Math.min(size, child + CHILDREN); other++) {
        if (isBefore(times[other], order[other], times[least], order[least])) {
          least = other;
        }
      }
      if (!isBefore(times[least], order[least], at, number)) {
        break;
      }
      move(least, index);
      index = least;
    }
    put(index, at, number, last);
    return first;
  }

  private static boolean isBefore(long time, long number, long otherTime, long otherNumber) {
    return time < otherTime || (time == otherTime && number < otherNumber);
  }

  private void move(int from, int to) {
    put(to, times[from], order[from], events[from]);
  }

  private void put(int index, long at, long number, Object event) {
    times[index] = at;
    order[index] = number;
    events[index] = event;
  }
}
