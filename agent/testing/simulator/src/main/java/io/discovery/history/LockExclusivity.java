package io.discovery.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that only one client holds a lock at a time, that each holder has a higher number than all
 * before it, and that no client gets the lock during the delay after a holder that did not release
 * it. In the order of their numbers, each tenure must begin after all earlier ones and their delays
 * have ended; this implies all three.
 */
public final class LockExclusivity {
  private LockExclusivity() {}

  /** Returns the errors in the history of one lock, as sentences; empty if there are none. */
  public static List<String> check(List<LockTenure> history) {
    List<LockTenure> byNumber =
        history.stream().sorted(Comparator.comparingLong(LockTenure::number)).toList();
    List<String> wrong = new ArrayList<>();
    @Nullable LockTenure last = null;
    for (LockTenure next : byNumber) {
      if (last != null && next.number() == last.number()) {
        wrong.add("two tenures have the same number: " + last + " and " + next);
      } else if (last != null && next.from() < last.free()) {
        wrong.add("%d ns too early: %s after %s".formatted(last.free() - next.from(), next, last));
      }
      if (last == null || next.free() > last.free()) {
        last = next;
      }
    }
    return wrong;
  }
}
