package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** What only real agents show of the events: who has acted, and what the log has kept of that. */
class TimelineEventsTest extends Scenario {
  private static final String USER = "local user " + System.getProperty("user.name");

  private Servers servers;
  private Agent server;

  @BeforeAll
  void start() {
    servers =
        closeAtEnd(new Servers("timeline-events", 1, 1, _ -> "\"audit\": {\"enabled\": false}"));
    server = servers.start().ready();
  }

  @Test
  @Order(1)
  @Prerequisite
  void aWriteNamesItsUserAndMachineWithoutAclsOrAuditLog() throws IOException {
    servers.client("web1").ready().http().put("/v1/kv/release", "1").requireSuccess();
    assertEquals(USER + " on web1", events("key=release", 1).get(0).get("By").text());
    assertEquals("server1", events("kind=leader", 1).get(0).get("Node").text());
  }

  @Test
  @Order(2)
  @Prerequisite
  void aRestoreNamesItsOperatorAndWhatItHasChanged() throws IOException {
    String archive = servers.data(0).resolveSibling("saved.snap").toString();
    server.command("snapshot", "save", archive).check();
    server.http().put("/v1/kv/release", "2").requireSuccess();
    server
        .http()
        .put(
            "/v1/catalog/register",
            "{\"Node\": \"db1\", \"Address\": \"127.0.0.1\", \"Service\": {\"Service\": \"db\"}}")
        .requireSuccess();
    server.command("snapshot", "restore", archive).check();
    assertEquals(
        USER + " on server1",
        events("kind=operator", 1).where("Action", "snapshot.restore").get("By").text());
    assertContains(events("key=release", 3).get(0).get("Summary").text(), "from a snapshot");
    assertEquals("restore", events("service=db&kind=instance", 2).get(0).get("Cause").text());
  }

  @Test
  @Order(3)
  void aReplayOfTheLogGivesTheSameTimesAndActors() throws IOException {
    server.http().put("/v1/kv/late", "1").requireSuccess();
    Json before = events("key=late", 1);
    server.kill();
    Path files = servers.data(0).resolve("timeline");
    Files.move(files, servers.data(0).resolveSibling("lost"));
    server.start().ready();
    assertEquals(before, events("key=late", 1));
  }

  private Json events(String selection, int count) {
    return Eventually.await(
        selection,
        () -> server.http().get("/v1/timeline?repeats&" + selection).json().get("Events"),
        found -> found.elements().size() == count);
  }
}
