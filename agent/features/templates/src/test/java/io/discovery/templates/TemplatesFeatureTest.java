package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.fixtures.Await;
import io.discovery.telemetry.metrics.Metric;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Templates in an agent: from the catalog to the helper's directory, the check and the metric. */
@Timeout(120)
class TemplatesFeatureTest {
  private static final String UPSTREAM =
      "{'path': '/etc/web.conf', 'format': 'nginx_upstream', 'service': 'web', 'interval': '0s'}";

  @AutoClose private final FeatureAgent agent;

  TemplatesFeatureTest(@TempDir Path data) {
    String helper =
        "template_helper { rendered_dir = '%s/rendered' state_dir = '%1$s/state' socket = '%1$s/s' }"
            .formatted(data);
    agent =
        new FeatureAgent(
            new TemplatesFeature(), data, FeatureAgent.Role.CLIENT, RunningApi.ACCESS, helper);
  }

  private void register(String node, String address) {
    agent.put(
        "/v1/catalog/register",
        "{'Node': '%s', 'Address': '%s', 'Service': {'Service': 'web', 'Port': 80}}"
            .formatted(node, address));
  }

  private void awaitCheck(String statusAndOutput) {
    var _ =
        Await.value(
            () ->
                agent.local().view().checks().values().stream()
                    .filter(each -> each.serviceId().equals("discovery-templates"))
                    .map(each -> each.status().wireName() + " " + each.output())
                    .collect(Collectors.joining()),
            it -> it.startsWith(statusAndOutput));
  }

  @Test
  void aStuckFileShowsInTheCheckTheMetricAndWhy_untilItIsRepaired() {
    agent.writeFile("web.json", "{'templates': [" + UPSTREAM + "]}");
    String stuck = "/etc/web.conf is stuck: web has 0 healthy instances";
    awaitCheck("critical " + stuck);
    assertEquals(Map.of("/etc/web.conf", 1.0), agent.metric(Metric.TEMPLATE_STUCK));
    assertTrue(agent.get("/v1/agent/why/WEB").contains(stuck));
    assertFalse(agent.get("/v1/agent/why/db").contains(stuck));
    assertTrue(agent.get("/v1/agent/templates").contains("fewer than min_instances"));
    register("a", "192.0.2.1");
    awaitCheck("passing");
  }

  @Test
  void anInstanceThatIsLeftOutIsAWarning() {
    register("a", "192.0.2.1");
    register("b", "b.example.lan");
    agent.writeFile("web.json", "{'templates': [" + UPSTREAM + "]}");
    String omitted = "/etc/web.conf: b/web is left out: its address is not an IP address";
    awaitCheck("warning " + omitted);
    assertEquals(Map.of("/etc/web.conf", 0.0), agent.metric(Metric.TEMPLATE_STUCK));
    assertTrue(agent.get("/v1/agent/why/web").contains(omitted));
  }

  @Test
  void theCheckExistsOnlyWhileThereAreTemplates_andABrokenFileRemovesNone() {
    assertEquals(Set.of(), agent.local().view().services().keySet());
    agent.writeFile("web.json", "{'templates': [" + UPSTREAM + "]}");
    awaitCheck("critical");
    agent.writeFile("web.json", "{'templates': [");
    register("a", "192.0.2.1");
    awaitCheck("passing");
    agent.removeFile("web.json");
    Await.equal(Set.<String>of(), () -> agent.local().view().services().keySet());
  }
}
