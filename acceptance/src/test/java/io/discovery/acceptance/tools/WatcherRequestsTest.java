package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Page;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The requests of clients that follow the catalog, derived from their source: Prometheus 3.14,
 * consul-template 0.42 and consul-esm 0.10. Each has its policy from docs/integrate/tools.md.
 */
class WatcherRequestsTest {
  @AutoClose private static SecuredAgent agent;

  @BeforeAll
  static void start() throws IOException {
    agent =
        new SecuredAgent(
            "watchers", Distribution.directory("watchers-tls"), ClientCertificate.OPTIONAL);
    Eventually.awaitText("the node", () -> agent.management().text("/v1/catalog/nodes"), "nodea");
  }

  /** A blocking query as Go's client repeats it. It ignores an answer with the index it sent. */
  private static final class Watch {
    private final Http client;
    private final String path;
    private long index;

    Watch(Http client, String path) {
      this.client = client;
      this.path = "/v1/" + path + (path.contains("?") ? "&" : "?") + "stale=&wait=60000ms";
    }

    /** The next answer, which is null for the status 404. */
    Json next() throws IOException {
      Http.Reply reply = client.get(path + (index == 0 ? "" : "&index=" + index));
      assertTrue(reply.index() > index, reply + " after the index " + index);
      assertEquals(0, reply.headers().firstValueAsLong("X-Consul-LastContact").orElseThrow());
      index = reply.index();
      return reply.status() == 404 ? new Json(null) : reply.requireSuccess().json();
    }
  }

  private static void register(String node, String service, String tag, String status)
      throws IOException {
    String body =
        """
        {"Node": "%s", "Address": "127.0.0.7", "NodeMeta": {"rack": "r1"}, "TaggedAddresses": {"wan": "127.0.0.8"},
         "Service": {"Service": "%2$s", "Tags": ["%3$s"], "Port": 9100, "Meta": {"team": "%3$s"}},
         "Check": {"CheckID": "%2$s", "Name": "up", "ServiceID": "%2$s", "Status": "%4$s"}}\
        """
            .formatted(node, service, tag, status);
    agent.management().put("/v1/catalog/register", body).requireSuccess();
  }

  private static String filter(String expression) {
    return "filter=" + URLEncoder.encode(expression, StandardCharsets.UTF_8);
  }

  private static List<String> texts(Json list, String... path) {
    return list.elements().stream()
        .map(each -> {
          Json found = each;
          for (String name : path) {
            found = found.get(name);
          }
          return found.text();
        })
        .toList();
  }

  @Test
  void prometheusFollowsTheServicesAndInstancesThatItsFiltersSelect() throws IOException {
    Http client = agent.client("prometheus");
    assertEquals(
        "home", client.get("/v1/agent/self").json().get("Config").get("Datacenter").text());
    register("p1", "exporter", "metrics", "warning");
    register("p2", "exporter", "idle", "passing");
    register("p2", "cache", "idle", "passing");

    String selected = filter("\"metrics\" in ServiceTags and NodeMeta.rack == r1");
    Watch services = new Watch(client, "catalog/services?node-meta=rack%3Ar1&" + selected);
    assertEquals(Json.of("{\"exporter\": [\"metrics\"]}"), services.next());
    register("p2", "cache", "metrics", "passing");
    assertEquals(
        Json.of("{\"cache\": [\"metrics\"], \"exporter\": [\"metrics\"]}"), services.next());

    String ofTeam = filter("Service.Meta.team == \"metrics\" and Service.Kind != `connect-proxy`");
    Watch instances = new Watch(client, "health/service/exporter?node-meta=rack%3Ar1&" + ofTeam);
    Json found = instances.next();
    assertEquals(List.of("p1"), texts(found, "Node", "Node"));
    assertEquals(List.of("127.0.0.7"), texts(found, "Node", "Address"));
    assertEquals(List.of("127.0.0.8"), texts(found, "Node", "TaggedAddresses", "wan"));
    assertEquals(List.of("9100"), texts(found, "Service", "Port"));
    assertEquals(List.of("warning"), texts(found.get(0).get("Checks"), "Status"));
    register("p2", "exporter", "metrics", "passing");
    assertEquals(List.of("p1", "p2"), texts(instances.next(), "Node", "Node"));
  }

