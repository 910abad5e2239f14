package io.discovery.inventory;

import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.command.VerbRun;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.ValueJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.type.TypeReference;

/**
 * The inventory as docs/integrate/inventory.md describes it. The acceptance tests give it to
 * Ansible.
 */
@Timeout(120)
class InventoryCommandTest {
  @AutoClose private final FeatureAgent agent;

  record Group(List<String> hosts) implements Json.ExactNames {}

  InventoryCommandTest(@TempDir Path data) {
    agent = new FeatureAgent(new InventoryFeature(), data);
  }

  private void register(String node, String address, String id, String status, String service) {
    agent.put(
        "/v1/catalog/register",
        """
        {'Node': '%s', 'Address': '%s', 'Service': {'ID': '%s', %s},
         'Check': {'Name': '%3$s', 'ServiceID': '%3$s', 'Status': '%5$s'}}
        """
            .formatted(node, address, id, service, status));
  }

  private void web(String node, String address, String status) {
    register(node, address, "web", status, "'Service': 'web'");
  }

  private VerbRun inventory(String... options) {
    return VerbRun.of(new InventoryFeature(), "inventory " + agent.addressOption(), options);
  }

  /** The hosts by group. */
  private static Map<String, List<String>> groups(VerbRun run) {
    Map<String, List<String>> hosts = new TreeMap<>();
    Json.read(bytes(run.succeeds()), new TypeReference<Map<String, Group>>() {})
        .forEach((name, group) -> hosts.put(name, group.hosts()));
    hosts.keySet().removeAll(Set.of("_meta", "service_consul", "registered_consul"));
    return hosts;
  }

  private static String canonical(String json) throws DocumentException {
    return ValueJson.canonical(JsonDocument.readObject("inventory", bytes(json)));
  }

  @Test
  void aHostIsInTheGroupOfAServiceIfOneOfItsInstancesIsHealthy() {
    web("a", "192.0.2.1", "warning");
    web("b", "192.0.2.2", "critical");
    web("c", "192.0.2.3", "critical");
    register("c", "192.0.2.3", "second", "passing", "'Service': 'web'");
    assertEquals(
        Map.of("service_web", List.of("a", "c"), "registered_web", List.of("a", "b", "c")),
        groups(inventory()));
  }

  @Test
  void aServiceWithoutAHealthyInstanceHasAnEmptyGroup_whoseNameAnsibleAccepts() {
    register("a", "192.0.2.1", "db", "critical", "'Service': 'Billing-DB.v2'");
    assertEquals(
        Map.of("service_billing_db_v2", List.of(), "registered_billing_db_v2", List.of("a")),
        groups(inventory()));
  }

  @Test
  void optionsSelectInstances_alsoWithSignsOfAUrl() {
    register("a", "192.0.2.1", "web", "passing", "'Service': 'web', 'Tags': ['c++', 'x&y']");
    register("b", "192.0.2.2", "web", "passing", "'Service': 'web', 'Tags': ['c++'], 'Port': 2");
    register("b", "192.0.2.2", "db", "passing", "'Service': 'db'");
    assertEquals(Set.of("service_db", "registered_db"), groups(inventory("-service=db")).keySet());
    assertEquals(4, groups(inventory("-service=db", "-service=web")).size());
    assertEquals(List.of("a"), groups(inventory("-tag=c++", "-tag=x&y")).get("service_web"));
    assertEquals(List.of("b"), groups(inventory("-filter=Service.Port == 2")).get("service_web"));
  }

  @Test
  void everyTextOfANodeIsMarkedAsUnsafe_andNoKeyHasAMeaningForAnsible() throws DocumentException {
    agent.put(
        "/v1/catalog/register",
        """
        {'Node': 'a', 'Address': '192.0.2.1', 'NodeMeta': {'rack-row': '{{ 1 }}'},
         'Service': {'ID': '{{ 2 }}', 'Service': 'web', 'Address': '{{ 3 }}', 'Port': 80,
           'Tags': ['{{ 4 }}'], 'Meta': {'__ansible_vault': '{{ 5 }}'}}}
        """);
    String expected =
        """
        {"ansible_host": "192.0.2.1",
         "discovery_node_meta": {"rack_row": {"__ansible_unsafe": "{{ 1 }}"}},
         "discovery_services": [{
           "service": {"__ansible_unsafe": "web"}, "id": {"__ansible_unsafe": "{{ 2 }}"},
           "address": {"__ansible_unsafe": "{{ 3 }}"}, "port": 80, "health": "passing",
           "tags": [{"__ansible_unsafe": "{{ 4 }}"}],
           "meta": {"_ansible_vault": {"__ansible_unsafe": "{{ 5 }}"}}}]}
        """;
    assertEquals(canonical(expected), canonical(inventory("--host", "a").succeeds()));
    assertEquals("{}", canonical(inventory("--host", "unknown").succeeds()));
  }

  @Test
  void aNodeThatIsNoHostOrMeansAnsiblesOwnMachineIsLeftOutWithAWarning() {
    web("good", "good.example.lan", "passing");
    web("odd-address", "{{ 6 * 7 }}", "passing");
    List<String> names = List.of("LocalHost", "127.0.0.1", "::1", "-oOption", "a b");
    names.forEach(name -> web(name, "192.0.2.1", "passing"));
    VerbRun run = inventory("-service=web");
    assertEquals(List.of("good"), groups(run).get("registered_web"));
    assertEquals(
        Stream.concat(names.stream(), Stream.of("odd-address")).sorted().toList(),
        run.err().lines().map(it -> it.replaceFirst("/web is left out: .*", "")).sorted().toList());
  }

  @Test
  void thePlainListTellsWhichInstancesDnsAnswers() {
    web("a", "192.0.2.1", "warning");
    web("b", "192.0.2.2", "critical");
    web("no host", "192.0.2.3", "passing");
    assertEquals(
        List.of("a 192.0.2.1 warning true", "b 192.0.2.2 critical false"),
        Json.readList(bytes(inventory("-service=web", "-instances").succeeds()), Member.class)
            .stream()
            .map(it -> it.node() + " " + it.address() + " " + it.health() + " " + it.healthy())
            .toList());
  }

  /** Ansible would take an empty inventory for a fleet without hosts. */
  @Test
  void aRefusedRequestPrintsNoInventory() {
    VerbRun run = inventory("-filter=Colour == red");
    run.fails(1, "Colour");
    assertEquals("", run.out());
  }
}
