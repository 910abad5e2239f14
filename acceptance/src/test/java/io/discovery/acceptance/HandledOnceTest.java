package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No planned operation makes a watch of either scope handle an event again. */
@Tag("release")
class HandledOnceTest {
  private static final List<String> SCOPES = List.of("agent", "cluster");

  private final Path home = Distribution.directory("handled-once");
  private final Agent agent = Agent.server("handled-once").ready();
  private final List<String> fired = new ArrayList<>();

  /** Fires an event once the watches run, and requires that each has handled all events once. */
  private void fire() throws IOException {
    Eventually.awaitTrue(
        "the lock is held and has its record",
        () ->
            agent
                .http()
                .get("/v1/kv/discovery/watches/?recurse")
                .body()
                .matches("(?s).*Session.*/handled.*"));
    fired.add(
        agent.http().put("/v1/event/fire/deploy", "").requireSuccess().json().get("ID").text());
    for (String scope : SCOPES) {
      List<String> handled =
          Eventually.await(
              scope,
              () -> Files.readAllLines(home.resolve(scope)),
              ids -> ids.contains(fired.getLast()));
      assertEquals(fired, handled, scope);
    }
  }

  @Test
  void aRestoreAndARestartRepeatNothing() throws Exception {
    try (agent) {
      for (String scope : SCOPES) {
        Path ids = Files.createFile(home.resolve(scope));
        agent.drop(
            scope + ".yaml",
            "watches: [{type: event, scope: %s, args: [/bin/sh, -c, 'grep -oE \"[0-9a-f-]{36}\" >>%s']}]"
                .formatted(scope, ids));
      }
      fire();
      String backup = home.resolve("backup").toString();
      agent.command("snapshot", "save", backup).check();
      fire();
      String session = agent.http().get("/v1/session/list").json().get(0).get("ID").text();
      agent.command("snapshot", "restore", backup).check();
      agent.http().put("/v1/session/destroy/" + session, "").requireSuccess();
      fire();
      agent.signal("TERM");
      agent.awaitEnd();
      agent.start().ready();
      fire();
    }
  }
}
