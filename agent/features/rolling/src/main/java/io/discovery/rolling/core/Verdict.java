package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;
import java.util.List;

/**
 * Whether the instances of a turn are healthy: on new results, and no worse than before it.
 *
 * @param problem why they are not; empty if they are
 * @param worse whether a status says so, and not only a single result or the lack of one
 * @param critical whether that status is critical
 * @param probedAt see {@link InstanceHealth#probedAt}
 */
record Verdict(String problem, boolean worse, boolean critical, long probedAt) {
  /**
   * Judges instances of an order.
   *
   * @param from results up to this time do not count
   * @param replaced ids of the instances that served alone, and from which another has taken over
   */
  static Verdict of(
      Order order, List<String> ids, long from, Observations machine, List<String> replaced) {
    Verdict verdict = new Verdict("", false, false, Long.MAX_VALUE);
    InstanceHealth node = ids.isEmpty() ? null : machine.health(InstanceHealth.NODE);
    if (node != null) {
      verdict = verdict.and(node, order.proof().tolerated(InstanceHealth.NODE));
    }
    for (String id : ids) {
      InstanceHealth found = machine.health(id);
      if (found == null) {
        verdict = verdict.lacking(id + " is not registered");
      } else {
        // A primary may come back as a standby, if another instance has taken over.
        boolean standby =
            found.traits().standby()
                && (order.proof().was(id) == CheckStatus.CRITICAL || replaced.contains(id));
        verdict =
            found.measuredAt() <= from
                ? verdict.lacking("a check of " + id + " has no new result")
                : verdict.and(found, standby ? CheckStatus.CRITICAL : order.proof().tolerated(id));
        verdict = verdict.probed(found.probedAt());
      }
    }
    return verdict;
  }

  boolean isHealthy() {
    return problem.isEmpty();
  }

  private Verdict and(InstanceHealth found, CheckStatus tolerated) {
    if (found.latest().compareTo(tolerated) <= 0) {
      return this;
    }
    boolean byStatus = found.status().compareTo(tolerated) > 0;
    return new Verdict(
        found.problem(),
        worse || byStatus,
        critical || (byStatus && found.status() == CheckStatus.CRITICAL),
        probedAt);
  }

  private Verdict lacking(String what) {
    return isHealthy() ? new Verdict(what, worse, critical, probedAt) : this;
  }

  private Verdict probed(long at) {
    return new Verdict(problem, worse, critical, Math.min(probedAt, at));
  }
}
