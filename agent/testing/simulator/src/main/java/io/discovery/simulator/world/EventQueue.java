package io.discovery.simulator.world;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Events, ordered by time and, at the same time, by the order in which they were added. It is a
 * binary heap in plain arrays, because simulations spend much of their time here.
 */
final class EventQueue {
  private static final int INITIAL_CAPACITY = 256;

  private long[] times = new long[INITIAL_CAPACITY];
  private long[] numbers = new long[INITIAL_CAPACITY];
  private @Nullable Runnable[] actions = new @Nullable Runnable[INITIAL_CAPACITY];
  private int size;
  private long asked;

  int size() {
    return size;
  }

  /** The time of the next event; the queue must not be empty. */
  long nextTime() {
    return times[0];
  }

  void add(long time, Runnable action) {
    if (size == times.length) {
      times = Arrays.copyOf(times, 2 * size);
      numbers = Arrays.copyOf(numbers, 2 * size);
      actions = Arrays.copyOf(actions, 2 * size);
    }
    long number = asked++;
    int at = size++;
    while (at > 0) {
      int above = (at - 1) / 2;
      if (isBefore(above, time, number)) {
        break;
      }
      move(above, at);
      at = above;
    }
    put(at, time, number, action);
  }

  /** Removes the next event; the queue must not be empty. */
  Runnable remove() {
    Runnable next = actions[0];
    size--;
    long time = times[size];
    long number = numbers[size];
    Runnable last = actions[size];
    actions[size] = null;
    if (next == null) {
      throw new IllegalStateException("the queue is empty");
    }
    if (size > 0 && last != null) {
      sink(time, number, last);
    }
    return next;
  }

  private void sink(long time, long number, Runnable action) {
    int at = 0;
    int below = 1;
    while (below < size) {
      if (below + 1 < size && isBefore(below + 1, times[below], numbers[below])) {
        below++;
      }
      if (!isBefore(below, time, number)) {
        break;
      }
      move(below, at);
      at = below;
      below = 2 * at + 1;
    }
    put(at, time, number, action);
  }

  private boolean isBefore(int at, long time, long number) {
    return times[at] < time || (times[at] == time && numbers[at] < number);
  }

  private void move(int from, int to) {
    times[to] = times[from];
    numbers[to] = numbers[from];
    actions[to] = actions[from];
  }

  private void put(int at, long time, long number, Runnable action) {
    times[at] = time;
    numbers[at] = number;
    actions[at] = action;
  }
}
