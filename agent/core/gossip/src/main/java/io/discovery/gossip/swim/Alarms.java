package io.discovery.gossip.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A fixed set of timers. One array holds all times, because it is scanned after each step, and in a
 * large simulation the memory of a member is not in the processor's cache.
 */
public final class Alarms {
  /** The time of a timer that is off. */
  public static final long NEVER = Long.MAX_VALUE;

  private final List<Runnable> tasks = new ArrayList<>();
  private long[] times = new long[0];

  /**
   * Creates a timer that can be set repeatedly. Of timers with the same time the one that was
   * created first runs first.
   */
  public Alarm alarm(Runnable task) {
    tasks.add(task);
    times = Arrays.copyOf(times, tasks.size());
    times[tasks.size() - 1] = NEVER;
    return new Alarm(tasks.size() - 1);
  }

  /** Runs all expired timers. */
  public void run(long now) {
    for (int i = 0; i < times.length; i++) {
      while (times[i] <= now) {
        times[i] = NEVER;
        tasks.get(i).run();
      }
    }
  }

  /** Returns the time of the next timer, or {@link #NEVER}. */
  public long next() {
    long next = NEVER;
    for (long time : times) {
      next = Math.min(next, time);
    }
    return next;
  }

  /** One timer. It is off after it has run. */
  public final class Alarm {
    private final int place;

    private Alarm(int place) {
      this.place = place;
    }

    /** Sets the time, replacing an earlier setting. */
    public void set(long time) {
      times[place] = time;
    }

    /** Sets the time unless the timer runs earlier. */
    public void setAtLatest(long time) {
      times[place] = Math.min(times[place], time);
    }

    /** Switches the timer off. */
    public void off() {
      times[place] = NEVER;
    }
  }
}
