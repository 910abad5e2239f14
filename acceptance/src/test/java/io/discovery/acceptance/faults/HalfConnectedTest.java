package io.discovery.acceptance.faults;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A follower loses only its link to the leader, a client agent only the server port, and another
 * one only large packets.
 */
@Tag("release")
class HalfConnectedTest extends Scenario {
  private static final int CLIENT_SLOT = 4;
  private static final int SMALL_MTU_SLOT = 5;
  private static final String WEB =
      "\"encrypt\": \"YmxvY2tlZCBnb3NzaXAgdGVzdDogbm8gcmVhbCBrZXk=\", \"service\": {\"name\":"
          + " \"web\", \"port\": 80, \"check\": {\"ttl\": \"1h\", \"status\": \"passing\"}}";

  private Namespaces network;
  private Servers servers;
  private Agent leader;
  private Agent follower;
  private Agent smallMtu;

  @BeforeAll
  void start() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "the machines are network namespaces");
    network = closeAtEnd(new Namespaces(SMALL_MTU_SLOT));
    servers =
        closeAtEnd(
            new Servers("half-connected", 3, 3, _ -> WEB).on(network).withRaftMultiplier(10));
    IntStream.range(0, 3).forEach(_ -> servers.start());
    servers.client("mute", WEB);
    smallMtu = servers.client("small-mtu", WEB.replace("web", "app")).ready();
    awaitInstances(servers.all().getLast(), 4);
    leader = servers.leader();
    follower = servers.all().get(slot(leader) % 3);
    awaitInstances(follower, 4);
  }

  private int slot(Agent server) {
    return servers.all().indexOf(server) + 1;
  }

  private static void awaitInstances(Agent at, int count) {
    Eventually.await(
        count + " instances",
        () -> at.dig().full("web.service.consul", "SRV", "+tcp", "+short").lines().toList(),
        all -> all.size() == count);
  }

  private void awaitRisk(Predicate<String> wanted) {
    Eventually.await(
        "the risks",
        Duration.ofMinutes(4),
        () -> leader.http().get("/v1/health/checks/discovery-risks").body(),
        wanted);
  }

  private void nft(int slot, String rules) {
    Command.of("ip", "netns", "exec", network.name(slot), "nft", rules).check();
  }

  private void drop(int slot, String match) {
    nft(
        slot,
        "table inet site { chain output { type filter hook output priority 0; %s drop; }; }"
            .formatted(match));
  }

  @Test
  @Order(1)
  @Prerequisite
  void theFollowerStillReportsAndAnswersCurrentHealth() throws IOException {
    drop(CLIENT_SLOT, "tcp dport " + servers.serverPort());
    drop(SMALL_MTU_SLOT, "tcp dport " + servers.serverPort() + " meta length > 1400");
    smallMtu.drop(
        "long.json",
        "{\"check\": {\"name\": \"long\", \"ttl\": \"1h\", \"notes\": \"%s\"}}"
            .formatted("x".repeat(2_000)));
    drop(slot(leader), "ip daddr " + network.address(slot(follower)));
    leader.http().put("/v1/agent/check/fail/service:web", "").requireSuccess();
    awaitInstances(follower, 3);
    follower.http().put("/v1/agent/check/fail/service:web", "").requireSuccess();
    awaitInstances(leader, 2);
    awaitInstances(follower, 2);
  }

  @Test
  @Order(2)
  void checksNameTheFollowerAndTheSilentAgent() {
    awaitRisk(it -> it.contains("has no leader, although") && it.contains("Gossip reaches mute"));
  }

  @Test
  @Order(3)
  void aCheckNamesTheAgentWhoseLargePacketsAreLost() {
    awaitRisk(it -> it.contains("The connections from small-mtu keep stalling"));
  }

  @Test
  @Order(4)
  void theRisksEndWithTheRules() {
    nft(CLIENT_SLOT, "delete table inet site");
    nft(SMALL_MTU_SLOT, "delete table inet site");
    nft(slot(leader), "delete table inet site");
    awaitRisk(it -> it.strip().equals("[]"));
  }
}
