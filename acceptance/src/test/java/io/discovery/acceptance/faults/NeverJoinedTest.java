package io.discovery.acceptance.faults;

import static io.discovery.fixtures.Texts.assertContains;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The gossip port is closed from the start, so a new client agent registers but is no member. */
@Tag("release")
class NeverJoinedTest extends Scenario {
  private Servers servers;
  private Agent server;
  private Agent client;

  @BeforeAll
  void start() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "the machines are network namespaces");
    Namespaces network = closeAtEnd(new Namespaces(2));
    String trust = "\"access\": {\"trusted_addresses\": [\"%s\"]}".formatted(network.address(2));
    servers = closeAtEnd(new Servers("never-joined", 1, 1, _ -> trust).on(network));
    Command.of(
            "ip",
            "netns",
            "exec",
            network.name(1),
            "nft",
            BlockedGossipTest.DROP.formatted(servers.gossipPort()))
        .check();
    server = servers.start().ready();
    client = servers.client("new", "\"service\": {\"name\": \"web\", \"port\": 80}");
  }

  private String healthy() throws IOException {
    return server.http().text("/v1/health/service/web?passing");
  }

  @Test
  @Order(1)
  @Prerequisite
  void itStaysAndACheckNamesThePort() throws IOException {
    Eventually.await(
        "the leader watches it",
        Duration.ofMinutes(5),
        this::healthy,
        it -> it.contains("but gossip does not reach it"));
    String checks = server.http().get("/v1/health/node/new").body();
    assertContains(checks, "Open port " + servers.gossipPort());
  }

  @Test
  @Order(2)
  void itLeavesWhenItDies() {
    client.kill();
    Eventually.await(
        "no instance", Duration.ofSeconds(40), this::healthy, it -> it.strip().equals("[]"));
  }
}
