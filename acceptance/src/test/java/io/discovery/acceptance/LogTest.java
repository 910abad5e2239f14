package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The log lines about services, including those that other clients registered in the catalog. */
class LogTest {
  private static final String BACKUP =
      """
      {"Node": "nodea", "SkipNodeUpdate": true,
       "Service": {"ID": "backup", "Service": "backup", "Port": 1},
       "Check": {"CheckID": "holder", "Status": "passing"}}
      """;

  private static final String WEB = "{\"service\": {\"name\": \"web\", \"port\": %d}}";

  private static List<String> lines(Agent agent, String what) {
    return agent
        .logged()
        .lines()
        .filter(line -> line.contains(" [INFO] ") && line.contains(what))
        .map(line -> line.substring(line.indexOf(": ") + 2))
        .toList();
  }

  private static void awaitLine(Agent agent, String line) {
    Eventually.awaitTrue("the log has: " + line, () -> !lines(agent, line).isEmpty());
  }

  @Test
  void registeringChangingAndDeregisteringAServiceIsLogged() {
    try (Agent agent = Agent.server("log")) {
      // The files of the first scan get no line of their own.
      Eventually.awaitTrue(
          "the files are read", () -> agent.http().get("/v1/agent/services").status() == 200);
      String source = " source=" + agent.drop("web.json", WEB.formatted(80));
      awaitLine(agent, "service registered id=web name=web" + source);
      awaitLine(agent, "definition file in effect file=");
      agent.drop("web.json", WEB.formatted(81));
      awaitLine(agent, "service changed id=web name=web" + source);
      agent.remove("web.json");
      awaitLine(agent, "service deregistered id=web name=web" + source);
      awaitLine(agent, "definition file removed file=");
      assertFalse(agent.logged().contains("request finished"), "only at debug");
    }
  }

  @Test
  void theLogHasTheEndOfTheAgentAndGoesOnAfterARestartInTheSameProcess() {
    try (Agent agent = Agent.server("log")) {
      agent.command("restart").check();
      assertEquals(1, lines(agent, "agent stopped").size());
      Eventually.awaitTrue(
          "the second start is logged", () -> lines(agent, "agent started").size() == 2);
    }
  }

  @Test
  void aServiceFromTheCatalogApiStaysUntilTheAgentsNextFullSync() throws IOException {
    try (Agent agent = Agent.server("log")) {
      agent.drop("web.json", WEB.formatted(80));
      awaitLine(agent, "service registered id=web ");
      agent.http().put("/v1/catalog/register", BACKUP).requireSuccess();
      // Any change that the agent makes to its node by itself is complete before this answer.
      agent.drop("web.json", WEB.formatted(81));
      awaitLine(agent, "service changed id=web ");
      assertTrue(agent.http().text("/v1/catalog/service/backup").contains("backup"));
      awaitLine(agent, "service registered id=backup name=backup source=catalog; ");
      agent.signal("TERM");
      agent.awaitEnd();
      agent.start().ready();
      awaitLine(
          agent, "reason=\"not registered with this node's agent\"; register it with the agent");
      Eventually.awaitTrue(
          "the full sync after the start has removed the service",
          () -> agent.http().text("/v1/catalog/service/backup").equals("[]"));
      assertEquals(
          1, lines(agent, "service registered id=web ").size(), "web is not registered again");
    }
  }
}
