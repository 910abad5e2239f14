package io.discovery.acceptance.faults;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A firewall rule drops gossip on two servers and two client agents. */
@Tag("release")
class BlockedGossipTest extends Scenario {
  /** The rule of nftables against a port. */
  static final String DROP =
      "table inet site { chain input { type filter hook input priority 0; meta l4proto {tcp, udp}"
          + " th dport %d drop; }; }";

  private static final int MACHINES = 4;
  private static final String ENCRYPT =
      "\"encrypt\": \"YmxvY2tlZCBnb3NzaXAgdGVzdDogbm8gcmVhbCBrZXk=\", ";
  private static final String WEB = ENCRYPT + "\"service\": {\"name\": \"web\", \"port\": 80}";

  private final Path messages = Distribution.directory("gossip-messages").resolve("messages");
  private Namespaces network;
  private Servers servers;
  private Agent one;
  private Agent other;

  @BeforeAll
  void start() throws IOException {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "the machines are network namespaces");
    String keys =
        """
        "notify": {"contacts": ["file"], "hold": "2s", "channels": {"file": {"args": ["/bin/sh", "-c", "cat >> %s"]}}}
        """
            .formatted(Files.createFile(messages));
    network = closeAtEnd(new Namespaces(MACHINES));
    servers =
        closeAtEnd(
            new Servers("blocked-gossip", 2, 2, _ -> ENCRYPT + keys)
                .on(network)
                .withRaftMultiplier(5));
    servers.start();
    servers.start();
    one = servers.client("one", WEB);
    other = servers.client("other", WEB);
    awaitChecks("Agent alive and reachable", MACHINES);
    for (Agent server : servers.all()) {
      Eventually.await(
          "each server knows all members",
          () -> server.http().get("/v1/agent/members").json().elements(),
          all -> all.size() == MACHINES);
    }
  }

  private void awaitChecks(String output, int count) {
    Eventually.await(
        count + " checks say: " + output,
        Duration.ofMinutes(4),
        () -> one.http().get("/v1/health/state/passing").body(),
        all -> all.split(output, -1).length - 1 == count);
  }

  private void awaitInstances(int count) {
    Eventually.await(
        count + " instances",
        () -> one.http().json("/v1/health/service/web?passing").elements(),
        all -> all.size() == count);
  }

  private void firewall(String rules) {
    for (int slot = 1; slot <= MACHINES; slot++) {
      Command.of("ip", "netns", "exec", network.name(slot), "nft", rules).check();
    }
  }

  @Test
  @Order(1)
  @Prerequisite
  void allStayAndAMessageNamesThePort() {
    firewall(DROP.formatted(servers.gossipPort()));
    awaitChecks("but gossip does not reach it", MACHINES - 1);
    awaitInstances(2);
    Eventually.await(
        "the message",
        () -> Files.readString(messages),
        it -> it.contains("Open port " + servers.gossipPort()));
  }

  @Test
  @Order(2)
  @Prerequisite
  void aMachineThatDiesStillLeaves() {
    other.kill();
    awaitInstances(1);
  }

  @Test
  @Order(3)
  @Prerequisite
  void aMachineThatHadDiedReturns() {
    other.start();
    awaitInstances(2);
  }

  @Test
  @Order(4)
  void aMachineThatWasShutDownReturns() {
    other.signal("TERM");
    other.awaitEnd();
    awaitInstances(1);
    other.start();
    awaitInstances(2);
  }

  @Test
  @Order(5)
  void theRiskEndsWithTheRule() {
    firewall("delete table inet site");
    Eventually.await(
        "the recovery",
        Duration.ofMinutes(4),
        () -> Files.readString(messages),
        it -> it.contains("is over after"));
  }
}
