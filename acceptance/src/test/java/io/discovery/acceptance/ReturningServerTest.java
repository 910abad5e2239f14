package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers that the leader has removed because of a change of their configuration. */
@Tag("release")
class ReturningServerTest {
  /** The members forget a server, as here, when another machine takes its name. */
  @Test
  void aServerThatWasForgottenUnderItsOldNameReturns() throws IOException {
    try (Servers servers = servers("renamed")) {
      formCluster(servers);
      Agent first = servers.all().getFirst();
      servers.all().getLast().kill();
      Eventually.await(
          "the leader removes it",
          () -> {
            first.http().put("/v1/agent/force-leave/server3?prune", "");
            return first.http().get("/v1/status/peers").json().elements().size();
          },
          peers -> peers == 2);
      start(servers, 2, "\"server3", "\"renamed");
    }
  }

  /** After the revert of a new data_dir on all servers, the old logs name no current member. */
  @Test
  void aServerReturnsAfterAllServersWereReplaced() throws IOException {
    try (Servers servers = servers("reverted-data")) {
      formCluster(servers);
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

  private static Servers servers(String name) {
    return new Servers(name, 3, 3, _ -> "\"config_fallback\": false").asUnits();
  }

  private static void formCluster(Servers servers) throws IOException {
    for (Agent each : List.of(servers.start(), servers.start(), servers.start())) {
      awaitVote(each);
    }
  }

  private static void restart(Servers servers, int at, String from, String to) throws IOException {
    Agent agent = servers.all().get(at);
    agent.signal("USR1");
    agent.awaitEnd();
    start(servers, at, from, to);
  }

  private static void start(Servers servers, int at, String from, String to) throws IOException {
    Path file = servers.data(at).resolveSibling("agent.json");
    Files.writeString(file, Files.readString(file).replace(from + '"', to + '"'));
    awaitVote(servers.all().get(at).start());
  }

  private static void awaitVote(Agent agent) throws IOException {
    String id = agent.ready().id();
    Eventually.await(
        id + " is one of three healthy voters",
        () -> agent.http().json("/v1/operator/autopilot/health").get("Servers"),
        all -> {
          var voters = all.select("Voter", "true").select("Healthy", "true").texts("ID");
          return voters.size() == 3 && voters.contains(id);
        });
  }
}
