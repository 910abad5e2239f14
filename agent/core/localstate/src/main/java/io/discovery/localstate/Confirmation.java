package io.discovery.localstate;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.ResultHandling;
import org.jspecify.annotations.Nullable;

/**
 * Determines the status from consecutive results. If a check requires several of them, the status
 * changes only after that number. The very first result takes effect at once, because there is no
 * earlier status to keep.
 */
final class Confirmation {
  /** The status after the results so far; null before the first. */
  private @Nullable CheckStatus status;

  private int successes;
  private int failures;

  /** Whether there was a result, in this process or an earlier one. */
  boolean hasBegun() {
    return status != null;
  }

  /** Continues with a status from before this process or definition. */
  void continueFrom(CheckStatus known, ResultHandling handling) {
    status = known;
    boolean critical = known == CheckStatus.CRITICAL;
    successes = critical ? 0 : handling.successBeforePassing();
    failures = critical ? handling.failuresBeforeCritical() : 0;
  }

  /** Counts a result. Returns the new status, which may be unchanged. */
  CheckStatus count(CheckStatus found, ResultHandling handling) {
    CheckStatus next = status == null ? found : next(found, status, handling);
    if (status == null) {
      continueFrom(found, handling);
    }
    status = next;
    return next;
  }

  private CheckStatus next(CheckStatus found, CheckStatus before, ResultHandling handling) {
    if (found != CheckStatus.CRITICAL) {
      failures = 0;
      successes = Math.min(successes, Integer.MAX_VALUE - 1) + 1;
      return successes >= handling.successBeforePassing() ? found : before;
    }
    successes = 0;
    failures = Math.min(failures, Integer.MAX_VALUE - 1) + 1;
    if (failures >= handling.failuresBeforeCritical()) {
      return CheckStatus.CRITICAL;
    }
    // Another failure must not improve a status that is already critical.
    boolean warns = failures >= handling.failuresBeforeWarning();
    return warns ? before.worst(CheckStatus.WARNING) : before;
  }
}
