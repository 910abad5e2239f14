package io.discovery.notify.core;

import java.util.ArrayDeque;
import java.util.Deque;

/** Whether one machine or instance fails, since when, and whether it flaps. Times are in ms. */
final class Signal {
  /** This many failures within {@link Timing#flapWindow} are flapping. */
  static final int FLAPS = 4;

  private final Deque<Long> failures = new ArrayDeque<>();
  private boolean failing;
  private boolean flapping;
  private long changedAt;
  private long explainedAt = Long.MIN_VALUE;

  void set(long now, boolean fails, Timing timing) {
    if (fails == failing) {
      return;
    }
    flapping = isFlapping(now, timing);
    failing = fails;
    changedAt = now;
    if (fails) {
      failures.removeIf(at -> now - at > timing.flapWindow());
      failures.addLast(now);
      if (failures.size() >= FLAPS) {
        flapping = true;
        failures.removeFirst();
      }
    }
  }

  /** Moves the beginning of the present failure back, and returns whether it was later. */
  boolean backdate(long since) {
    boolean moves = failing && since < changedAt;
    changedAt = moves ? since : changedAt;
    return moves;
  }

  /** Keeps the failures so far from counting as flapping. */
  void forgetFailures() {
    failures.clear();
    flapping = false;
  }

  /** Notes that another message covers this failure now. */
  void explain(long now) {
    explainedAt = now;
  }

  /** Whether that was so lately, so that the failure has not had the time to end, too. */
  boolean isExplained(long now, Timing timing) {
    return explainedAt > now - timing.grace();
  }

  boolean isFailing() {
    return failing;
  }

  /** When it last began or ceased to fail. */
  long changedAt() {
    return changedAt;
  }

  boolean isFlapping(long now, Timing timing) {
    return flapping && now - changedAt < timing.grace();
  }

  /** Whether it fails now or flaps. */
  boolean isBad(long now, Timing timing) {
    return failing || isFlapping(now, timing);
  }

  /** Whether it has failed without interruption for the hold time. */
  boolean isSteady(long now, Timing timing) {
    return failing && now - changedAt >= timing.hold();
  }

  /** Whether it has been fine for the hold time. */
  boolean isClear(long now, Timing timing) {
    return !isBad(now, timing) && now - changedAt >= timing.hold();
  }

  /** When its present trouble began. */
  long since(long now, Timing timing) {
    return isFlapping(now, timing) ? failures.getFirst() : changedAt;
  }

  /** Whether nothing about it matters any more. */
  boolean isExpired(long now, Timing timing) {
    return !failing && now - changedAt > timing.flapWindow();
  }
}
