package io.discovery.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.AclApi;
import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.fixtures.Await;
import io.discovery.localstate.intervention.Intervention;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The targets for Prometheus, as docs/integrate/prometheus.md describes them. */
@Timeout(120)
class InventoryEndpointsTest {
  @AutoClose private final FeatureAgent agent;

  record Group(List<String> targets, Map<String, String> labels) implements Json.ExactNames {}

  InventoryEndpointsTest(@TempDir Path data) {
    agent = FeatureAgent.withAcls(new InventoryFeature(), data);
  }

  private void register(String node, String address, String service, String more) {
    agent.put(
        "/v1/catalog/register",
        "{'Node': '%s', 'Address': '%s', 'Service': {%s}%s}"
            .formatted(node, address, service, more));
  }

  private static List<Group> groups(String json) {
    return Json.readList(json.getBytes(StandardCharsets.UTF_8), Group.class);
  }

  private List<Group> read(String query) {
    return groups(agent.get("/v1/sd/prometheus?" + query));
  }

  private static List<String> targets(List<Group> groups) {
    return groups.stream().flatMap(each -> each.targets().stream()).sorted().toList();
  }

  @Test
  void aTargetHasTheDocumentedLabels() {
    register(
        "web1",
        "192.0.2.1",
        "'ID': 'web-a', 'Service': 'web', 'Address': '192.0.2.9', 'Port': 80, 'Tags': ['a', 'b'],"
            + " 'Meta': {'metrics-path': '/m'}",
        ", 'NodeMeta': {'rack-row': '7'}");
    Map<String, String> labels =
        Map.of(
            "node", "web1",
            "service", "web",
            "__meta_discovery_health", "passing",
            "__meta_discovery_tags", ",a,b,",
            "__meta_discovery_meta_metrics_path", "/m",
            "__meta_discovery_node_meta_rack_row", "7",
            "__meta_discovery_id", "web-a",
            "__meta_discovery_node_address", "192.0.2.1",
            "__meta_discovery_datacenter", "home");
    assertEquals(List.of(new Group(List.of("192.0.2.9:80"), labels)), read("service=web"));
  }

  @Test
  void instancesThatFailAreListedWithTheirHealth() {
    Map<String, String> checks =
        Map.of(
            "warns", "'CheckID': 'c', 'ServiceID': 'web', 'Status': 'warning'",
            "fails", "'CheckID': 'c', 'ServiceID': 'web', 'Status': 'critical'",
            "node-fails", "'CheckID': 'c', 'Status': 'critical'");
    checks.forEach((node, check) ->
        register(
            node,
            "192.0.2.1",
            "'Service': 'web', 'Port': 80",
            ", 'Check': {'Name': 'c', " + check + "}"));
    agent.registerLocal("{'Name': 'web', 'Port': 80}");
    assertEquals(
        Map.of(
            "warns",
            "warning",
            "fails",
            "critical",
            "node-fails",
            "critical",
            RunningApi.NODE,
            "passing"),
        health());
  }

  @ParameterizedTest
  @EnumSource(Intervention.Kind.class)
  void aDrainCountsAsMaintenance(Intervention.Kind kind) {
    agent.registerLocal("{'Name': 'web', 'Port': 80}");
    Intervention.Key key = new Intervention.Key(kind, "web");
    Await.result(
        agent.local().intervene(new Intervention(key, 0, "", "", 0, Intervention.NO_EXPIRY)));
    assertEquals(Map.of(RunningApi.NODE, "maintenance"), health());
  }

  private Map<String, String> health() {
    return read("service=web").stream()
        .map(Group::labels)
        .collect(
            Collectors.toMap(
                it -> it.getOrDefault("node", ""),
                it -> it.getOrDefault("__meta_discovery_health", "")));
  }

  @Test
  void anInstanceThatCannotBeScrapedIsLeftOut() {
    register("a", "2001:db8::1", "'Service': 'web', 'Port': 80", "");
    register("b", "b.example.lan", "'Service': 'web', 'Port': 80", "");
    register("no-port", "192.0.2.1", "'Service': 'web'", "");
    for (String address : List.of("http://x/", "a b", "192.0.2.1:80", "-x", "1::2::3")) {
      String service =
          "'ID': '%s', 'Service': 'web', 'Port': 80, 'Address': '%1$s'".formatted(address);
      register("c", "192.0.2.1", service, "");
    }
    assertEquals(List.of("[2001:db8::1]:80", "b.example.lan:80"), targets(read("service=web")));
  }

  private void threeInstances() {
    register(
        "a", "a", "'Service': 'web', 'Port': 1, 'Tags': ['x', 'y']", ", 'NodeMeta': {'os': 'deb'}");
    register("b", "b", "'Service': 'web', 'Port': 2, 'Tags': ['x']", "");
    register("b", "b", "'Service': 'db', 'Port': 3, 'Tags': ['x']", "");
  }

  @Test
  void parametersSelectInstances() {
    threeInstances();
    assertEquals(List.of("a:1", "b:2", "b:3"), targets(read("tag=x")));
    assertEquals(List.of("a:1"), targets(read("tag=x&tag=y")));
    assertEquals(List.of("a:1", "b:2"), targets(read("service=web&service=WEB")));
    assertEquals(List.of("a:1", "b:2", "b:3"), targets(read("service=web&service=db")));
    assertEquals(List.of("a:1"), targets(read("node-meta=os:deb")));
    assertEquals(List.of("b:2"), targets(read("service=web&filter=Node.Node%20%3D%3D%20b")));
  }

  @Test
  void anUnknownServiceIsAnEmptyList_butAnInvalidFilterIsRefused() {
    assertEquals("[]", agent.get("/v1/sd/prometheus?service=none").strip());
    HttpResponse<String> refused =
        agent.api.get("/v1/sd/prometheus?service=none&filter=Colour%3D%3D1&token=" + AclApi.ADMIN);
    assertTrue(refused.statusCode() >= 400 && refused.body().contains("Colour"), refused::body);
  }

  @Test
  void aTokenGetsOnlyTheInstancesThatItMayRead() {
    threeInstances();
    String token = agent.token("service 'web' { policy = 'read' } node 'b' { policy = 'read' }");
    assertEquals(
        List.of("b:2"), targets(groups(agent.api.get("/v1/sd/prometheus?token=" + token).body())));
    assertEquals("[]", agent.api.get("/v1/sd/instances?token=anonymous").body().strip());
  }
}
