package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * All servers' data is deleted, and the cluster is restored with the commands of
 * docs/operate/backups.md.
 */
class LostClusterTest {
  private static final int SERVERS = 3;
  private static final Path PAGE = Path.of("../docs/operate/backups.md");

  /** The prefix of a command on the page. */
  private static final String PROMPT = "# ";

  private static final String LOCK = "/v1/kv/jobs/leader";

  private static List<String> commands() throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf("## All servers' data is lost");
    int end = page.indexOf("\n## ", begin);
    return page.substring(begin, end)
        .lines()
        .filter(line -> line.startsWith(PROMPT))
        .map(line -> line.substring(PROMPT.length()))
        .toList();
  }

  @Test
  void threeCommandsRestoreTheClusterFromTheLastAutomaticSnapshot() throws Exception {
    try (Servers servers =
        new Servers("lost", SERVERS, SERVERS, _ -> "\"snapshots\": {\"every\": \"2s\"}")
            .withRaftMultiplier(3)) {
      servers.formCluster(SERVERS);
      Agent client = servers.client("web1").ready();
      client.drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 80}}");
      answers(client, "web", true);
      String holder = Eventually.await("a session", () -> session(client), id -> !id.isEmpty());
      assertTrue(acquire(client, holder));
      client.http().put("/v1/kv/colour", "blue").requireSuccess();
      long index = client.http().get("/v1/kv/colour").requireSuccess().index();
      Eventually.await(
          "a snapshot that contains the key",
          () -> row(list(servers.all().getFirst()), "current"),
          found -> !found.isEmpty() && Long.parseLong(found.get(3)) >= index);

      servers.all().forEach(Agent::kill);
      for (int i = 0; i < SERVERS; i++) {
        servers.wipe(i);
      }
      client.remove("web.json");
      client.drop("shop.json", "{\"service\": {\"name\": \"shop\", \"port\": 81}}");

      runCommands(servers);

      assertEquals("blue", client.http().text("/v1/kv/colour?raw"));
      assertEquals(List.of(), client.http().json("/v1/session/list").elements());
      assertEquals("null", client.http().get(LOCK).json().get(0).get("Session").text());
      answers(client, "shop", true);
      answers(client, "web", false);
      String next = Eventually.await("another session", () -> session(client), id -> !id.isEmpty());
      Eventually.awaitTrue("the lock is free after its delay", () -> acquire(client, next));
    }
  }

  /** Runs the commands of the page. */
  private static void runCommands(Servers servers) throws IOException {
    List<String> commands = commands();
    assertEquals(3, commands.size(), commands.toString());
    // The page restarts the service on each server; here the test starts the agents instead of
    // systemd.
    assertEquals("systemctl restart discovery", commands.get(0));
    servers.all().forEach(Agent::start);
    servers.all().forEach(Agent::ready);
    Agent any = servers.all().getLast();
    assertEquals("discovery snapshot list", commands.get(1));
    List<String> last = row(list(any), "earlier");
    assertFalse(last.isEmpty(), list(any));
    assertEquals("yes", last.get(6), last.toString());
    String restore = "discovery snapshot restore ";
    assertTrue(commands.get(2).startsWith(restore), commands.get(2));
    assertEquals("Restored snapshot\n", any.command("snapshot", "restore", last.getFirst()).text());
  }

  private static String list(Agent at) {
    return at.command("snapshot", "list").text();
  }

  /** Returns the cells of the newest snapshot of that cluster, or none. */
  private static List<String> row(String list, String cluster) {
    return list.lines()
        .map(line -> List.of(line.split(" {2,}", -1)))
        .filter(cells -> cells.size() == 7 && cells.get(5).equals(cluster))
        .findFirst()
        .orElse(List.of());
  }

  private static String session(Agent at) throws IOException {
    return at.http()
        .put("/v1/session/create", "{\"LockDelay\": \"1s\"}")
        .requireSuccess()
        .json()
        .get("ID")
        .text();
  }

  private static boolean acquire(Agent at, String session) throws IOException {
    return at.http()
        .put(LOCK + "?acquire=" + session, "")
        .requireSuccess()
        .body()
        .strip()
        .equals("true");
  }

  private static void answers(Agent at, String service, boolean is) {
    Eventually.await(
        service + (is ? " is answered" : " is not answered"),
        () -> at.http().json("/v1/health/service/" + service + "?passing").elements(),
        found -> found.isEmpty() != is);
  }
}
