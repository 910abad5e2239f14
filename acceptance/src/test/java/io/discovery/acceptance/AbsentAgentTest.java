package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What {@code why} and {@code info} say about a client agent that is not in the cluster. */
class AbsentAgentTest {
  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();

  /** The agent in the first slot is the server. */
  private Agent agent(String name, int slot, String datacenter) throws IOException {
    int http = Ports.free();
    int dns = Ports.free();
    Path own = Distribution.directory("absent-" + name);
    Path definitions = Files.createDirectories(own.resolve("conf.d"));
    Path file =
        Files.writeString(
            own.resolve("agent.json"),
            """
            {
              %s, "bind_addr": "127.0.0.%d", "node_name": "%s", "datacenter": "%s", "data_dir": "%s",
              "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d}
            }
            """
                .formatted(
                    slot == 1
                        ? "\"server\": true, \"bootstrap_expect\": 1"
                        : "\"retry_join\": [\"127.0.0.1\"]",
                    slot,
                    name,
                    datacenter,
                    own.resolve("data"),
                    http,
                    dns,
                    serverPort,
                    gossipPort));
    return Agent.of(own, http, dns, "-config-file=" + file, "-config-dir=" + definitions);
  }

  private static String awaitOutput(Agent at, String text, String... words) {
    return Eventually.await(
        String.join(" ", words) + " prints " + text,
        () -> at.command(words).run().out(),
        out -> out.contains(text));
  }

  @Test
  void aRefusalIsNamedAsLongAsTheServerRuns() throws IOException {
    try (Agent server = agent("a", 1, "home");
        Agent client = agent("web1", 2, "work")) {
      client.drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 80}}");
      String cause =
          "refuses this agent: server a is in datacenter \"home\", but client agent web1 is in"
              + " \"work\"";
      String why = awaitOutput(client, "no server accepts this agent", "why", "web");
      assertFalse(why.contains("which servers are running"), why);
      awaitOutput(client, cause + "\n  remedy   set \"datacenter\"", "why", "web");
      awaitOutput(client, cause, "why", "web.query.consul");
      awaitOutput(client, cause, "info");
      server.kill();
      awaitOutput(client, "which servers are running", "why", "web");
      awaitOutput(client, "Check which servers run: discovery members", "status", "-timeout=50s");
    }
  }

  @Test
  void aNodeThatHasLeftIsNotTakenForAWrongName() throws IOException {
    try (Agent server = agent("b", 1, "home");
        Agent client = agent("web2", 2, "home")) {
      awaitOutput(server, "web2", "members");
      client.command("leave").run().requireSuccess();
      awaitOutput(
          server,
          "web2 is down: its agent has left the cluster\n"
              + "  remedy   run this on that node: discovery doctor",
          "why",
          "web",
          "-node=web2");
      awaitOutput(server, "there is no node", "why", "web", "-node=web3");
    }
  }
}
