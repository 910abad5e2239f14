package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.values.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Puppet changes the configuration or the version of all servers at about the same time: all
 * receive a restart request at once, and no client request fails.
 */
@Tag("release")
class RollingRestartTest extends Scenario {
  private static final int SERVERS = 3;

  /** Longer timeouts avoid elections on a busy machine; this test is not about elections. */
  private static final int RAFT_MULTIPLIER = 3;

  /** Prepared queries stand for a command that the old version lacks. */
  private static final int OLD_LEVEL = FeatureLevel.QUERIES - 1;

  private final Path home = Distribution.directory("older");
  private Servers servers;
  private Agent any;

  @BeforeAll
  void start() throws IOException {
    Files.createDirectories(home.resolve("bin"));
    for (String each : List.of("lib", "runtime")) {
      Files.createSymbolicLink(home.resolve(each), Distribution.BUILT.home().resolve(each));
    }
    install(home, "-Ddiscovery.test.feature-level=" + OLD_LEVEL + " ");
    servers =
        closeAtEnd(
            new Servers("restart", SERVERS, SERVERS)
                .on(HostNetwork.loopback(new Distribution(home)))
                .withRaftMultiplier(RAFT_MULTIPLIER));
    servers.formCluster(SERVERS);
    any = servers.all().getFirst();
  }

  @Test
  @Order(1)
  void aCommandOfAHigherFeatureLevelIsRefused() throws IOException {
    Http.Reply early = createQuery();
    assertEquals(503, early.status(), early.body());
  }

  @Test
  @Order(2)
  @Prerequisite
  void simultaneousRequestsRestartServersOneByOne() throws Exception {
    restartAllAtOnce(servers.all());
    assertEquals(503, createQuery().status(), "the older version still runs");
  }

  @Test
  @Order(3)
  void aRestartToANewerVersionRaisesTheFeatureLevel() throws Exception {
    install(home, "");
    restartAllAtOnce(servers.all());
    Eventually.awaitTrue(
        "the cluster has agreed on the higher level", () -> createQuery().status() == 200);
  }

  private Http.Reply createQuery() throws IOException {
    return any.http().send("POST", "/v1/query", "{\"Service\": {\"Service\": \"web\"}}");
  }

  /** Installs a launcher, as a package does, that passes this option to the runtime. */
  private static void install(Path home, String option) throws IOException {
    String launcher = Files.readString(Distribution.BUILT.launcher());
    int main = launcher.lastIndexOf("-m discovery/");
    Path made = home.resolve("bin").resolve("discovery.new");
    Files.writeString(made, launcher.substring(0, main) + option + launcher.substring(main));
    assertTrue(made.toFile().setExecutable(true));
    Files.move(made, home.resolve("bin").resolve("discovery"), StandardCopyOption.REPLACE_EXISTING);
  }

  private static void restartAllAtOnce(List<Agent> servers) throws Exception {
    List<Command.Finished> done = new ArrayList<>();
    try (Load load = new Load(servers)) {
      Eventually.awaitTrue("writes are acknowledged", () -> load.acknowledged().size() > 50);
      List<CompletableFuture<Command.Finished>> restarts = new ArrayList<>();
      long begun = System.nanoTime();
      for (Agent each : servers) {
        restarts.add(
            CompletableFuture.supplyAsync(
                () ->
                    each.command("restart", "-safe", "-wait=4m")
                        .within(Duration.ofMinutes(5))
                        .run(),
                task -> Thread.ofVirtual().start(task)));
      }
      for (CompletableFuture<Command.Finished> each : restarts) {
        done.add(each.get().requireSuccess());
      }
      int then = load.acknowledged().size();
      Eventually.awaitTrue("writes go on", () -> load.acknowledged().size() > then + 50);
      load.end();
      assertEquals(List.of(), load.unanswered());
      System.out.printf(
          "restarted %d servers in %d s: %d writes acknowledged, %d reads, the longest %d ms%n",
          servers.size(),
          Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
          load.acknowledged().size(),
          load.reads(),
          load.longestRead().toMillis());
      for (Agent each : servers) {
        assertEquals(List.of(), load.lost(each.http()));
      }
    }
    done.forEach(each -> assertTrue(each.out().contains("Restarted."), each::output));
  }
}
