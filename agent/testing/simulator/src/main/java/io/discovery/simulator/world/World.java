package io.discovery.simulator.world;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Simulated time and the events in it, on one thread. Events at the same time happen in the order
 * in which they were added, so a seed determines the whole run.
 */
public final class World {
  /** The largest number of pending events; more are a sign of an endless loop. */
  static final int MAX_WAITING = 100_000;

  /**
   * The largest number of lines in a trace; the oldest are dropped, because the end matters most.
   */
  static final int MAX_LINES = 400_000;

  private final EventQueue events = new EventQueue();
  private final RandomSource random;
  private final boolean traced;
  private final Deque<String> lines = new ArrayDeque<>();
  private long now;
  private long happened;

  /** The end of the innermost {@link #runUntil}. */
  private long limit;

  /**
   * Creates a world at time 0.
   *
   * @param traced whether {@link #log} keeps its lines; this does not change what happens
   */
  public World(long seed, boolean traced) {
    this.random = new RandomSource(seed);
    this.traced = traced;
  }

  /** The simulated time, ns. */
  public long now() {
    return now;
  }

  /** The number of events so far. */
  public long happened() {
    return happened;
  }

  /** A new source of randomness for one part of the simulation. */
  public RandomSource random() {
    return random.fork();
  }

  /** Schedules an event after this time, ns. */
  public void after(long nanos, Runnable action) {
    if (nanos < 0) {
      throw new IllegalArgumentException("negative delay: " + nanos);
    }
    if (events.size() >= MAX_WAITING) {
      throw new IllegalStateException("more than " + MAX_WAITING + " events are pending at " + now);
    }
    events.add(now + nanos, action);
  }

  /** Carries out all events up to this time, in order. */
  public void runUntil(long end) {
    long outer = limit;
    limit = end;
    while (events.size() > 0 && events.nextTime() <= end) {
      now = events.nextTime();
      happened++;
      events.remove().run();
    }
    now = Math.max(now, end);
    limit = outer;
  }

  /**
   * Suspends the current event and carries out the others up to this time, but not beyond the time
   * at which an event that was suspended before must continue.
   */
  public void runWithinEvent(long end) {
    runUntil(Math.min(end, limit));
  }

  /** Whether {@link #log} keeps its lines. */
  public boolean isTraced() {
    return traced;
  }

  /** Adds a line to the trace. The text is only created if it is kept. */
  public void log(Supplier<String> line) {
    if (traced) {
      if (lines.size() == MAX_LINES) {
        lines.removeFirst();
      }
      lines.add("%11.6f %s".formatted(now / 1e9, line.get()));
    }
  }

  /** The trace: each line has the simulated time in seconds and the text. */
  public List<String> trace() {
    return List.copyOf(lines);
  }
}
