package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A running cluster of an older version is upgraded one agent at a time. {@code -Dupgrade.from}
 * names the directory of that version's distribution.
 */
@Tag("system")
@EnabledIfSystemProperty(named = "upgrade.from", matches = ".+")
class RollingUpgradeTest {
  private static final int SERVERS = 3;

  /** Longer timeouts avoid elections on a busy machine; this test is not about elections. */
  private static final int RAFT_MULTIPLIER = 3;

  private final Distribution older = new Distribution(Path.of(System.getProperty("upgrade.from")));
  private final Distribution installed = new Distribution(Distribution.directory("upgrade"));

  @Test
  void noWriteIsLostAndOlderClientsKeepWorking() throws IOException {
    install(older);
    try (Servers servers =
        new Servers("upgrade", SERVERS, SERVERS)
            .on(HostNetwork.loopback(installed))
            .withRaftMultiplier(RAFT_MULTIPLIER)) {
      for (int i = 0; i < SERVERS; i++) {
        servers.start();
      }
      servers.all().forEach(Agent::ready);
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
      olderCommandWritesAndReads(servers.leader());
      olderCommandWritesAndReads(client);
      restart(client);
      registers(client, "upgraded", servers.leader());
      olderCommandWritesAndReads(client);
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
    Eventually.awaitTrue("writes go on", () -> load.acknowledged().size() > before + 100);
  }

  private static void registers(Agent client, String service, Agent server) {
    client.drop(service + ".json", "{\"service\": {\"name\": \"" + service + "\", \"port\": 80}}");
    for (Agent each : List.of(client, server)) {
      Eventually.awaitTrue(
          service + " is in DNS",
          () -> each.dig().brief(service + ".service.consul", "SRV").size() == 1);
    }
  }

  private void olderCommandWritesAndReads(Agent agent) {
    String address = "-http-addr=127.0.0.1:" + agent.httpPort();
    String value = "process " + agent.process().pid();
    older.command("kv", "put", address, "upgrade", value).run().requireSuccess();
    assertEquals(
        value, older.command("kv", "get", address, "upgrade").run().requireSuccess().out().strip());
  }
}
