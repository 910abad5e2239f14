package io.discovery.command;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Limits how long a command polls for conditions. */
public final class Deadline {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final long end;
  private final Duration interval;

  public Deadline(Duration longest) {
    this(longest, POLL_INTERVAL);
  }

  public Deadline(Duration longest, Duration interval) {
    this.interval = interval;
    end = System.nanoTime() + longest.toNanos();
  }

  /**
   * Polls until the condition holds; returns false when the time is over. An agent that does not
   * answer is asked again.
   */
  public boolean until(BooleanSupplier condition) {
    while (true) {
      try {
        if (condition.getAsBoolean()) {
          return true;
        }
      } catch (ApiException e) {
        // The agent restarts, or the cluster has no leader for a moment.
      }
      if (System.nanoTime() >= end) {
        return false;
      }
      LockSupport.parkNanos(interval.toNanos());
    }
  }
}
