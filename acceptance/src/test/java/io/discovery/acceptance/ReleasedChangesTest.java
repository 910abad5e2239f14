package io.discovery.acceptance;

import static io.discovery.acceptance.ReleasedData.read;
import static io.discovery.acceptance.ReleasedData.replace;
import static io.discovery.acceptance.ReleasedData.unpack;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This version opens the guarded changes, reservations, risks and the DNS cache of 0.4.0. */
@Tag("main-job")
class ReleasedChangesTest {
  private static final String TURN_INCIDENT = "1798853584121.16.0";
  private static final String RISK_INCIDENT = "1798853586072.21.0";

  @Test
  void aServerContinuesWhereItWasAndRestoresItsSnapshot() throws IOException {
    Path directory = unpack("server-0.4.0");
    // Otherwise an incident could end while the agent starts.
    replace(directory.resolve("conf.d/agent.json"), "\"1s\"", "\"1h\"");
    try (Agent agent = Agent.server(directory).ready()) {
      Http http = agent.http();
      changes(http);
      Json incidents = read(http, "/v1/notify/status").get("Incidents");
      assertEquals("rollout", incidents.where("ID", TURN_INCIDENT).get("Kind").text());
      assertEquals("risk", incidents.where("ID", RISK_INCIDENT).get("Kind").text());
      // A policy of a file would also exist if it had been lost, but with a later index.
      assertEquals(6, read(http, "/v1/acl/policy/name/web").get("CreateIndex").number());
      Json reserved = read(http, "/v1/reservations").get("Instances");
      assertEquals("allowed", reserved.where("Service", "web").get("Verdict").text());

      http.put("/v1/kv/large/later", "").requireSuccess();
      String address = "-http-addr=127.0.0.1:" + agent.httpPort();
      String archive = directory.resolve("saved.snap").toString();
      Distribution.BUILT.command("snapshot", "restore", address, archive).check();
      assertEquals(List.of("large/1", "large/2"), read(http, "/v1/kv/large/?keys").value());
    }
  }

  @Test
  void aClientAgentWithoutServersAnswersFromItsDisk() throws IOException {
    Path directory = unpack("client-0.4.0");
    Path lastGood = directory.resolve("data/last-good-definitions.jsonl");
    replace(lastGood, "/mnt/released/c", directory.toString());
    String[] options = {
      "-node=nodeb",
      "-datacenter=home",
      "-bind=127.0.0.2",
      "-data-dir=data",
      "-config-dir=" + directory.resolve("conf.d")
    };
    try (Agent agent = Agent.withOptions(directory, Ports.free(), Ports.free(), options)) {
      answers(agent, "db.service.consul", "SRV", "1 1 5432 nodea.node.home.consul.");
      answers(agent, "puppetmaster.service.consul", "SRV", "1 1 8140 nodea.node.home.consul.");
      answers(agent, "nearest-cache.query.consul", "SRV", "1 1 6379 nodea.node.home.consul.");
      answers(agent, "nodea.node.consul", "A", "127.0.0.1");
      assertEquals(8080, read(agent.http(), "/v1/agent/service/shop").get("Port").number());
    }
  }

  private static void changes(Http http) {
    Json failed = turn(http, "web", "failed");
    assertEquals("configuration version 7", failed.get("Reason").text());
    assertEquals(List.of("File[/etc/web.conf]"), failed.get("Resources").value());
    assertEquals(true, turn(http, "cache", "pending").get("Change").value());
  }

  private static Json turn(Http http, String service, String state) {
    return Eventually.await(
        "the turn of " + service + " is " + state,
        () ->
            read(http, "/v1/rolling/status")
                .get("Rollouts")
                .where("Service", service)
                .get("Turns")
                .where("Node", "nodea"),
        turn -> turn.get("State").text().equals(state));
  }

  private static void answers(Agent agent, String name, String type, String record) {
    Eventually.await(name, () -> agent.dig().brief(name, type), List.of(record)::equals);
  }
}
