package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers as separate processes, killed under load, one after the other and all at once. */
@Tag("main-job")
class ClusterTest extends Scenario {
  private static final int SERVERS = 3;

  private final Servers servers = closeAtEnd(new Servers("cluster", SERVERS + 1, SERVERS));

  private Load load;

  @BeforeAll
  void start() {
    servers.formCluster(SERVERS);
    load = closeAtEnd(new Load(servers.all()));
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
    Eventually.awaitTrue("the new server is a voter", () -> fourth.voters().size() == SERVERS + 1);
    assertEquals(List.of(), load.lost(fourth.http()));
    String id = fourth.id();
    fourth.kill();
    String removed =
        servers.all().getFirst().command("operator", "raft", "remove-peer", "-id=" + id).text();
    assertEquals("Removed peer with id \"" + id + "\"", removed.strip());
    assertEquals(SERVERS, servers.all().getFirst().voters().size());
    String listed = servers.all().getFirst().command("operator", "raft", "list-peers").text();
    assertLacks(listed, id);
  }

  @Test
  @Order(5)
  void aWipedServerJoinsAsANewOne() throws Exception {
    Agent wiped = servers.all().getFirst();
    String before = wiped.id();
    wiped.kill();
    servers.wipe(0);
    wiped.start().ready();
    String after = wiped.id();
    assertNotEquals(before, after);
    Eventually.awaitTrue(
        "the new server is a voter", () -> servers.leader().voters().contains(after));
    Eventually.awaitTrue(
        "the former server is removed", () -> !servers.leader().voters().contains(before));
    assertEquals(List.of(), load.lost(wiped.http()));
  }

  /**
   * Writes to all servers, kills some, continues to write if a quorum is left, and restarts them.
   */
  private void killUnderLoad(List<Agent> victims) throws Exception {
    awaitWrites();
    victims.forEach(Agent::kill);
    if (victims.size() < SERVERS) {
      awaitWrites();
    }
    victims.forEach(victim -> victim.start());
    for (Agent each : servers.all()) {
      assertEquals(List.of(), load.lost(each.ready().http()), "lost at " + each.definitions());
    }
  }

  private void awaitWrites() {
    int before = load.acknowledged().size();
    Eventually.awaitTrue("writes succeed", () -> load.acknowledged().size() >= before + 60);
  }
}
