package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** What an agent tells operators about the servers, their log and the catalog. */
class OperatorStateTest {
  private static final String TOKEN = "6f1d2c3b-4a59-4687-9a0b-1c2d3e4f5a6b";
  private static final String ACL =
      """
      "acl": {"enabled": true, "default_policy": "deny",
        "tokens": {"initial_management": "%1$s", "agent": "%1$s"}}
      """
          .formatted(TOKEN);

  @Test
  void aClientAgentAnswersOperatorsWhoSeeNoService() throws IOException {
    try (Servers servers =
        new Servers("operator-state", 1, 1, _ -> ACL + ", \"node_meta\": {\"a\": \"b\"}")) {
      Agent server = servers.start().ready();
      Agent client = servers.client("web1", ACL + ", \"service\": {\"name\": \"web\"}").ready();
      Eventually.awaitText(
          "the service is registered",
          () -> server.http().get("/v1/catalog/services?token=" + TOKEN).body(),
          "web",
          "consul");
      server
          .http()
          .put(
              "/v1/acl/policy?token=" + TOKEN,
              "{\"Name\": \"op\", \"Rules\": \"operator = \\\"read\\\"\"}")
          .requireSuccess();
      String operator =
          "-token="
              + server
                  .http()
                  .put("/v1/acl/token?token=" + TOKEN, "{\"Policies\": [{\"Name\": \"op\"}]}")
                  .json()
                  .get("SecretID")
                  .text();

      assertEquals(
          """
          Billable Service Instances Total: 1
          home Billable Service Instances: 1

          Billable Services
          Services  Service instances
          2         1

          """,
          client
              .command("operator", "usage", "instances", "-billable", "-stale", operator)
              .run()
              .output());
      String state = client.command("operator", "autopilot", "state", operator).run().output();
      for (String line :
          List.of(
              "Name:            server1\n",
              "Status:          leader\n",
              "Version:         1.8.7+discovery.",
              "\"a\": \"b\"\n")) {
        assertContains(state, line);
      }
      for (Agent each : List.of(server, client)) {
        assertEquals(403, each.http().get("/v1/operator/usage").status());
        assertEquals(403, each.http().get("/v1/operator/autopilot/state").status());
        String version = each.http().get("/v1/agent/version").json().get("HumanVersion").text();
        assertTrue(version.startsWith("1.8.7+discovery."), version);
        Json self = each.http().get("/v1/agent/self?token=" + TOKEN).json();
        assertEquals(version + ":", self.get("Member").get("Tags").get("build").text());
      }
    }
  }

  @Test
  void anEntryWithoutAMajorityIsInTheLogButNotCommitted() {
    try (Servers servers = new Servers("log-indexes", 2, 2).withRaftMultiplier(5)) {
      List<Agent> both = List.of(servers.start(), servers.start());
      Agent leader = servers.leader();
      Eventually.await(
          "a write", () -> leader.http().put("/v1/kv/a", "1").status(), status -> status == 200);
      both.get(1 - both.indexOf(leader)).kill();
      // The write waits for the other server.
      Thread.startVirtualThread(new FutureTask<>(() -> leader.http().put("/v1/kv/a", "2")));
      Eventually.await(
          "the last index exceeds the commit index",
          () -> leader.http().get("/v1/agent/self").json().get("Stats").get("raft"),
          raft ->
              Long.parseLong(raft.get("last_log_index").text())
                  > Long.parseLong(raft.get("commit_index").text()));
    }
  }
}
