package io.discovery.localstate.files;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when a removal from the files takes effect, for every kind of declaration. Puppet purges
 * files before it writes new ones, so what a run has removed stays until that run ends. Used by one
 * thread; times are monotonic, in nanoseconds.
 */
public final class Removals<T> {
  /** A run that hangs delays a removal by at most this time. */
  private static final Duration MAX_RUN = Duration.ofMinutes(5);

  /**
   * @param byRun whether the run in progress has made the removal
   */
  private record Removal(long at, boolean byRun) {}

  private final long settle;
  private final Map<T, Removal> delayed = new LinkedHashMap<>();
  private boolean runLive;

  /**
   * @param settle the least delay of a removal, also without a run
   */
  public Removals(Duration settle) {
    this.settle = settle.toNanos();
  }

  /** Sets whether a Puppet run is in progress; called before the changes of the run are read. */
  public void puppetRun(boolean live) {
    runLive = live;
    if (!live) {
      delayed.replaceAll((_, each) -> new Removal(each.at(), /* byRun= */ false));
    }
  }

  /** Takes a removal. Returns false if it takes effect at once. */
  public boolean delay(long now, T removed) {
    if (!runLive && settle == 0) {
      return false;
    }
    delayed.put(removed, new Removal(now, runLive));
    return true;
  }

  /** Forgets a removal, because its subject has returned or was replaced. */
  public void cancel(T removed) {
    delayed.remove(removed);
  }

  boolean isDelayed(T removed) {
    return delayed.containsKey(removed);
  }

  boolean isRunLive() {
    return runLive;
  }

  /** Returns the removals that take effect now, and forgets them. */
  public List<T> takeDue(long now) {
    List<T> due =
        delayed.entrySet().stream()
            .filter(each -> now - dueAt(each.getValue()) >= 0)
            .map(Map.Entry::getKey)
            .toList();
    due.forEach(delayed::remove);
    return due;
  }

  /** Whether a removal waits for the end of the run, which the caller must then report. */
  public boolean awaitsRun() {
    return delayed.values().stream().anyMatch(Removal::byRun);
  }

  /** When the next removal is due unless the run ends; {@link Long#MAX_VALUE} for never. */
  long wakeAt() {
    return delayed.values().stream().mapToLong(this::dueAt).min().orElse(Long.MAX_VALUE);
  }

  private long dueAt(Removal removal) {
    return removal.at() + Math.max(settle, removal.byRun() ? MAX_RUN.toNanos() : 0);
  }
}
