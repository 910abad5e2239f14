package io.discovery.doctor;

import io.discovery.catalog.alerts.Risk;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.type.TypeReference;

/** Turns each {@link Risk} that an agent of the datacenter reports into a warning. */
final class ReportedRisks {
  /** Every agent of a fleet reports an expiring CA. */
  private static final int MAX_PER_KIND = 3;

  /** The members of a check that are needed here. */
  record Check(String node, String checkId, String output) {}

  private ReportedRisks() {}

  static List<Finding> examine(ApiClient client, boolean hasLeader) {
    List<Check> checks = new ArrayList<>();
    try {
      // The report of a server whose disk hangs may not have reached its copy of the catalog.
      checks.addAll(
          client.get("/v1/agent/checks").as(new TypeReference<Map<String, Check>>() {}).values());
      if (hasLeader) {
        checks.addAll(client.get("/v1/health/checks/" + Risk.SERVICE + "?stale").list(Check.class));
      }
    } catch (ApiException e) {
      // Other findings say that no server answers, or that the agent refuses this user.
    }
    List<Finding> found = new ArrayList<>();
    for (Risk risk : Risk.values()) {
      // The catalog may have an older output of this agent's own check.
      Set<String> nodes = new HashSet<>();
      checks.stream()
          .filter(each -> each.checkId().equals(risk.checkId()))
          .filter(each -> nodes.add(each.node()))
          .limit(MAX_PER_KIND)
          .map(each ->
              Finding.warning(
                  each.node() + " reports that " + risk.summary(),
                  (each.output() + " See docs/operate/faults.md.").strip()))
          .forEach(found::add);
    }
    return found;
  }
}
