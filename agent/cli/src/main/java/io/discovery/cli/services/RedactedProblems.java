package io.discovery.cli.services;

import io.discovery.document.Keys;
import io.discovery.document.Problem;
import java.util.List;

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

  private RedactedProblems() {}

  static Problem of(Problem problem) {
    String key = problem.key();
    String last = key.substring(key.lastIndexOf('.') + 1);
    if (PUBLIC_KEYS.stream().map(Keys::fold).anyMatch(Keys.fold(last)::equals)
        || problem.value().isEmpty()) {
      return problem;
    }
    return new Problem(problem.source(), problem.at(), key, "", problem.reason(), problem.remedy());
  }
}
