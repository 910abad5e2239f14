package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Real agents declare the instances of their files, and tell a shutdown from a retirement. */
class AbsentInstancesTest extends Scenario {
  private final Servers servers = closeAtEnd(new Servers("absent-instances", 1, 1));
  private Agent server;
  private Agent web;
  private Agent scaled;

  @BeforeAll
  void start() {
    server = servers.start().ready();
    web = servers.client("web1").ready();
    scaled = servers.client("scaled", "\"autoscaled\": true").ready();
    declare(web, "web");
    declare(web, "old");
    declare(scaled, "batch");
  }

  private void declare(Agent agent, String service) {
    agent.drop(service + ".json", "{\"service\": {\"name\": \"" + service + "\", \"port\": 80}}");
    Eventually.awaitTrue(service + " is registered", () -> lists(server, service));
  }

  private static boolean lists(Agent agent, String query) throws IOException {
    return agent.http().text("/v1/health/service/" + query).contains("Node");
  }

  private void awaitRemoval(Agent agent, String service) {
    agent.awaitEnd();
    Eventually.awaitTrue(service + " is not registered", () -> !lists(server, service));
  }

  @Test
  @Order(1)
  @Prerequisite
  void aShutdownMakesOnlyTheInstancesOfFilesAbsent() throws IOException {
    web.http().put("/v1/agent/service/register", "{\"Name\": \"job\"}").requireSuccess();
    web.signal("TERM");
    awaitRemoval(web, "web");
    assertTrue(lists(scaled, "web?include-absent&cached"));
    assertFalse(lists(scaled, "job?include-absent"));
    String why =
        Eventually.awaitText(
            "why names the machine",
            () -> scaled.command("why", "web").run().output(),
            "web1 is down");
    assertTrue(why.contains("discovery retire web1") && !why.contains("no node"), why);
  }

  @Test
  @Order(2)
  @Prerequisite
  void aMachineThatReturnsWithoutAFileWithdrawsItsInstance() {
    web.remove("old.json");
    web.start();
    Eventually.awaitTrue(
        "only web is back",
        () -> {
          assertTrue(lists(server, "web?include-absent"));
          return lists(server, "web") && !lists(server, "old?include-absent");
        });
  }

  @Test
  @Order(3)
  void leavingAndTheShutdownOfAnAutoscaledMachineRetire() {
    web.ready().command("leave").check();
    scaled.signal("TERM");
    awaitRemoval(web, "web");
    awaitRemoval(scaled, "batch");
    assertEquals(
        "No instance is absent.", server.command("retire", "-list").run().output().strip());
  }
}