  @Test
  void consulTemplateFollowsKeysThatDoNotExistYet() throws IOException {
    Http client = agent.client("consul-template");
    Watch key = new Watch(client, "kv/app/mode");
    Watch tree = new Watch(client, "kv/app?recurse=");
    Watch names = new Watch(client, "kv/app?keys=");
    for (Watch each : List.of(key, tree, names)) {
      assertNull(each.next().value());
    }
    agent.management().put("/v1/kv/app/mode", "live").requireSuccess();
    assertEquals(List.of("bGl2ZQ=="), texts(key.next(), "Value"));
    assertEquals(List.of("app/mode"), texts(tree.next(), "Key"));
    assertEquals(List.of("app/mode"), texts(names.next()));
    agent.management().delete("/v1/kv/app/mode").requireSuccess();
    for (Watch each : List.of(key, tree, names)) {
      assertNull(each.next().value());
    }
  }

  @Test
  void consulTemplateFollowsServicesAndNodes() throws IOException {
    Http client = agent.client("consul-template");
    assertEquals(List.of("home"), texts(client.get("/v1/catalog/datacenters").json()));
    assertEquals("nodea", client.get("/v1/agent/self").json().get("Config").get("NodeName").text());
    Watch passing = new Watch(client, "health/service/api?dc=home&near=_agent&passing=1&tag=v1");
    Watch node = new Watch(client, "catalog/node/t1");
    Watch nodes = new Watch(client, "catalog/nodes?near=_agent");
    Watch services = new Watch(client, "catalog/services");
    assertEquals(Json.of("[]"), passing.next());
    assertNull(node.next().value());
    assertEquals("nodea", texts(nodes.next(), "Node").getFirst());
    assertNull(services.next().get("api").value());

    register("t1", "api", "v1", "passing");
    assertEquals(List.of("1"), texts(passing.next(), "Service", "Weights", "Passing"));
    assertEquals(9100, node.next().get("Services").get("api").get("Port").number());
    assertEquals("r1", nodes.next().where("Node", "t1").get("Meta").get("rack").text());
    assertEquals(List.of("v1"), texts(services.next().get("api")));
    register("t1", "api", "v1", "critical");
    assertEquals(Json.of("[]"), passing.next());
  }

  @Test
  void consulEsmReadsTheDefinitionOfACheckAndWritesItsResult() throws IOException {
    String token = agent.token("consul-esm");
    Http client = agent.agent().http().withToken(token);
    String commands = new Page(Path.of("../docs/integrate/tools.md")).commands("external-node");
    Command.of("sh", "-ec", commands.replace(":8500", ":" + agent.agent().httpPort()))
        .with("TOKEN", token)
        .check();
    String external = "?node-meta=external-node%3Atrue";
    assertEquals(
        List.of("printer"), texts(new Watch(client, "catalog/nodes" + external).next(), "Node"));
    Watch checks = new Watch(client, "health/state/any" + external);
    Json definition = checks.next().get(0).get("Definition");
    assertEquals(Json.of("{\"TCP\": \"192.0.2.9:631\", \"Interval\": \"10s\"}"), definition);
    assertEquals(List.of(), agent.ports("ipp.service.consul"));

    Json check = client.get("/v1/health/node/printer?consistent=").json().get(0);
    String result =
        """
        [{"KV": null, "Node": null, "Service": null, "Check": {"Verb": "cas", "Check": {
          "Node": "printer", "CheckID": "tcp", "Name": "%s", "Status": "passing", "Notes": "", "Output": "connected",
          "ServiceID": "ipp", "ServiceName": "ipp", "ServiceTags": [], "Type": "", "ExposedPort": 0,
          "Definition": {"Interval": "10s", "Timeout": "0s", "DeregisterCriticalServiceAfter": "0s", "HTTP": "",
            "Header": null, "Method": "", "Body": "", "TLSServerName": "", "TLSSkipVerify": false,
            "TCP": "192.0.2.9:631", "TCPUseTLS": false, "UDP": "", "GRPC": "", "OSService": "", "GRPCUseTLS": false},
          "CreateIndex": %d, "ModifyIndex": %d}}}]\
        """
            .formatted(
                check.get("Name").text(),
                check.get("CreateIndex").number(),
                check.get("ModifyIndex").number());
    client.put("/v1/txn", result).requireSuccess();
    assertEquals(definition, checks.next().get(0).get("Definition"));
    assertEquals(List.of(631), agent.ports("ipp.service.consul"));
    assertEquals(409, client.put("/v1/txn", result).status());
  }
}
