package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Failed, restarted and removed agents change the health of their nodes in the catalog and in DNS.
 */
class MembersTest extends Scenario {
  private static final int SERVERS = 3;
  private static final String NAME = "web.service.home.consul";

  /** The numbers of the member status in Consul's API. */
  private static final long ALIVE = 1;

  private static final long FAILED = 4;

  /** On a busy machine, an agent that has just started may stall for the default of 4 seconds. */
  private static final String SUSPICION = "\"gossip_lan\": {\"suspicion_mult\": 8}";

  private final Servers servers =
      closeAtEnd(new Servers("members", SERVERS, SERVERS, _ -> SUSPICION));
  private Agent web;
  private Agent other;

  @BeforeAll
  void start() {
    servers.formCluster(SERVERS);
    web = servers.client("web1", SUSPICION).ready();
    other = servers.client("other", SUSPICION).ready();
    web.drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 80}}");
    answered(other, List.of("1 1 80 web1.node.home.consul."));
    healthy(other, "web1", "passing");
  }

  @Test
  @Order(1)
  void membersListsServersAndClientAgents() {
    assertEquals(List.of("server", "client"), types(other));
  }

  /**
   * An announced restart keeps the services in DNS even if it takes longer than the failure
   * timeout.
   */
  @Test
  @Order(2)
  @Prerequisite
  void aRestartingAgentStaysInDns() throws Exception {
    try (DnsAndHttpLoad queries = new DnsAndHttpLoad(other, NAME)) {
      web.signal("USR1");
      web.awaitEnd();
      assertEquals(0, web.process().exitValue());
      member(other, "web1", FAILED);
      web.start().ready();
      member(other, "web1", ALIVE);
      web.command("restart").check();
      queries.end();
      assertEquals(Set.of("1 answers"), Set.copyOf(queries.results()));
    }
    assertEquals(List.of("1 1 80 web1.node.home.consul."), other.dig().brief(NAME, "SRV"));
    healthy(other, "web1", "passing");
  }

  @Test
  @Order(3)
  @Prerequisite
  void aKilledAgentLeavesDnsAndReturnsWithItsStart() {
    web.kill();
    answered(other, List.of());
    healthy(other, "web1", "critical");
    web.start();
    answered(other, List.of("1 1 80 web1.node.home.consul."));
  }

  @Test
  @Order(4)
  void agentsThatLeaveOrAreForcedToLeaveAreRemoved() throws IOException {
    web.kill();
    answered(other, List.of());
    // Sent at once: this agent may not have received the failure yet.
    other.http().put("/v1/agent/force-leave/web1?prune", "").requireSuccess();
    assertFalse(nodes(other).contains("web1"));
    other.command("leave").check();
    other.awaitEnd();
    assertEquals(0, other.process().exitValue());
    Agent first = servers.all().getFirst();
    Eventually.awaitEqual(List.of("server1", "server2", "server3"), () -> nodes(first));
  }

  @Test
  @Order(5)
  void aRemovedServerIsNoVoter() {
    Agent last = servers.all().getLast();
    last.kill();
    Agent first = servers.all().getFirst();
    Eventually.awaitTrue(
        "the server has failed",
        () -> first.command("members", "-status=failed").run().out().contains("server" + SERVERS));
    first.command("force-leave", "server" + SERVERS).check();
    Eventually.awaitTrue(
        "the server is removed from the voters",
        () -> {
          String peers = first.command("operator", "raft", "list-peers").text();
          assertContains(peers, "server1");
          return !peers.contains("server" + SERVERS);
        });
  }

  /**
   * Uses HTTP because the command is slow, and a restarting agent is expected back within half a
   * minute.
   */
  private static void member(Agent at, String node, long status) {
    Eventually.await(
        node + " is " + status,
        () -> at.http().json("/v1/agent/members"),
        members -> members.where("Name", node).get("Status").text().equals("" + status));
  }

  private static void answered(Agent at, List<String> records) {
    Eventually.await("in DNS: " + records, () -> at.dig().brief(NAME, "SRV"), records::equals);
  }

  private static void healthy(Agent at, String node, String status) {
    Eventually.await(
        node + " is " + status,
        () -> at.http().json("/v1/health/node/" + node),
        checks -> checks.where("CheckID", "serfHealth").get("Status").text().equals(status));
  }

  /** Returns the distinct types of the members. */
  private static List<String> types(Agent at) {
    return at.command("members")
        .text()
        .lines()
        .skip(1)
        .map(line -> line.split(" +", -1)[3])
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private static List<String> nodes(Agent at) throws IOException {
    return at.http().json("/v1/catalog/nodes").texts("Node");
  }
}
