package io.discovery.acceptance.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts of a real Alertmanager, which forgets them when it restarts, follow the incidents. */
@Tag("release")
class AlertmanagerTest {
  private static void awaitFiring(Alertmanager alertmanager, String... severities) {
    Eventually.awaitEqual(
        List.of(severities),
        () ->
            alertmanager.alerts().stream()
                .map(each -> each.get("labels").get("severity").text())
                .toList());
  }

  private static void awaitStatus(Agent agent, int status, String words) {
    Eventually.await(
        "notify says " + words,
        () -> agent.command("notify").run(),
        run -> run.status() == status && run.out().contains(words));
  }

  @Test
  void anOpenIncidentFiresAgainAfterARestartOfEitherSide(@TempDir Path home) throws IOException {
    assumeTrue(Postfix.canRun(), "Alertmanager's mount namespace needs root");
    try (Alertmanager alertmanager = new Alertmanager(home);
        Agent agent = Agent.server("notify-alertmanager")) {
      agent.drop(
          "notify.yaml",
          """
          notify:
            contacts: [alerts]
            hold: 1s
            channels:
              alerts: {url: "%s", format: alertmanager}
              mistyped: {url: "%s", format: alertmanager}
          """
              .formatted(alertmanager.url("/api/v2/alerts"), alertmanager.url("//api/v2/alerts")));
      ExternalService db = new ExternalService(agent, "db");
      db.set("db2", "passing", "");
      db.fail("disk full");
      awaitFiring(alertmanager, "warning");
      Json first = alertmanager.alerts().getFirst();
      assertContains(first.get("annotations").get("description").text(), "disk full");

      alertmanager.stop();
      alertmanager.start();
      awaitFiring(alertmanager, "warning");
      for (String same : List.of("labels", "annotations", "startsAt")) {
        assertEquals(first.get(same), alertmanager.alerts().getFirst().get(same));
      }

      alertmanager.stop();
      awaitStatus(agent, 1, "do not reach alerts");
      agent.kill();
      alertmanager.start();
      agent.start().ready();
      awaitFiring(alertmanager, "warning");
      assertEquals(first.get("labels"), alertmanager.alerts().getFirst().get("labels"));
      awaitStatus(agent, 0, "db: 1 of 2 down");

      // An acknowledgement does not cover the loss of the last instance.
      agent.command("ack", "db", "-reason", "known").check();
      db.set("db2", "critical", "");
      awaitFiring(alertmanager, "urgent");
      db.recover();
      db.set("db2", "passing", "");
      awaitFiring(alertmanager);

      // Alertmanager redirects this path with 301, and would answer a GET with 200.
      Command.Finished mistyped = agent.command("notify", "-test", "mistyped").run();
      assertEquals(1, mistyped.status(), mistyped.output());
    }
  }
}
