package io.discovery.acceptance;

import static io.discovery.acceptance.ReleasedData.resource;
import static io.discovery.acceptance.ReleasedData.unpack;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** This version opens the data of the released version without a manual migration. */
class ReleasedDataTest extends Scenario {
  /** The last index that the released server had assigned. */
  private static final long LAST_INDEX = 5603;

  private static final String SESSION = "677df181-763a-4580-addb-77e56ff6f398";

  private final Path server = unpack("server");
  private final Path client = unpack("client");
  private Agent a;
  private Agent b;

  @BeforeAll
  void start() throws IOException {
    int gossip = Ports.free();
    int rpc = Ports.free();
    Files.createDirectories(server.resolve("conf.d"));
    Files.writeString(
        server.resolve("conf.d/web.json"),
        """
        {"service": {"name": "web", "port": 80, "tags": ["released"], "checks": [{"id": "web-ttl", "ttl": "87600h"}]}}
        """);
    String[] ofServer = {
      "-server", "-bootstrap-expect=1", "-bind=127.0.0.1", "-node=nodea", "-config-dir=conf.d"
    };
    String[] ofClient = {"-bind=127.0.0.2", "-node=nodeb", "-retry-join=127.0.0.1:" + gossip};
    a = closeAtEnd(start(server, gossip, rpc, ofServer)).ready();
    b = closeAtEnd(start(client, gossip, rpc, ofClient)).ready();
  }

  @Test
  @Order(1)
  void keysSessionsAndLocksAreRead() throws IOException {
    keys(a);
    Json lock = a.http().json("/v1/kv/lock/leader").get(0);
    assertEquals(SESSION, lock.get("Session").text());
    Http.Reply sessions = a.http().get("/v1/session/list").requireSuccess();
    assertEquals("held", sessions.json().get(0).get("Name").text());
    assertTrue(a.http().get("/v1/kv/?keys").index() > 0);
    assertContains(a.http().put("/v1/kv/new", "after the upgrade").requireSuccess().body(), "true");
    assertTrue(a.http().get("/v1/kv/new").index() > LAST_INDEX);
  }

  @Test
  @Order(2)
  void checksKeepTheirStatusAndAutopilotItsSettings() throws IOException {
    Eventually.awaitTrue(
        "checks keep their status",
        () ->
            statuses(a, "web").equals(List.of("serfHealth passing", "web-ttl passing"))
                && statuses(a, "api")
                    .equals(
                        List.of(
                            "serfHealth passing",
                            "api-ttl passing",
                            "serfHealth passing",
                            "_service_maintenance:api-2 critical")));
    assertEquals(List.of("service:print passing"), statuses(a, "print"));
    Json autopilot = a.http().json("/v1/operator/autopilot/configuration");
    assertEquals("11s", autopilot.get("ServerStabilizationTime").text());
  }

  @Test
  @Order(3)
  void theClientAgentKeepsItsNodeAndItsService() throws IOException {
    String id = Files.readString(client.resolve("data/node-id"));
    Eventually.awaitTrue(
        "the client agent's service is registered on the same node",
        () -> statuses(b, "db").equals(List.of("serfHealth passing", "db-ttl passing")));
    assertEquals(id, a.http().json("/v1/catalog/node/nodeb").get("Node").get("ID").text());
  }

  @Test
  @Order(4)
  void aReleasedSnapshotIsRestored() throws IOException {
    a.command("snapshot", "restore", resource("released.snap").toString()).check();
    keys(a);
  }

  /** The request of another site's page stands for all that an enforcing agent refuses. */
  @Test
  @Order(5)
  void accessIsEnforcedUnlessTheServersArePermissive() throws IOException {
    Command write =
        Command.of(
            "curl",
            "-s",
            "-XPUT",
            "-HOrigin: http://old.example.test",
            "http://127.0.0.1:" + b.httpPort() + "/v1/kv/open");
    assertContains(write.run().out(), "Permission denied");
    Files.writeString(
        server.resolve("conf.d/access.json"), "{\"access\": {\"mode\": \"permissive\"}}");
    a.kill();
    a.start();
    Eventually.awaitTrue(
        "the client agent follows its server", () -> write.run().out().equals("true"));
    Eventually.awaitText("a warning", b::logged, "allowed only because access.mode is permissive");
    assertContains(
        b.http().get("/v1/agent/metrics?format=prometheus").body(),
        "discovery_access_tolerated_total{");
    assertContains(b.command("why", "db").run().output(), "header:origin");
  }

  private static void keys(Agent a) throws IOException {
    assertEquals(299, a.http().json("/v1/kv/app/?keys").elements().size());
    assertEquals("value 77", a.http().text("/v1/kv/app/key77?raw"));
    assertEquals("77", a.http().json("/v1/kv/app/key77").get(0).get("Flags").text());
    assertEquals("AP/+IGJpbmFyeSANCg==", value(a, "/v1/kv/binary"));
    assertEquals("käse", a.http().text("/v1/kv/umlaut/%C3%BC%20%2F?raw"));
    assertEquals("after", a.http().text("/v1/kv/after/snapshot?raw"));
  }

  private static String value(Agent a, String path) throws IOException {
    return a.http().json(path).get(0).get("Value").text();
  }

  private static List<String> statuses(Agent agent, String service) throws IOException {
    return agent.http().json("/v1/health/service/" + service).elements().stream()
        .flatMap(each -> each.get("Checks").elements().stream())
        .map(each -> each.get("CheckID").text() + " " + each.get("Status").text())
        .toList();
  }

  private static Agent start(Path directory, int gossip, int rpc, String... more) {
    List<String> arguments = new ArrayList<>(List.of("-datacenter=home", "-data-dir=data"));
    arguments.add("-config-file=" + resource("key.json"));
    arguments.addAll(List.of(more));
    return Agent.withOptions(directory, rpc, gossip, arguments.toArray(String[]::new));
  }
}
