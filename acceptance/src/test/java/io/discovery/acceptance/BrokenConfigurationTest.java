package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service manager restarts an agent whose configuration has become invalid. */
class BrokenConfigurationTest {
  private static final String KEPT = "last-good-configuration.jsonl";

  private final Path directory = Distribution.directory("broken-configuration");
  private final Path file = directory.resolve("agent.json");
  private final Path state = directory.resolve("state");
  private final Path data = directory.resolve("data");
  private final int http = Ports.free();
  private final int dns = Ports.free();
  private final int server = Ports.free();

  /** Returns the configuration of a server with a service, a watch and these further keys. */
  private String configuration(String more) {
    return """
    {"server": true, "bootstrap_expect": 1, "bind_addr": "127.0.0.1", "data_dir": "%s",
     "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": -1},
     "service": {"name": "web", "port": 80},
     "watches": [{"type": "nodes", "args": ["/bin/true"]}] %s}
    """
        .formatted(data, http, dns, server, more);
  }

  private Agent start() throws IOException {
    Files.createDirectories(state);
    return Agent.ofUnit(directory, state, http, dns, "-config-file=" + file);
  }

  /** Starts the agent and waits until its configuration is stored as the last good one. */
  private Agent startWithGoodConfiguration() throws IOException {
    Agent agent = start().ready();
    Eventually.awaitTrue("the configuration is stored", () -> Files.exists(state.resolve(KEPT)));
    return agent;
  }

  private static void stop(Agent agent) {
    agent.signal("USR1");
    agent.awaitEnd();
  }

  private static String info(Agent agent) {
    return agent.command("info").text();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "misspelt   | , \"datacentre\": \"home\" | datacentre: unknown key; did you mean"
            + " datacenter?",
        "no JSON    | , \"datacenter\"           | check the brackets",
        "no address | , \"client_addr\": \"192.0.2.1\" | The agent cannot start: ",
      })
  void aRestartedAgentUsesTheLastGoodConfigurationAndReportsIt(
      String fault, String keys, String sentence) throws IOException {
    Files.writeString(file, configuration(""));
    try (Agent agent = startWithGoodConfiguration()) {
      assertLacks(info(agent), "refused");
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(KEPT))));
      stop(agent);
      Files.writeString(file, configuration(keys));
      agent.start().ready();
      Eventually.awaitTrue(
          "web is answered", () -> !agent.dig().brief("web.service.discovery", "SRV").isEmpty());
      String info = info(agent);
      assertContains(info, "in_force = last good", "refused = ", sentence);
      assertContains(agent.logged(), "configuration refused, the last good one is in effect: ");
      Eventually.awaitTrue(
          "the watch runs",
          () ->
              agent
                  .http()
                  .get("/v1/agent/metrics?format=prometheus")
                  .body()
                  .contains("discovery_watch_runs_total"));

      stop(agent);
      Files.writeString(file, configuration(", \"datacenter\": \"repaired\""));
      agent.start().ready();
      assertLacks(info(agent), "refused");
      assertContains(agent.http().get("/v1/agent/self").body(), "\"repaired\"");
    }
  }

  @Test
  void theLastGoodConfigurationIsFoundWithoutADataDirectoryInTheFile() throws IOException {
    Files.writeString(file, configuration(""));
    try (Agent agent = startWithGoodConfiguration()) {
      stop(agent);
      Files.writeString(file, "");
      agent.start().ready();
      assertContains(info(agent), "data_dir is not set");
    }
  }

  @Test
  void withoutALastGoodConfigurationTheAgentRefusesToStart() throws IOException {
    Files.writeString(file, configuration(", \"datacentre\": \"home\""));
    try (Agent agent = start()) {
      agent.awaitEnd();
      assertEquals(1, agent.process().exitValue());
      assertContains(agent.logged(), "did you mean datacenter?");
    }
  }

  @Test
  void manualStartValidateAndRestartRefuseAnInvalidConfiguration() throws IOException {
    Files.writeString(file, configuration(""));
    try (Agent agent = startWithGoodConfiguration()) {
      Files.writeString(file, configuration(", \"datacentre\": \"home\""));
      Command.Finished restart = agent.command("restart").run();
      assertNotEquals(0, restart.status());
      assertContains(restart.err(), "did you mean datacenter?");
      assertTrue(agent.process().isAlive(), "the agent still runs unchanged");
      stop(agent);
    }
    for (String[] words :
        new String[][] {{"agent", "-config-file=" + file}, {"validate", file.toString()}}) {
      Command.Finished refused = Distribution.BUILT.command(words).run();
      assertEquals(1, refused.status());
      assertContains(refused.err(), "did you mean datacenter?");
    }
  }

  @Test
  void aSingleServerTakesANewDataDirectoryOnlyWithItsData() throws IOException {
    Path moved = directory.resolve("moved");
    try (Agent agent = stoppedWithNewDataDirectory(moved)) {
      agent.start().ready();
      assertTrue(info(agent).contains("lacks the data of this single server"), agent::logged);
      assertEquals("value", agent.http().get("/v1/kv/key?raw").body());

      stop(agent);
      Files.move(data, moved);
      agent.start().ready();
      assertFalse(info(agent).contains("refused"), agent::logged);
      assertEquals("value", agent.http().get("/v1/kv/key?raw").body());
    }
  }

  @Test
  void aSingleServerBeginsAnewIfItsOldDataDirectoryIsUnusable() throws IOException {
    try (Agent agent = stoppedWithNewDataDirectory(directory.resolve("new"))) {
      Files.writeString(data.resolve("format"), "unknown");
      agent.start().awaitEnd();
      assertEquals(404, agent.start().ready().http().get("/v1/kv/key").status());
    }
  }

  @Test
  void aSingleServerReturnsAfterItWasAClientOfAnotherCluster() throws IOException {
    try (Servers others = new Servers("other-cluster", 1, 1)) {
      String address =
          others
              .start()
              .ready()
              .http()
              .get("/v1/agent/self")
              .json()
              .get("Member")
              .get("Addr")
              .text();
      String common =
          """
          "datacenter": "home", "bind_addr": "127.0.0.9", "data_dir": "%s",
          "ports": {"http": %d, "dns": -1, "server": %d, "serf_lan": %d}}
          """
              .formatted(data, http, others.serverPort(), others.gossipPort());
      String single = "{\"server\": true, \"bootstrap_expect\": 1, " + common;
      Files.writeString(file, single);
      try (Agent agent = startWithGoodConfiguration()) {
        awaitState("LEADER");
        stop(agent);
        Files.writeString(file, "{\"retry_join\": [\"" + address + "\"], " + common);
        agent.start();
        awaitState("confirmed.*SERVERS.*GOSSIP");
        stop(agent);
        Files.writeString(file, single);
        agent.start();
        awaitState("confirmed(?!.*SERVERS)");
        assertEquals(1, agent.http().get("/v1/agent/members").json().elements().size());
      }
    }
  }

  private void awaitState(String pattern) {
    Eventually.await(
        "the state of the configuration has " + pattern,
        () -> Files.readString(state.resolve("configuration-state.json")),
        text -> text.matches("(?s).*" + pattern + ".*"));
  }

  /** Returns a stopped server that has stored a key, and whose file names another directory. */
  private Agent stoppedWithNewDataDirectory(Path other) throws IOException {
    Files.writeString(file, configuration(""));
    try (Agent agent = startWithGoodConfiguration()) {
      agent.http().put("/v1/kv/key", "value").requireSuccess();
      awaitState("LEADER");
      stop(agent);
      Files.writeString(file, configuration("").replace(data.toString(), other.toString()));
      return agent;
    }
  }
}
