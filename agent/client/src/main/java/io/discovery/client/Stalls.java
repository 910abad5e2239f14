package io.discovery.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Notices that each new connection to a server works at first, and then stalls. A path that drops
 * large packets has this effect, and both ends would take it for healthy. Any thread.
 */
final class Stalls {
  /** More than hung or rebooted servers cause within minutes. */
  private static final int MIN_COUNT = 6;

  /** Longer than the timeout of a write, together with the pause before its next attempt. */
  private static final long MAX_GAP_NANOS = Duration.ofSeconds(30).toNanos();

  private boolean answered;
  private int count;
  private long firstAt;
  private long lastAt;

  /** A server has answered. */
  synchronized void answered() {
    answered = true;
  }

  /** A late server was given up. That counts only once until the next answer. */
  synchronized void late(long now) {
    if (!answered) {
      return;
    }
    answered = false;
    if (count == 0 || now - lastAt > MAX_GAP_NANOS) {
      count = 0;
      firstAt = now;
    }
    count++;
    lastAt = now;
  }

  /** Returns for how long the connections have kept stalling, ms; 0 if they work. */
  synchronized long millis(long now) {
    return count >= MIN_COUNT && now - lastAt <= MAX_GAP_NANOS
        ? TimeUnit.NANOSECONDS.toMillis(now - firstAt)
        : 0;
  }
}
