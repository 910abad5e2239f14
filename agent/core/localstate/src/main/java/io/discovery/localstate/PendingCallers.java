package io.discovery.localstate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * API callers that wait until the catalog shows their change. So a client that registers a service
 * can look it up at once, as in Consul. A caller waits at most for {@link #MAX_WAIT}, and not at
 * all while the catalog cannot be reached. The change is kept and written to the catalog later.
 */
final class PendingCallers {
  /** Maximum time for which a caller waits: 2 s in ns. */
  static final long MAX_WAIT = 2_000_000_000L;

  private final Map<Long, Set<SyncItem>> waiting = new LinkedHashMap<>();
  private final TimerQueue timers;

  PendingCallers(TimerQueue timers) {
    this.timers = timers;
  }

  void open(long ticket, Set<SyncItem> subjects, long now) {
    waiting.put(ticket, Set.copyOf(subjects));
    timers.set(new ScheduledEvent.CallerTimeout(ticket), now + MAX_WAIT);
  }

  void waited(long ticket, StepContext step) {
    waiting.remove(ticket);
    step.finished(ticket);
  }

  /** Finishes the callers whose changes are in the catalog. */
  void finish(AntiEntropy antiEntropy, StepContext step) {
    if (waiting.isEmpty()) {
      return;
    }
    boolean unreachable = timers.has(new ScheduledEvent.Retry());
    List<Long> done = new ArrayList<>();
    waiting.forEach((ticket, subjects) -> {
      if (unreachable || antiEntropy.inSync(subjects)) {
        done.add(ticket);
      }
    });
    for (long ticket : done) {
      timers.cancel(new ScheduledEvent.CallerTimeout(ticket));
      waited(ticket, step);
    }
  }
}
