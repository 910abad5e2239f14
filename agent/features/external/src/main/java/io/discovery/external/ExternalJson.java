package io.discovery.external;

import java.util.List;

/** The answers of the routes for external services. */
interface ExternalJson {
  /**
   * {@code /v1/agent/external}: an agent as a runner.
   *
   * @param ready whether it follows its assignments
   * @param digests of the declarations that only a machine with its own copy may run
   */
  record RunnerJson(boolean ready, int checks, List<String> digests) {}

  /**
   * An element of {@code /v1/external/services}.
   *
   * @param service its name; empty for a registered check
   * @param id of the instance, or of a registered check
   * @param problem why its checks do not run; empty if they do
   */
  record ServiceJson(
      String node,
      String service,
      String id,
      String file,
      List<String> declaredBy,
      String runner,
      String confirmer,
      String problem) {}
}
