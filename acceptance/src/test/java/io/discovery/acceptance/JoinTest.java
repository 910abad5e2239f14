package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Three servers without any addresses of others, joined by one command. */
class JoinTest {
  private static final int SERVERS = 3;

  @Test
  void oneCommandJoinsThreeServersToACluster() throws Exception {
    try (Servers servers = new Servers("join", SERVERS, SERVERS).withoutJoin()) {
      for (int i = 0; i < SERVERS; i++) {
        servers.start();
      }
      Agent first = servers.all().getFirst();
      String port = ":" + servers.gossipPort();
      Command.Finished joined =
          Eventually.await(
              "all can be joined",
              () ->
                  first
                      .command("join", "127.0.0.1" + port, "127.0.0.2" + port, "127.0.0.3" + port)
                      .run(),
              output -> output.out().contains("contacting 3 nodes"));
      assertEquals(
          "Successfully joined cluster by contacting 3 nodes.\n", joined.requireSuccess().out());
      servers.all().forEach(Agent::ready);
      for (Agent each : servers.all()) {
        assertMembersAndDns(each, servers);
      }
      Agent last = servers.all().getLast();
      last.kill();
      last.start();
      Eventually.await(
          "a restarted server finds the others without a configured address",
          () -> last.command("members", "-status=alive").run().out().lines().count(),
          lines -> lines == SERVERS + 1);
    }
  }

  private static void assertMembersAndDns(Agent agent, Servers servers) throws Exception {
    List<String> lines =
        Eventually.await(
            "the agent lists all members",
            () -> agent.command("members").text().lines().toList(),
            all -> all.stream().filter(line -> line.contains(" alive ")).count() == SERVERS);
    assertTrue(
        Pattern.matches("Node +Address +Status +Type +Build +Protocol +DC", lines.getFirst()),
        lines.toString());
    for (int slot = 1; slot <= SERVERS; slot++) {
      String address = "127\\.0\\.0\\." + slot + ":" + servers.gossipPort();
      String line = "server" + slot + " +" + address + " +alive +server +\\S+ +2 +home";
      assertTrue(Pattern.matches(line, lines.get(slot)), lines.toString());
    }
    Eventually.await(
        "all servers in DNS",
        () -> agent.dig().brief("consul.service.home.consul.", "ANY"),
        answers -> answers.size() == SERVERS);
    for (String answer : agent.dig().brief("consul.service.home.consul.", "SRV")) {
      String name = "1 1 " + servers.serverPort() + " server[123]\\.node\\.home\\.consul\\.";
      assertTrue(Pattern.matches(name, answer), answer);
    }
  }

  @Test
  void aServerWithoutBootstrapExpectWaitsUntilItIsJoinedToACluster() throws Exception {
    int gossip = Ports.free();
    Path home = Distribution.directory("join-only");
    String[] options = {
      "-server", "-node=second", "-datacenter=home", "-bind=127.0.0.1", "-data-dir=data"
    };
    try (Agent first = Agent.server("join-first");
        Agent second = Agent.withOptions(home, Ports.free(), gossip, options)) {
      Eventually.awaitEqual("\"\"", () -> second.http().get("/v1/status/leader").body().strip());
      Eventually.awaitTrue(
          "it is joined", () -> first.command("join", "127.0.0.1:" + gossip).run().status() == 0);
      Eventually.awaitText(
          "it has the cluster's catalog",
          () -> second.http().get("/v1/catalog/nodes?stale").body(),
          "nodea",
          "second");
    }
  }
}
