package io.discovery.acceptance.faults;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.consul.Consul;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Paris and Rome, each with three servers of the same names and private addresses, and a client
 * agent in Rome. Only Paris can open connections.
 */
@Tag("release")
class TwoDatacentersTest extends Scenario {
  private static final int PARIS = 0;
  private static final int ROME = 1;
  private static final String WEB = "web.service.paris.discovery";

  private TwoSites network;
  private final List<Agent> paris = new ArrayList<>();
  private final List<Agent> rome = new ArrayList<>();

  @BeforeAll
  void start() throws IOException {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "two networks need network namespaces");
    network = closeAtEnd(new TwoSites());
    network.set(TwoSites.Line.FIRST_SITE_DIALS);
    for (int slot = 1; slot <= TwoSites.SERVERS; slot++) {
      paris.add(agent(PARIS, slot));
      rome.add(agent(ROME, slot));
    }
    rome.add(agent(ROME, TwoSites.SERVERS + 1));
    paris.forEach(Agent::ready);
    rome.forEach(Agent::ready);
    paris.getFirst().drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 81}}");
    rome.getFirst().drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 82}}");
  }

  private void aTemplateReadsTheOtherDatacenter() throws IOException {
    String template =
        """
        {"templates": [{"path": "/etc/x", "service": "web", "datacenter": "rome", "content": "{{#instances}}{{port}}{{/instances}}"}]}
        """;
    Path file = Files.writeString(Distribution.directory("template").resolve("t.json"), template);
    Command render = paris.getLast().command("template", "render", file.toString());
    assertEquals("82", render.text());
  }

  /**
   * Paris names one server of Rome, and Rome all of Paris. Only the client agent has a max_stale.
   */
  private Agent agent(int site, int slot) throws IOException {
    Path directory = Distribution.directory("two-datacenters-" + site + slot);
    int http = Ports.free();
    int dns = Ports.free();
    String role =
        slot > TwoSites.SERVERS
            ? "\"dns_config\": {\"max_stale\": \"40s\"}"
            : "\"server\": true, \"bootstrap_expect\": 3, \"advertise_addr_wan\": \"%s\", \"retry_join_wan\": [%s]"
                .formatted(
                    TwoSites.publicAddress(site, slot),
                    site == PARIS
                        ? "\"192.0.2.17:8302\""
                        : "\"192.0.2.1\", \"192.0.2.2\", \"192.0.2.3\"");
    Files.createDirectories(directory.resolve("conf.d"));
    Files.writeString(
        directory.resolve("agent.json"),
        """
        {"datacenter": "%s", "node_name": "n%d", "advertise_addr": "10.0.0.%2$d", "data_dir": "data", %s,
         "retry_join": ["10.0.0.1", "10.0.0.2", "10.0.0.3"], "retry_interval": "1s",
         "access": {"trusted_addresses": ["10.0.0.4"]}, "ports": {"http": %d, "dns": %d}}
        """
            .formatted(site == PARIS ? "paris" : "rome", slot, role, http, dns));
    network.site(site).open(slot, http, dns);
    Agent started =
        Agent.of(
            network.site(site).distribution(slot),
            directory,
            http,
            dns,
            "-config-file=agent.json",
            "-config-dir=conf.d");
    closeAtEnd(started::kill);
    return started;
  }

  private Agent client() {
    return rome.getLast();
  }

  private static String dig(Agent agent, String name) {
    return agent.dig().full(name, "SRV", "+tcp");
  }

  private static String awaitAnswer(Agent agent, String name, String part) {
    return Eventually.await(
        name + " has " + part, () -> dig(agent, name), text -> text.contains(part));
  }

  private static void awaitAddress(Agent agent, String name, String part) {
    Eventually.awaitText(name + " has " + part, () -> agent.dig().full(name, "A", "+tcp"), part);
  }

  private static String awaitOutput(Command command, String part) {
    return Eventually.awaitText("the command prints " + part, () -> command.run().output(), part);
  }

  @Test
  @Order(1)
  @Prerequisite
  void everyAgentAnswersTheNamesOfTheOtherDatacenter() {
    for (Agent each : rome) {
      assertLacks(awaitAnswer(each, WEB, "1 1 81 n1.node.paris.discovery."), " 82 ");
      awaitAnswer(each, "web.service.discovery", "1 1 82 n1.node.rome.discovery.");
    }
    for (Agent each : paris) {
      awaitAnswer(each, "web.service.rome.discovery", "1 1 82 n1.node.rome.discovery.");
    }
    awaitAddress(client(), "n2.node.paris.discovery", "10.0.0.2");
    // Only Rome has this node.
    awaitAddress(client(), "n4.node.paris.discovery", "NXDOMAIN");
    assertTrue(dig(client(), "web.service.oslo.discovery").contains("NXDOMAIN"));
    paris.getLast().drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 83}}");
    rome.forEach(each -> awaitAnswer(each, WEB, "1 1 83 n3.node.paris.discovery."));
    Command consumers = paris.getFirst().command("consumers", "web");
    Eventually.await(
        "Rome's client agent is a consumer",
        () -> consumers.run().output(),
        text -> text.lines().anyMatch(line -> line.matches("n4 +rome .*dns")));
  }

  @Test
  @Order(2)
  void consulsCommandReadsAJoinedDatacenterButDoesNotWriteThere() throws IOException {
    paris.getFirst().http().put("/v1/kv/motto", "fluctuat").requireSuccess();
    consul("kv", "put", "motto", "spqr").requireSuccess();
    assertContains(
        consul("kv", "put", "-datacenter=paris", "motto", "x").output(), "has read-only access");
    assertEquals(403, paris.getFirst().http().put("/v1/kv/motto?dc=rome", "x").status());
    assertEquals("fluctuat\n", consul("kv", "get", "-datacenter=paris", "motto").out());
    assertEquals("spqr\n", consul("kv", "get", "motto").out());
    assertEquals("fluctuat", paris.getLast().http().get("/v1/kv/motto?raw").body());
    assertEquals("consul\nweb\n", consul("catalog", "services", "-datacenter=paris").out());
    assertEquals("rome\nparis\n", consul("catalog", "datacenters").out());
    String address = "127.0.0.1:" + rome.getFirst().httpPort();
    Command members =
        Command.of(Consul.command(), "members", "-wan").with("CONSUL_HTTP_ADDR", address);
    String listed = awaitOutput(members, "n3.paris");
    assertEquals(6, listed.lines().filter(line -> line.contains("alive")).count(), listed);
    assertContains(listed, "192.0.2.2:8300");
    Http.Reply unknown = client().http().get("/v1/kv/motto?dc=oslo");
    assertEquals("No path to datacenter \"oslo\": write paris or rome", unknown.body().strip());
  }

  private Command.Finished consul(String... words) {
    return Command.of(Consul.command(), words)
        .with("CONSUL_HTTP_ADDR", "127.0.0.1:" + client().httpPort())
        .run();
  }

  @Test
  @Order(3)
  void blockingQueriesAndLongAnswersCrossTheLine() throws Exception {
    aTemplateReadsTheOtherDatacenter();
    for (String mode : List.of("", "&stale")) {
      String path = "/v1/health/service/db" + mode.length() + "?dc=paris" + mode;
      long index = client().http().get(path).requireSuccess().index();
      paris
          .getFirst()
          .drop("db.json", "{\"service\": {\"name\": \"db%d\"}}".formatted(mode.length()));
      Http.Reply changed =
          Eventually.await(
              "the instance arrives",
              () -> client().http().get(path + "&index=" + index),
              reply -> reply.body().contains("n1"));
      assertEquals("paris", changed.json().get(0).get("Node").get("Datacenter").text());
      assertTrue(changed.index() > index);
    }
    for (int i = 0; i < 4; i++) {
      paris.getFirst().http().put("/v1/kv/long/" + i, "x".repeat(400_000)).requireSuccess();
    }
    assertEquals(4, client().http().get("/v1/kv/long?recurse&dc=paris").json().elements().size());
  }

  @Test
  @Order(4)
  @Prerequisite
  void withoutTheLineAnswersStayUntilMaxStale() throws IOException {
    network.set(TwoSites.Line.CUT);
    // No packet reaches Paris now.
    rome.forEach(each -> assertTrue(dig(each, WEB).contains("1 1 83 n3.node.paris.discovery.")));
    Agent server = rome.getFirst();
    String why = awaitOutput(server.command("why", WEB), "cannot be reached");
    assertTrue(why.matches("(?s)web is answered: 2 of 2.*the answer is up to \\w+ old.*"), why);
    Http.Reply stale = server.http().get("/v1/health/service/web?dc=paris&stale").requireSuccess();
    assertEquals("false", stale.headers().firstValue("X-Consul-KnownLeader").orElseThrow());
    assertTrue(stale.headers().firstValueAsLong("X-Consul-LastContact").orElseThrow() > 4_000);
    Http.Reply write = server.http().put("/v1/kv/lost?dc=paris", "x");
    assertTrue(
        write.status() == 500 && write.body().startsWith("No path to datacenter \"paris\""),
        write.body());
    String metrics = server.http().get("/v1/agent/metrics?format=prometheus").body();
    assertContains(metrics, "discovery_datacenter_reachable{name=\"paris\"} 0");
    assertTrue(dig(server, "never-asked.service.paris.discovery").contains("SERVFAIL"));

    awaitAnswer(client(), WEB, "SERVFAIL");
    awaitOutput(client().command("why", WEB), "more than dns_config.max_stale (40 s)");
    assertTrue(dig(server, WEB).contains("1 1 83 "));

    paris.getLast().remove("web.json");
    network.set(TwoSites.Line.FIRST_SITE_DIALS);
    rome.forEach(each -> awaitAnswer(each, WEB, "ANSWER: 1,"));
    assertEquals(404, paris.getFirst().http().get("/v1/kv/lost").status());
  }

  @Test
  @Order(5)
  @Prerequisite
  void namesOfParisSurviveTheLossOfEitherQuorum() {
    rome.subList(1, 3).forEach(Agent::kill);
    Eventually.awaitTrue(
        "Rome has no leader",
        () -> !rome.getFirst().http().get("/v1/status/leader").body().contains(":"));
    paris.getLast().drop("new.json", "{\"service\": {\"name\": \"new\", \"port\": 84}}");
    for (Agent each : List.of(rome.getFirst(), client())) {
      awaitAnswer(each, "new.service.paris.discovery", "1 1 84 ");
    }
    // A restarted server has no quorum and no copy, and Paris knows it only from announcements.
    rome.getFirst().kill();
    rome.get(1).start();
    awaitAnswer(rome.get(1), WEB, "1 1 81 ");
    rome.getFirst().start();
    rome.get(2).start();

    paris.subList(0, 2).forEach(Agent::kill);
    awaitOutput(client().command("why", WEB), "has no leader");
    assertTrue(dig(rome.get(1), WEB).contains("1 1 81 "));
    // Nobody has looked this name up, and the last server of Paris may never have been polled.
    awaitAddress(rome.get(1), "n3.node.paris.discovery", "10.0.0.3");
  }

  @Test
  @Order(6)
  void oneCommandForgetsADatacenterOnAllServers() {
    paris.getLast().kill();
    rome.forEach(Agent::ready);
    awaitOutput(client().command("operator", "datacenters"), "unreachable");
    Eventually.awaitTrue(
        "the servers confirm",
        () -> client().command("operator", "datacenters", "-remove=paris").run().status() == 0);
    rome.get(1).kill();
    rome.get(1).start().ready();
    for (Agent each : rome) {
      awaitAnswer(each, WEB, "NXDOMAIN");
      Eventually.awaitTrue(
          "only Rome is listed",
          () -> each.http().get("/v1/catalog/datacenters").body().strip().equals("[\"rome\"]"));
    }
  }
}
