package io.discovery.acceptance;

import static io.discovery.acceptance.Texts.assertContains;
import static io.discovery.acceptance.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers as separate processes, killed under load, one after the other and all at once. */
@Tag("main-job")
class ClusterTest extends Scenario {
  private static final int SERVERS = 3;
  private static final int WRITERS = 4;

  private final AtomicInteger next = new AtomicInteger();
  private final List<Integer> acknowledged = Collections.synchronizedList(new ArrayList<>());
  private final Servers servers = closeAtEnd(new Servers("cluster", SERVERS + 1, SERVERS));

  @BeforeAll
  void start() {
    servers.formCluster(SERVERS);
  }

  @Test
  @Order(1)
  void noServerBootstrapsAlone() {
    assertContains(servers.all().getFirst().command("info").text(), "\tbootstrap = false\n");
  }

  @Test
  @Order(2)
  @Prerequisite
  void noWriteIsLostWhenEachServerIsKilled() throws Exception {
    for (Agent victim : servers.all()) {
      killUnderLoad(List.of(victim));
    }
  }

  @Test
  @Order(3)
  @Prerequisite
  void noWriteIsLostWhenAllServersAreKilled() throws Exception {
    killUnderLoad(servers.all());
  }

  @Test
  @Order(4)
  @Prerequisite
  void aFourthServerJoinsAndIsRemoved() throws Exception {
    Agent fourth = servers.start().ready();
    Eventually.awaitTrue("the new server is a voter", () -> voters(fourth).size() == SERVERS + 1);
    assertEquals(List.of(), lost(fourth));
    String id = text(fourth, "/v1/agent/self", "Config", "NodeID");
    fourth.kill();
    String removed =
        servers.all().getFirst().command("operator", "raft", "remove-peer", "-id=" + id).text();
    assertEquals("Removed peer with id \"" + id + "\"", removed.strip());
    assertEquals(SERVERS, voters(servers.all().getFirst()).size());
    String listed = servers.all().getFirst().command("operator", "raft", "list-peers").text();
    assertLacks(listed, id);
  }

  @Test
  @Order(5)
  void aWipedServerJoinsAsANewOne() throws Exception {
    Agent wiped = servers.all().getFirst();
    String before = text(wiped, "/v1/agent/self", "Config", "NodeID");
    wiped.kill();
    servers.wipe(0);
    wiped.start().ready();
    String after = text(wiped, "/v1/agent/self", "Config", "NodeID");
    assertNotEquals(before, after);
    Eventually.awaitTrue(
        "the new server is a voter", () -> voters(servers.leader()).contains(after));
    Eventually.awaitTrue(
        "the former server is removed", () -> !voters(servers.leader()).contains(before));
    assertEquals(List.of(), lost(wiped));
  }

  /**
   * Writes to all servers, kills some, continues to write if a quorum is left, and restarts them.
   */
  private void killUnderLoad(List<Agent> victims) throws Exception {
    List<Agent> all = servers.all();
    AtomicBoolean over = new AtomicBoolean();
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      Agent at = all.get(i % all.size());
      writers.add(Thread.ofVirtual().start(() -> write(at, over)));
    }
    int begun = acknowledged.size();
    Eventually.awaitTrue("writes are acknowledged", () -> acknowledged.size() >= begun + 60);
    victims.forEach(Agent::kill);
    if (victims.size() < all.size()) {
      int then = acknowledged.size();
      Eventually.awaitTrue(
          "the other servers acknowledge writes", () -> acknowledged.size() >= then + 60);
    }
    over.set(true);
    for (Thread writer : writers) {
      writer.join();
    }
    victims.forEach(victim -> victim.start());
    for (Agent each : all) {
      each.ready();
      assertEquals(List.of(), lost(each), "lost at " + each.definitions());
    }
  }

  private void write(Agent at, AtomicBoolean over) {
    while (!over.get()) {
      int i = next.getAndIncrement();
      try {
        if (at.http().put("/v1/kv/cluster/" + i, "value " + i).status() == 200) {
          acknowledged.add(i);
        }
      } catch (IOException e) {
        // The server was killed; a write without an answer was not acknowledged.
        return;
      }
    }
  }

  private List<Integer> lost(Agent at) throws IOException {
    List<String> there =
        at.http().json("/v1/kv/cluster/?keys").elements().stream().map(Json::text).toList();
    return List.copyOf(acknowledged).stream().filter(i -> !there.contains("cluster/" + i)).toList();
  }

  private static List<String> voters(Agent at) throws IOException {
    return at.http().json("/v1/operator/raft/configuration").get("Servers").elements().stream()
        .filter(server -> Boolean.TRUE.equals(server.get("Voter").value()))
        .map(server -> server.get("ID").text())
        .toList();
  }

  private static String text(Agent at, String path, String... names) throws IOException {
    Json found = at.http().json(path);
    for (String name : names) {
      found = found.get(name);
    }
    return found.text();
  }
}
