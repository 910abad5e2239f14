package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Mutual exclusion with sessions and locks, as clients of Consul use them. */
class LocksTest {
  private static final String KEY = "/v1/kv/service/db/leader";
  private static final int CLIENTS = 4;
  private static final int TURNS = 10;

  private final Agent agent = agent();

  /** Starts an agent that permits short sessions, so that a test can wait for their end. */
  private static Agent agent() {
    Path directory = Distribution.directory("locks");
    Path config =
        TextFiles.write(directory.resolve("agent.json"), "{\"session_ttl_min\": \"500ms\"}");
    Agent agent = Agent.server(directory, "-config-file=" + config).ready();
    Eventually.awaitText(
        "a session needs its node", () -> agent.http().text("/v1/health/node/nodea"), "serfHealth");
    return agent;
  }

  private String session(String body) throws IOException {
    return agent.http().put("/v1/session/create", body).requireSuccess().json().get("ID").text();
  }

  private boolean ask(String query, String value) throws IOException {
    return agent.http().put(KEY + query, value).requireSuccess().body().strip().equals("true");
  }

  private Json entry() throws IOException {
    return agent.http().json(KEY).get(0);
  }

  @Test
  void aSecondClientAcquiresTheLockAfterTheFirstOneReleasesItOrFails() throws Exception {
    try (agent) {
      String first = session("{\"LockDelay\": \"5s\", \"TTL\": \"1h\"}");
      String second = session("{\"Name\": \"second\"}");
      assertTrue(ask("?acquire=" + first, "first"));
      assertFalse(ask("?acquire=" + second, "second"));
      assertEquals(first, entry().get("Session").text());
      assertEquals(1, entry().get("LockIndex").number());

      // After a release the lock is free at once.
      assertTrue(ask("?release=" + first, ""));
      assertTrue(ask("?acquire=" + second, "second"));
      assertEquals(2, entry().get("LockIndex").number());
      assertTrue(ask("?release=" + second, ""));

      // After the end of a session the lock is free after the delay, which a crash of the server
      // does not shorten.
      assertTrue(ask("?acquire=" + first, "first"));
      agent.http().put("/v1/session/destroy/" + first, "").requireSuccess();
      long ended = System.nanoTime();
      assertEquals("null", entry().get("Session").text());
      assertFalse(ask("?acquire=" + second, "second"));
      agent.kill();
      agent.start().ready();
      assertEquals("second", agent.http().get("/v1/session/list").json().get(0).get("Name").text());
      Eventually.awaitTrue("the delay is over", () -> ask("?acquire=" + second, "second"));
      assertTrue(System.nanoTime() - ended >= 5_000_000_000L, "not before");
      assertEquals(4, entry().get("LockIndex").number());
      assertEquals(second, entry().get("Session").text());
    }
  }

  @Test
  void theLockHasOneHolderAtATimeAndItsIndexIncreases() throws Exception {
    try (agent) {
      AtomicLong inside = new AtomicLong();
      AtomicLong highest = new AtomicLong();
      List<Throwable> wrong = Collections.synchronizedList(new ArrayList<>());
      List<Thread> clients = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        clients.add(
            Thread.ofVirtual()
                .start(() -> {
                  try {
                    takeTurns(inside, highest);
                  } catch (Throwable e) {
                    wrong.add(e);
                  }
                }));
      }
      for (Thread client : clients) {
        client.join();
      }
      assertEquals(List.of(), wrong);
      assertEquals(CLIENTS * TURNS, highest.get());
    }
  }

  private void takeTurns(AtomicLong inside, AtomicLong highest) throws IOException {
    String session = session("{\"LockDelay\": \"0s\", \"TTL\": \"1h\"}");
    for (int turn = 0; turn < TURNS; turn++) {
      Eventually.awaitTrue("the lock is free", () -> ask("?acquire=" + session, session));
      assertEquals(1, inside.incrementAndGet(), "one at a time");
      long number = entry().get("LockIndex").number();
      assertTrue(number > highest.getAndSet(number), "fencing");
      agent.http().put("/v1/session/renew/" + session, "").requireSuccess();
      inside.decrementAndGet();
      assertTrue(ask("?release=" + session, ""));
    }
  }

  @Test
  void aSessionThatIsNotRenewedLosesTheLock() throws Exception {
    try (agent) {
      String id =
          Eventually.await(
              "a session that takes the lock before it ends",
              () -> {
                String brief = session("{\"LockDelay\": \"0s\", \"TTL\": \"500ms\"}");
                return ask("?acquire=" + brief, "") ? brief : "";
              },
              taken -> !taken.isEmpty());
      Eventually.awaitEqual(
          List.of(), () -> agent.http().get("/v1/session/info/" + id).json().elements());
      assertEquals("null", entry().get("Session").text());
      assertEquals(404, agent.http().put("/v1/session/renew/" + id, "").status());
    }
  }

  @Test
  void theLockCommandRunsOneProcessAtATimeAndStopsItWhenTheLockIsLost() throws Exception {
    try (agent) {
      Path seen = Distribution.directory("locked").resolve("seen");
      String work = "echo in >> %1$s; sleep 0.2; echo out >> %1$s".formatted(seen);
      List<CompletableFuture<Command.Finished>> runs = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        runs.add(run("lock", "jobs", work));
      }
      for (CompletableFuture<Command.Finished> run : runs) {
        run.join().requireSuccess();
      }
      assertEquals("in\nout\n".repeat(CLIENTS), Files.readString(seen));

      CompletableFuture<Command.Finished> lost = run("lock", "-n=2", "jobs", "sleep 600");
      Eventually.awaitTrue(
          "the command holds the lock",
          () -> agent.http().get("/v1/kv/jobs/.lock?raw").body().contains("true"));
      String id = agent.http().get("/v1/session/list").json().get(0).get("ID").text();
      agent.http().put("/v1/session/destroy/" + id, "").requireSuccess();
      assertEquals(1, lost.join().status());
      assertContains(lost.join().err(), "The lock is lost");
    }
  }

  private CompletableFuture<Command.Finished> run(String... words) {
    return CompletableFuture.supplyAsync(
        () -> agent.command(words).run(), task -> Thread.ofVirtual().start(task));
  }
}
