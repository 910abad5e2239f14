package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertLacks;

import io.discovery.freeports.Ports;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What {@code why} and {@code info} say about a client agent that is not in the cluster. */
class AbsentAgentTest {
  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();

  /** The agent in the first slot is the server. */
  private Agent agent(String name, int slot, String datacenter) {
    String role =
        slot == 1 ? "\"server\": true, \"bootstrap_expect\": 1" : "\"retry_join\": [\"127.0.0.1\"]";
    String keys =
        "%s, \"bind_addr\": \"127.0.0.%d\", \"node_name\": \"%s\", \"datacenter\": \"%s\""
            .formatted(role, slot, name, datacenter);
    return Agent.withKeys(Distribution.directory("absent-" + name), serverPort, gossipPort, keys);
  }

  private static String awaitOutput(Agent at, String text, String... words) {
    return Eventually.awaitText(
        String.join(" ", words) + " prints " + text, () -> at.command(words).run().out(), text);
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
      assertLacks(why, "which servers are running");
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
      client.command("leave").check();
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
