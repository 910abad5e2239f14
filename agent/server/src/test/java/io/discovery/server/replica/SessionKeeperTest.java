package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.sessions.SessionKeeper;
import io.discovery.catalog.Command;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import io.discovery.fixtures.Await;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.SoleServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the timers with the log of a sole voter. */
@Timeout(120)
class SessionKeeperTest {
  private static final String LEADER = "127.0.0.1:8300";
  private static final ServerIdentity IDENTITY =
      new ServerIdentity(UUID.randomUUID(), UUID.randomUUID());

  @TempDir Path directory;

  private ReplicatedCatalog catalog = open();
  private volatile String self = LEADER;
  private SessionKeeper keeper = keeper();

  private static ReplicatedCatalog open() {
    return TestCatalogs.alone(status -> status.leads() ? LEADER : "", Applier.STANDARD);
  }

  private SessionKeeper keeper() {
    return new SessionKeeper(Scheduler.SYSTEM, catalog, now -> now.leader().equals(self));
  }

  @BeforeEach
  void start() throws IOException {
    var _ =
        catalog.start(machine ->
            SoleServer.open(directory, IDENTITY, machine, why -> fail("stopped: " + why)));
    keeper.start();
    submit(
        new Command.Register(
            new Node("n1", "", "127.0.0.1", new TreeMap<>(), new TreeMap<>()),
            true,
            List.of(),
            List.of()));
  }

  @AfterEach
  void stop() {
    Await.result(keeper.stop());
    catalog.close();
  }

  private void submit(Command command) {
    assertInstanceOf(Command.Result.Done.class, Await.result(catalog.submit(command)).result());
  }

  private void create(String id, Duration ttl) {
    submit(
        new Command.SessionCreate(
            new Session(
                id,
                "",
                "n1",
                List.of(),
                List.of(),
                List.of(),
                Duration.ZERO,
                Session.Behavior.RELEASE,
                "test",
                ttl)));
  }

  private void awaitEnd(String id) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    long created = catalog.published().snapshot().sessions().get(id).orElseThrow().modifyIndex();
    var _ = catalog.watch(new Topic.OfSession(id), created, () -> ended.complete(true));
    assertTrue(Await.result(ended));
    assertTrue(catalog.published().snapshot().sessions().get(id).isEmpty());
  }

  @Test
  void aSessionThatIsNotRenewedEnds() {
    create("s", Duration.ofMillis(500));
    awaitEnd("s");
  }

  @Test
  void aRenewalIsAnsweredWithTheSession() {
    create("s", Duration.ofHours(1));
    Versioned<Session> renewed = Await.result(keeper.renew("s")).orElseThrow();
    assertEquals("s", renewed.value().id());
    assertEquals(Optional.empty(), Await.result(keeper.renew("none")));
  }

  @Test
  void sessionsExpireAfterARestart() throws IOException {
    create("s", Duration.ofSeconds(1));
    Await.result(keeper.stop());
    catalog.close();
    catalog = open();
    keeper = keeper();
    var _ =
        catalog.start(machine ->
            SoleServer.open(directory, IDENTITY, machine, why -> fail("stopped: " + why)));
    assertTrue(catalog.published().snapshot().sessions().get("s").isPresent());
    keeper.start();
    awaitEnd("s");
  }

  @Test
  void onlyTheLeaderRenewsSessions() {
    create("s", Duration.ofHours(1));
    self = "127.0.0.9:8300";
    assertEquals(CommandFailure.Kind.NO_LEADER, failure(keeper.renew("s")));
  }

  @Test
  void renewalsAfterTheStopFailAtOnce() {
    create("s", Duration.ofHours(1));
    Await.result(keeper.stop());
    assertEquals(CommandFailure.Kind.NO_LEADER, failure(keeper.renew("s")));
  }

  private static CommandFailure.Kind failure(CompletionStage<?> stage) {
    return Await.failure(CommandFailure.class, stage).kind();
  }
}
