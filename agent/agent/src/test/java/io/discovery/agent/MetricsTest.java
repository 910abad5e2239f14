package io.discovery.agent;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricFamily;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a real agent. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MetricsTest {
  /** Metrics that a single agent with nothing but one service does not report. */
  private static final Set<Metric> NOT_REPORTED =
      EnumSet.of(
          Metric.ACCESS_DENIED,
          Metric.ACCESS_TOLERATED,
          Metric.CATALOG_AGE,
          Metric.DATACENTER_AGE,
          Metric.DATACENTER_REACHABLE,
          Metric.DATACENTER_ROUND_TRIP,
          Metric.DATACENTER_TOPICS,
          Metric.GIT_KEYS,
          Metric.GIT_EDITED_KEYS,
          Metric.GIT_BLOCKED,
          Metric.GIT_PROBLEM,
          Metric.GIT_SYNC_AGE,
          Metric.MIRROR_AGE,
          Metric.MIRROR_INSTANCES,
          Metric.NOTIFY_INCIDENTS,
          Metric.NOTIFY_WAITING,
          Metric.NOTIFY_FAILING,
          Metric.NOTIFY_ATTEMPTS,
          Metric.NOTIFY_LOST,
          Metric.GOSSIP_PACKETS,
          Metric.GOSSIP_BYTES,
          Metric.RPC_CALLS,
          Metric.RPC_FAILURES,
          Metric.RPC_SERVED,
          Metric.SNAPSHOT_AGE,
          Metric.SNAPSHOT_BYTES,
          Metric.SNAPSHOT_OVERDUE,
          Metric.TEMPLATE_STUCK,
          Metric.TLS_EXPIRY,
          Metric.WATCH_RUNS);

  private static final Set<String> OF_TURNS_AND_ABSENCES =
      Set.of(
          "discovery_absent_instances", "discovery_turn_failed", "discovery_turn_pending_seconds");

  @TempDir Path definitions;

  @Test
  void everyPartOfAnAgentReportsMetrics() throws Exception {
    Files.writeString(
        definitions.resolve("web.json"),
        """
        {"service": {"name": "web", "check":
          {"id": "disk", "args": ["/bin/echo", "OK|'/ var'=382MB;400"], "interval": "1s"}}}
        """);
    try (AgentProcess agent = new AgentProcess(definitions, Map.of())) {
      agent.awaitLog("agent started");
      agent.awaitAnswer("/v1/agent/check/disk/history", "\"Status\":\"passing\"");
      String text = agent.get("/v1/agent/metrics?format=prometheus");
      Set<String> reported =
          text.lines()
              .filter(line -> line.startsWith("# TYPE "))
              .map(line -> line.split(" ", -1)[2])
              .collect(Collectors.toSet());
      Set<String> expected =
          MetricsPageTest.declared().stream()
              .filter(each -> !NOT_REPORTED.contains(each))
              .map(MetricFamily::published)
              .filter(name -> !OF_TURNS_AND_ABSENCES.contains(name))
              .collect(Collectors.toSet());
      assertEquals(expected, reported);
      assertContains(
          text,
          "discovery_raft_leading 1\n",
          "discovery_check_status{check=\"disk\",service=\"web\"} 0\n",
          "discovery_check_value{check=\"disk\",label=\"/ var\",service=\"web\",unit=\"MB\"}"
              + " 382\n");
      String json = agent.get("/v1/agent/metrics");
      assertContains(json, "{\"Name\":\"discovery_raft_leading\",\"Value\":1.0,\"Labels\":{}}");
    }
  }
}
