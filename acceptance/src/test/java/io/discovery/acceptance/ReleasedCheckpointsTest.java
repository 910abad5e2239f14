package io.discovery.acceptance;

import static io.discovery.acceptance.ReleasedData.read;
import static io.discovery.acceptance.ReleasedData.replace;
import static io.discovery.acceptance.ReleasedData.unpack;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * This version opens the checkpoints of 0.6.0, its log at feature level 14, and what its agents had
 * not yet reported. The checks have the longest possible TTL, so their reports last until 2037.
 */
@Tag("main-job")
class ReleasedCheckpointsTest {
  private final int gossip = Ports.free();

  @Test
  void aServerAndItsClientAgentContinueAfterACrash() throws IOException {
    Path directory = unpack("server-0.6.0");
    Path configuration = directory.resolve("conf.d/agent.json");
    replace(configuration, "/mnt/released/s", directory.toString());
    // The long hold time has kept the server's own incident open.
    replace(configuration, "\"1h\"", "\"1s\"");
    try (Agent server = start(directory, gossip, "-node=nodea", "-server", "-bootstrap-expect=1")) {
      Http http = server.ready().http();
      assertCheck(read(http, "/v1/agent/checks").get("web"), "passing", "serves");
      assertReplicatedState(http);
      Eventually.awaitText(
          "the recovery",
          () -> Files.readString(directory.resolve("messages")),
          "nodea has a leader again");

      http.put("/v1/kv/shop/port", "81").requireSuccess();
      String archive = directory.resolve("saved.snap").toString();
      String address = "-http-addr=127.0.0.1:" + server.httpPort();
      Distribution.BUILT.command("snapshot", "restore", address, archive).check();
      assertReplicatedState(http);

      aClientAgentReturnsTo(server);
      assertLacks(server.logged(), "damaged", "cannot read");
    }
  }

  private void aClientAgentReturnsTo(Agent server) throws IOException {
    Path directory = unpack("client-0.6.0");
    for (String file : List.of("conf.d/agent.json", "data/last-good-definitions.jsonl")) {
      replace(directory.resolve(file), "/mnt/released/c", directory.toString());
    }
    String join = "-retry-join=127.0.0.1:" + gossip;
    try (Agent client = start(directory, Ports.free(), "-node=nodeb", join)) {
      Json checks = read(client.ready().http(), "/v1/agent/checks");
      assertCheck(checks.get("shop"), "passing", "sells");
      assertCheck(checks.get("db"), "warning", "lags");
      assertEquals("vacuum", checks.get("_service_maintenance:db").get("Notes").text());
      // The port is that of the last good definition, the weight that of the drain.
      Eventually.awaitEqual(
          List.of("1 5 8080 nodeb.node.home.consul."),
          () -> server.dig().brief("shop.service.consul", "SRV"));
      Eventually.awaitEqual("5e8f2a0", () -> puppetVersion(server.http(), "nodeb"));
      assertLacks(client.logged(), "damaged", "cannot read");
    }
  }

  private static Agent start(Path directory, int gossipPort, String... more) {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("-datacenter=home", "-bind=127.0.0.1", "-data-dir=data"));
    options.add("-config-dir=" + directory.resolve("conf.d"));
    return Agent.withOptions(directory, Ports.free(), gossipPort, options.toArray(String[]::new));
  }

  private static void assertReplicatedState(Http http) throws IOException {
    assertEquals("80", http.get("/v1/kv/shop/port?raw").body());
    Json checks = read(http, "/v1/health/node/nodeb");
    assertCheck(
        checks.where("Type", "maintenance"),
        "critical",
        "under maintenance by bob until it is ended");
    assertCheck(checks.where("Type", "weight"), "passing", "weight 5 by alice until it is ended");
    Json pause = read(http, "/v1/rolling/status").get("Pauses").where("Service", "web");
    assertEquals("freeze", pause.get("Reason").text());
    // The log has a later run, which was partial.
    assertEquals("7184b12", puppetVersion(http, "nodea"));
  }

  private static String puppetVersion(Http http, String node) {
    return read(http, "/v1/fleet/puppet").get("Machines").where("Node", node).get("Version").text();
  }

  private static void assertCheck(Json check, String status, String output) {
    assertEquals(
        List.of(status, output), List.of(check.get("Status").text(), check.get("Output").text()));
  }
}
