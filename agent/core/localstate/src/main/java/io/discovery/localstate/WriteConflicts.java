package io.discovery.localstate;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Detects conflicts with another writer, for example a second agent with the same node name: an
 * item was corrected by a command of this agent and differs again at once, although its desired
 * state has not changed. The two writers must not flood the Raft log.
 */
final class WriteConflicts {
  /**
   * Pause before an item that was just corrected and differs again is corrected once more: 1 s in
   * ns.
   */
  static final long PAUSE = 1_000_000_000L;

  /** Items with a command in flight whose desired state has not changed since. */
  private final Set<SyncItem> sent = new HashSet<>();

  /** When a command last corrected an item whose desired state has not changed since. */
  private final Map<SyncItem, Long> corrected = new HashMap<>();

  void desiredChanged(SyncItem subject) {
    sent.remove(subject);
    corrected.remove(subject);
  }

  void sent(Set<SyncItem> subjects) {
    sent.addAll(subjects);
  }

  void done(Set<SyncItem> subjects, long now) {
    for (SyncItem subject : subjects) {
      if (sent.remove(subject)) {
        corrected.put(subject, now);
      }
    }
  }

  /** Until when the item must pause; {@code now} or earlier if it need not. */
  long pauseUntil(SyncItem subject, long now) {
    Long at = corrected.remove(subject);
    return at == null ? now : at + PAUSE;
  }

  /** Removes entries that are too old to indicate a conflict. */
  void clean(long now) {
    corrected.values().removeIf(at -> now - at >= PAUSE);
  }
}
