package io.discovery.cli.services;

import io.discovery.document.Keys;
import io.discovery.document.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes values that may be secret from problems, because configuration management copies the
 * output of {@code validate} into its reports. The key, the reason and the remedy are enough to
 * find the value in the file.
 */
final class RedactedProblems {
  /** Keys whose values are names, numbers or addresses. All other values are removed. */
  private static final List<String> PUBLIC_KEYS =
      List.of(
          "announce",
          "datacenter",
          "deregister_critical_service_after",
          "id",
          "interval",
          "log_level",
          "max_age",
          "method",
          "name",
          "port",
          "service_id",
          "settle_new",
          "settle_removed",
          "settle_run",
          "state_dir",
          "status",
          "tcp",
          "timeout",
          "ttl");

  private static final Set<String> FOLDED = folded();

  private RedactedProblems() {}

  private static Set<String> folded() {
    Set<String> folded = new HashSet<>();
    PUBLIC_KEYS.forEach(key -> folded.add(Keys.fold(key)));
    return folded;
  }

  static Problem of(Problem problem) {
    String key = problem.key();
    String last = key.substring(key.lastIndexOf('.') + 1);
    if (FOLDED.contains(Keys.fold(last)) || problem.value().isEmpty()) {
      return problem;
    }
    return new Problem(problem.source(), problem.at(), key, "", problem.reason(), problem.remedy());
  }
}
