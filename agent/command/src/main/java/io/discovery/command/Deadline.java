package io.discovery.command;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Limits how long a command polls for conditions. */
public final class Deadline {
  private static final long POLL_INTERVAL_NANOS = 200_000_000L;

  private final long end;

  public Deadline(Duration longest) {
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
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
    }
  }
}
