package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A running cluster of each release since 0.6.0 is upgraded one agent at a time. */
@Tag("released-builds")
class RollingUpgradeTest {
  private static final int SERVERS = 3;

  /** Longer timeouts avoid elections on a busy machine; this test is not about elections. */
  private static final int RAFT_MULTIPLIER = 3;

  private final Distribution installed = new Distribution(Distribution.directory("upgrade"));

  @ParameterizedTest
  @MethodSource("io.discovery.acceptance.Release#toUpgrade")
  void noWriteIsLostAndOlderClientsKeepWorking(Release release) throws IOException {
    Distribution older = Distribution.released(release.version());
    install(older);
    try (Servers servers =
        new Servers("upgrade", SERVERS, SERVERS)
            .on(HostNetwork.loopback(installed))
            .withRaftMultiplier(RAFT_MULTIPLIER)) {
      servers.formCluster(SERVERS);
      Agent client = servers.client("client").ready();
      install(Distribution.BUILT);
      try (Load load = new Load(servers.all())) {
        for (Agent each : servers.all()) {
          awaitMoreWrites(load);
          restart(each);
          Eventually.awaitTrue("all servers are healthy", () -> isHealthy(each));
          registers(client, "after-" + each.httpPort(), each);
        }
        awaitMoreWrites(load);
        load.end();
        for (Agent each : servers.all()) {
          assertEquals(List.of(), load.lost(each.http()));
        }
      }
      commandWritesAndReads(older, servers.leader());
      commandWritesAndReads(older, client);
      restart(client);
      registers(client, "upgraded", servers.leader());
      commandWritesAndReads(older, client);
    }
  }

  /** Agents that start from now on run this distribution. */
  private void install(Distribution version) throws IOException {
    Files.createDirectories(installed.launcher().getParent());
    Files.deleteIfExists(installed.launcher());
    Files.createSymbolicLink(installed.launcher(), version.launcher().toAbsolutePath());
  }

  private static void restart(Agent agent) throws IOException {
    agent.kill();
    agent.start().ready();
    Path runtime = Path.of(agent.process().info().command().orElseThrow());
    assertTrue(runtime.startsWith(Distribution.BUILT.home().toRealPath()), runtime::toString);
  }

  private static boolean isHealthy(Agent server) throws IOException {
    return server.http().get("/v1/operator/autopilot/health").status() == 200;
  }

  private static void awaitMoreWrites(Load load) {
    int before = load.acknowledged().size();
    Eventually.awaitTrue("writes go on", () -> load.acknowledged().size() > before + 50);
  }

  private static void registers(Agent client, String service, Agent server) {
    client.drop(service + ".json", "{\"service\": {\"name\": \"" + service + "\", \"port\": 80}}");
    for (Agent each : List.of(client, server)) {
      Eventually.awaitTrue(
          service + " is in DNS",
          () -> each.dig().brief(service + ".service.consul", "SRV").size() == 1);
    }
  }

  private static void commandWritesAndReads(Distribution older, Agent agent) {
    String address = "-http-addr=127.0.0.1:" + agent.httpPort();
    String value = "process " + agent.process().pid();
    older.command("kv", "put", address, "upgrade", value).check();
    assertEquals(value, older.command("kv", "get", address, "upgrade").text().strip());
  }
}
