package io.discovery.agent.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.parts.ServerView;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.leader.HealthTrust;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.fixtures.Await;
import io.discovery.raft.log.DataDirectory;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.serf.Pool;
import io.discovery.serf.Tags;
import io.discovery.server.ClusterSettings;
import io.discovery.server.ConfirmedLeadership;
import io.discovery.server.ServerCluster;
import io.discovery.server.replica.ReplicatedCatalog;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real gossip members, a leader with its log, and the nodes in its catalog. */
class ReconcilerTest {
  private static final long MILLI = 1_000_000;

  private static final String SELF = "127.0.0.1:1";

  /** Offset of the reconciler's clock from that of the host, ns. */
  private final AtomicLong ahead = new AtomicLong();

  @TempDir Path directory;
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private Pool members;
  private ServerCluster cluster;
  private ReplicatedCatalog catalog;
  private Reconciler reconciler;

  @BeforeEach
  void startLeader() throws IOException {
    members = new Pool(directory);
    ClusterSettings alone =
        new ClusterSettings(
            SELF,
            "127.0.0.1",
            "m1",
            "home",
            1,
            List.of(),
            new io.discovery.raft.Timing(400 * MILLI, 50 * MILLI),
            AutopilotSettings.DEFAULT,
            null,
            100,
            Duration.ofSeconds(10));
    cluster =
        new ServerCluster(
            DataDirectory.take(directory.resolve("log")),
            alone,
            Parts.NONE,
            StateSizeLimit.NONE,
            () -> vertx,
            () -> vertx,
            why -> {
              throw new AssertionError(why);
            });
    catalog = cluster.catalog();
    cluster.start();
    reconciler =
        new Reconciler(
            new Ahead(),
            catalog,
            new ConfirmedLeadership(catalog, SELF),
            Node.ofAgent("m1", "id1", "127.0.0.1"),
            "home",
            new HealthTrust(Duration.ofDays(3), "consul"),
            cluster.contacts()::everywhere,
            () -> CompletableFuture.completedFuture(false));
  }

  private final class Ahead implements Scheduler {
    @Override
    public long nanos() {
      return SYSTEM.nanos() + ahead.get();
    }

    @Override
    public long millis() {
      return SYSTEM.millis();
    }

    @Override
    public RandomGenerator random() {
      return SYSTEM.random();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return SYSTEM.after(delay, task);
    }

    @Override
    public Loop loop(String name, Loop.Step step) {
      return SYSTEM.loop(name, step);
    }
  }

  @AfterEach
  void stop() throws Exception {
    members.close();
    reconciler.close();
    catalog.close();
    cluster.close();
    vertx.close().await(30, TimeUnit.SECONDS);
  }

  private Gossip member(int number, Map<String, String> tags) throws IOException {
    return members.start(
        number,
        new Pool.Options()
            .tags(tags)
            .listener(number == 1 ? reconciler::found : _ -> {})
            .retryJoin(members.address(1))
            .rejoins());
  }

  private Gossip agent(int number) throws IOException {
    return member(number, Tags.client("home", "id" + number, "1"));
  }

  private String health(String node) {
    return catalog
        .published()
        .snapshot()
        .registry()
        .node(node)
        .map(each -> each.checks().get(Check.SERF_HEALTH))
        .map(check -> check.value().status().toString())
        .orElse("no node");
  }

  private void await(String node, String health) {
    Await.equal(health, () -> health(node));
  }

  /** Returns no servers: an agent with gossip does not need them. */
  private static ServerView noServers() {
    return (ServerView)
        Proxy.newProxyInstance(
            ServerView.class.getClassLoader(),
            new Class<?>[] {ServerView.class},
            (_, _, _) -> List.of());
  }

  @Test
  void theCatalogFollowsTheStatusOfAgentsAndIgnoresOtherMembers() throws Exception {
    reconciler.start(noServers());
    await("m1", "PASSING");
    Gossip first = agent(1);
    Gossip killed = agent(2);
    Gossip leaving = agent(3);
    member(4, Map.of());
    for (String each : List.of("m2", "m3")) {
      await(each, "PASSING");
    }
    killed.close();
    await("m2", "CRITICAL");
    agent(2);
    await("m2", "PASSING");
    Object _ = leaving.leave(true).toCompletableFuture().get(30, TimeUnit.SECONDS);
    await("m3", "no node");
    assertEquals("no node", health("m4"), "a plain member of the pool runs no agent");
    assertEquals(4, first.members().size());
  }

  @Test
  void aRemovedNodeOfARunningAgentIsRegisteredAgain() throws Exception {
    reconciler.start(noServers());
    agent(1);
    agent(2);
    await("m2", "PASSING");
    Object _ =
        catalog
            .submit(new Command.DeregisterNode("m2"))
            .toCompletableFuture()
            .get(30, TimeUnit.SECONDS);
    await("m2", "PASSING");
  }

  @Test
  void anInterruptedRestoreIsAborted() throws Exception {
    reconciler.start(noServers());
    await("m1", "PASSING");
    Object _ =
        catalog
            .submit(new Command.RestoreBegin("r"))
            .toCompletableFuture()
            .get(30, TimeUnit.SECONDS);
    long stop = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (catalog.published().snapshot().restoring() != null) {
      assertTrue(System.nanoTime() < stop, "the restore is never aborted");
      ahead.addAndGet(TimeUnit.MINUTES.toNanos(1));
      reconciler.found(List.of());
      LockSupport.parkNanos(5 * MILLI);
    }
  }
}
