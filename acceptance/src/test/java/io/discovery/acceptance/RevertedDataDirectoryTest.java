package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After the revert of a new data_dir on all servers, the old logs name no current member. */
class RevertedDataDirectoryTest {
  @Test
  void aServerReturnsAfterAllServersWereReplaced() throws IOException {
    try (Servers servers =
        new Servers("reverted-data", 3, 3, _ -> "\"config_fallback\": false").asUnits()) {
      for (Agent each : List.of(servers.start(), servers.start(), servers.start())) {
        awaitVote(each);
      }
      for (int at = 0; at < 3; at++) {
        restart(servers, at, "/data", "/other");
      }
      Agent first = servers.all().getFirst();
      Eventually.awaitTrue(
          "it writes", () -> first.http().put("/v1/kv/key", "new").status() == 200);
      restart(servers, 0, "/other", "/data");
      assertEquals("new", first.http().get("/v1/kv/key?raw").body());
    }
  }

  private static void restart(Servers servers, int at, String from, String to) throws IOException {
    Agent agent = servers.all().get(at);
    agent.signal("USR1");
    agent.awaitEnd();
    Path file = servers.data(at).resolveSibling("agent.json");
    Files.writeString(file, Files.readString(file).replace(from + '"', to + '"'));
    awaitVote(agent.start());
  }

  private static void awaitVote(Agent agent) throws IOException {
    String id =
        agent.ready().http().get("/v1/agent/self").json().get("Config").get("NodeID").text();
    Eventually.await(
        id + " is one of three healthy voters",
        () ->
            agent
                .http()
                .get("/v1/operator/autopilot/health")
                .json()
                .get("Servers")
                .elements()
                .stream()
                .filter(each -> each.get("Voter").text().equals("true"))
                .filter(each -> each.get("Healthy").text().equals("true"))
                .map(each -> each.get("ID").text())
                .toList(),
        voters -> voters.size() == 3 && voters.contains(id));
  }
}
