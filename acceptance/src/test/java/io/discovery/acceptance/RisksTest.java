package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A cluster whose state fills up, and whose machines then restart without a majority. */
class RisksTest extends Scenario {
  private static final String WEB = "web.service.consul";
  private static final String DB = "db.service.consul";
  private static final String RISKS = "/v1/health/checks/discovery-risks";

  private Servers servers;
  private Agent first;
  private Agent second;
  private Agent client;

  @BeforeAll
  void start() {
    servers =
        closeAtEnd(new Servers("risks", 2, 2, _ -> "\"state_max_mb\": 1").withRaftMultiplier(5));
    first = servers.start();
    second = servers.start();
    client =
        servers.client(
            "client",
            "\"discard_check_output\": true, \"dns_config\": {\"keep_services\": [\"db\"]}");
  }

  private static void awaitAnswer(Agent at, String name) {
    Eventually.awaitTrue(name + " is answered", () -> at.dig().brief(name, "SRV").size() == 1);
  }

  @Test
  @Order(1)
  @Prerequisite
  void aServiceRegistersAlthoughKeysFillTheState() throws IOException {
    Http leader = servers.leader().http();
    int keys = 0;
    while (leader.put("/v1/kv/junk/" + keys, "x".repeat(50_000)).status() != 507) {
      assertTrue(++keys < 100);
    }
    second
        .ready()
        .http()
        .put("/v1/agent/service/register", "{\"Name\": \"db\", \"Port\": 5432}")
        .requireSuccess();
    client
        .ready()
        .http()
        .put(
            "/v1/agent/service/register",
            "{\"Name\": \"web\", \"Port\": 80, \"Check\": {\"TTL\": \"1h\"}}")
        .requireSuccess();
    client.http().put("/v1/agent/check/pass/service:web?note=detail", "").requireSuccess();
    awaitAnswer(first, WEB);
    awaitAnswer(first, DB);
  }

  @Test
  @Order(2)
  void aDiscardedOutputStaysOnItsAgent() throws IOException {
    assertContains(client.http().get("/v1/agent/checks").body(), "detail");
    assertFalse(first.http().text("/v1/health/checks/web?stale").contains("detail"));
  }

  @Test
  @Order(3)
  void aCheckAndAMetricNameTheRiskUntilItIsOver() throws IOException {
    Eventually.awaitText("the largest prefix", () -> first.http().get(RISKS).body(), "junk/");
    Eventually.awaitText(
        "the metric",
        () -> first.http().get("/v1/agent/metrics?format=prometheus").body(),
        "discovery_risk{kind=\"quota\"} 1");
    Eventually.awaitTrue(
        "the keys are deleted", () -> first.http().delete("/v1/kv/junk?recurse").status() == 200);
    Eventually.await("no risk", () -> first.http().get(RISKS).body().strip(), "[]"::equals);
  }

  @Test
  @Order(4)
  void anArchiveHasWhatABugReportNeeds() {
    Path report = Distribution.directory("risks-debug").resolve("report");
    String printed = first.command("debug", "-duration=1s", "-output=" + report).run().toString();
    String content = Command.of("tar", "-xzOf", report + ".tar.gz").run().out();
    for (String each :
        List.of("discovery_raft_term", "\"Findings\"", "\"Voter\"", "\"client\"", "  at ")) {
      assertTrue(content.contains(each), each + " after " + printed);
    }
  }

  @Test
  @Order(5)
  void theLastGoodVersionOfABrokenFileOutlastsARestart() throws IOException {
    Path stored = client.definitions().resolveSibling("data/last-good-definitions.jsonl");
    client.drop("mail.json", "{\"service\": {\"name\": \"mail\", \"port\": 25}}");
    awaitAnswer(first, "mail.service.consul");
    Eventually.awaitText("it is stored", () -> Files.readString(stored), "mail.json");
    client.kill();
    client.drop("mail.json", "{\"service\": {\"na");
    assertContains(client.start().ready().http().get("/v1/agent/services").body(), "mail");
    client.remove("mail.json");
    Eventually.awaitTrue(
        "it is forgotten",
        () -> !Files.exists(stored) || !Files.readString(stored).contains("mail.json"));
  }

  @Test
  @Order(6)
  void aClientAgentAndALoneServerAnswerAfterTheirRestart() throws IOException {
    Path file = client.definitions().resolveSibling("data/dns-cache");
    Eventually.awaitTrue(
        "the kept service is stored",
        () -> {
          try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("\2db");
          }
        });
    List.of(first, second, client).forEach(Agent::kill);
    client.start();
    Eventually.awaitTrue(
        "the agent answers", () -> client.http().get("/v1/agent/checks").status() == 200);
    awaitAnswer(client, DB);
    client.http().put("/v1/agent/check/pass/service:web", "").requireSuccess();
    awaitAnswer(client, WEB);
    first.start();
    // The log may end while the client, which the last test has killed, is marked as failed.
    awaitAnswer(first, DB);
    assertTrue(first.dig().full("unknown.service.consul", "A").contains("SERVFAIL"));
    for (Agent each : List.of(client, first)) {
      String why = each.command("why", "db").text();
      assertTrue(why.startsWith("db is answered"), why);
    }
  }
}
