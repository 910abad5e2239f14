package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The basic use case, command by command: the role of a puppetmaster, the output of {@code dig} and
 * {@code curl}, and a stopped and restarted master.
 */
@Tag("main-job")
class PuppetRoleTest extends Scenario {
  private static final int MASTER_PORT = 8140;
  private static final String NAME = "puppetmaster.service.home.consul.";
  private static final String ANSWER = "1 1 8140 puppetmaster.example.lan.node.home.consul.";
  private static final String HEALTH = "/v1/health/service/puppetmaster";

  private static final String SERVICE_AND_CHECK =
      """
      ::discovery::service { 'puppetmaster':
        port => '8140',
        tags => ['puppet'],
      }
      ::discovery::check { 'puppetmaster_tcp':
        interval   => '1',
        tcp        => 'localhost:8140',
        notes      => 'Puppetmasters listen on port 8140',
        service_id => 'puppetmaster',
      }
      """;

  private final PuppetManagedAgent master = new PuppetManagedAgent("role");
  private boolean secondRunChanged;
  private Agent agent;

  @BeforeAll
  void start() throws Exception {
    assertTrue(master.apply(role(SERVICE_AND_CHECK)));
    secondRunChanged = master.apply(role(SERVICE_AND_CHECK));
    agent = closeAtEnd(master.start()).ready();
  }

  @Test
  @Order(1)
  void aSecondRunChangesNothing() {
    assertFalse(secondRunChanged);
  }

  @Test
  @Order(2)
  @Prerequisite
  void aPuppetRoleIsInDnsWhileItIsHealthy() throws Exception {
    try (Listener listener = new Listener(MASTER_PORT)) {
      answers(agent);
      healthShows(agent, "passing", "TCP connect localhost:" + listener.port() + ": Success");
    }
  }

  @Test
  @Order(3)
  void theServersThemselvesAreAService() throws IOException {
    assertEquals(
        List.of("puppetmaster"),
        agent.http().json("/v1/agent/services").names(),
        "the agent does not list its own service");
    assertEquals(List.of("127.0.0.1"), agent.dig().brief("consul.service.home.consul.", "A"));
    assertTrue(agent.dig().brief("consul.service.home.consul.", "ANY").contains("127.0.0.1"));
    List<String> srv = agent.dig().brief("consul.service.home.consul.", "SRV");
    assertEquals(1, srv.size());
    assertTrue(
        srv.getFirst()
            .matches("1 1 [0-9]+ puppetmaster\\.example\\.lan\\.node\\.home\\.consul\\."));
    List<String> members = agent.command("members").text().lines().toList();
    List<String> columns = List.of("Node", "Address", "Status", "Type", "Build", "Protocol", "DC");
    assertEquals(columns, words(members.getFirst()).subList(0, columns.size()));
    List<String> row = words(members.get(1));
    assertEquals("puppetmaster.example.lan", row.get(0));
    assertEquals("alive", row.get(2));
    assertEquals("server", row.get(3));
    assertEquals("home", row.get(6));
    String jq =
        Command.of(
                "sh",
                "-c",
                "curl -s http://127.0.0.1:" + agent.httpPort() + HEALTH + " | jq -r .[].Service.ID")
            .text();
    assertEquals("puppetmaster", jq.strip());
  }

  @Test
  @Order(4)
  void aStoppedMasterLeavesDns() {
    Eventually.await("no answer", () -> agent.dig().brief(NAME, "SRV"), List::isEmpty);
    healthShows(agent, "critical", "connection refused");
  }

  @Test
  @Order(5)
  void aRestartedMasterReturnsUntilItIsRemovedFromTheRole() throws Exception {
    try (Listener listener = new Listener(MASTER_PORT)) {
      answers(agent);
      healthShows(agent, "passing", "TCP connect localhost:" + listener.port() + ": Success");
      removedFromTheRole(agent);
    }
  }

  private static void answers(Agent agent) {
    Eventually.awaitEqual(List.of(ANSWER), () -> agent.dig().brief(NAME, "SRV"));
    List<String> address = List.of("127.0.0.1");
    assertEquals(address, agent.dig().brief("puppetmaster.example.lan.node.home.consul.", "A"));
    assertEquals(address, agent.dig().brief("puppet." + NAME, "A"));
    assertEquals(
        List.of("puppetmaster.example.lan.node.home.discovery."),
        agent.dig().brief("1.0.0.127.in-addr.arpa.", "PTR"));
    assertEquals(
        List.of(ANSWER.replace("consul", "discovery")),
        agent.dig().brief(NAME.replace("consul", "discovery"), "SRV"));
  }

  private static void healthShows(Agent agent, String status, String inOutput) {
    Json instance =
        Eventually.await(
            "the check is " + status,
            () -> agent.http().json(HEALTH).get(0),
            seen -> check(seen, "puppetmaster_tcp").get("Status").text().equals(status));
    assertEquals("puppetmaster.example.lan", instance.get("Node").get("Node").text());
    assertEquals("", instance.get("Node").get("Meta").get("consul-network-segment").text());
    assertEquals("puppetmaster", instance.get("Service").get("ID").text());
    assertEquals(MASTER_PORT, instance.get("Service").get("Port").number());
    assertEquals("puppet", instance.get("Service").get("Tags").get(0).text());
    assertEquals("", instance.get("Service").get("Address").text());
    Json tcp = check(instance, "puppetmaster_tcp");
    assertEquals("Puppetmasters listen on port 8140", tcp.get("Notes").text());
    assertEquals("puppetmaster", tcp.get("ServiceName").text());
    assertContains(tcp.get("Output").text(), inOutput);
    Json alive = instance.get("Checks").get(0);
    assertEquals("serfHealth", alive.get("CheckID").text(), "the node's checks come first");
    assertEquals("passing", alive.get("Status").text());
    assertEquals("Agent alive and reachable", alive.get("Output").text());
  }

  private static Json check(Json instance, String id) {
    return instance.get("Checks").where("CheckID", id);
  }

  private static List<String> words(String line) {
    return List.of(line.strip().split(" +", -1));
  }

  private void removedFromTheRole(Agent agent) throws Exception {
    assertTrue(master.apply(role("include discovery")));
    try (var files = Files.list(master.etc().resolve("puppet.d"))) {
      assertEquals(List.of(), files.toList());
    }
    Eventually.await("no answer", () -> agent.dig().brief(NAME, "SRV"), List::isEmpty);
    Eventually.awaitEqual(
        List.of("consul"), () -> agent.http().json("/v1/catalog/services").names());
    assertEquals(0, agent.http().json(HEALTH).elements().size());
    assertTrue(agent.dig().full(NAME, "SRV").contains("status: NXDOMAIN"));
  }

  private String role(String content) {
    return """
    node 'puppetmaster' {
      class { '::discovery':
        install_method => 'none',
        config_dir  => '%s',
        config_hash => {
          datacenter       => 'home',
          client_addr      => '127.0.0.1',
          bind_addr        => '127.0.0.1',
          node_name        => $::fqdn,
          bootstrap_expect => 1,
          server           => true,
          data_dir         => '%s',
          ports            => %s,
        }
      }
      %s
    }
    """
        .formatted(master.etc(), master.data(), master.ports(), content);
  }
}
