package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Client agents while the servers are killed, one after the other and all at once. */
class ClientAgentsTest extends Scenario {
  private static final int SERVERS = 3;
  private static final String WEB = "web.service.consul";

  private final Servers servers = closeAtEnd(new Servers("clients", SERVERS, SERVERS));
  private Agent one;
  private Agent other;

  @BeforeAll
  void start() {
    servers.formCluster(SERVERS);
    one = servers.client("one");
    other = servers.client("other").ready();
    one.ready();
    one.drop("web.json", "{\"service\": {\"name\": \"web\", \"port\": 80}}");
    Eventually.awaitTrue("it is in DNS at the other agent", () -> !ports(other, WEB).isEmpty());
    assertEquals(List.of("80"), ports(other, WEB));
  }

  @Test
  @Order(1)
  @Prerequisite
  void noRequestFailsWhileEachServerIsKilled() throws Exception {
    for (Agent victim : servers.all()) {
      killUnderLoad(victim, one, other);
    }
  }

  /** The servers do not depend on a client agent, so it restarts without waiting for its turn. */
  @Test
  @Order(2)
  @Prerequisite
  void aClientAgentRestartsAtOnce() {
    assertEquals("Restarted.\n", one.command("restart", "-safe").text());
  }

  /** {@code faults/ClientAgentsTest} checks DNS, and changes that are made meanwhile. */
  @Test
  @Order(3)
  @Prerequisite
  void onlyCachedAnswersRemainWhileAllServersAreDown() throws Exception {
    servers.all().forEach(Agent::kill);
    Eventually.awaitTrue("the answer has an age", () -> age(other) > 1);
    Http.Reply refused = other.http().get("/v1/catalog/nodes");
    assertEquals("500 No known Consul servers", refused.status() + " " + refused.body());
    other.drop("new.json", "{\"service\": {\"name\": \"new\", \"port\": 82}}");

    servers.all().forEach(server -> server.start());
    Eventually.awaitTrue("the answer is current", () -> age(other) == 0);
  }

  /** Agents that were members of another cluster for long register with the new one. */
  @Test
  @Order(4)
  void clientAgentsRegisterWithANewCluster() throws Exception {
    servers.all().forEach(Agent::kill);
    for (int i = 0; i < SERVERS; i++) {
      servers.wipe(i);
    }
    servers.all().forEach(server -> server.start());
    Eventually.awaitText(
        "each agent has registered its services anew",
        () -> other.http().get("/v1/catalog/services").body(),
        "\"web\"",
        "\"new\"");
    Eventually.await("the service is in DNS", () -> ports(other, WEB), List.of("80")::equals);
  }

  /** Returns the ports of a service's SRV records from the real dig. */
  private static List<String> ports(Agent at, String name) {
    return at.dig().brief(name, "SRV").stream().map(line -> line.split(" ", 4)[2]).toList();
  }

  private static void killUnderLoad(Agent victim, Agent one, Agent other) throws Exception {
    try (Load load = new Load(List.of(one));
        DnsAndHttpLoad queries = new DnsAndHttpLoad(other, WEB)) {
      Eventually.awaitTrue(
          "reads and writes", () -> load.reads() > 50 && queries.results().size() > 10);
      victim.kill();
      int reads = load.reads();
      int writes = load.acknowledged().size();
      int asked = queries.results().size();
      Eventually.awaitTrue(
          "reads, writes and DNS queries succeed",
          () ->
              load.reads() > reads + 50
                  && load.acknowledged().size() > writes + 50
                  && queries.results().size() > asked + 10);
      load.end();
      queries.end();
      assertEquals(List.of(), load.unanswered());
      assertEquals(Set.of("1 answers"), Set.copyOf(queries.results()));
      assertEquals(List.of("80"), ports(other, WEB));
      assertEquals(List.of(), load.lost(other.http()));
    }
    victim.start().ready();
  }

  /** Returns the age of the answer as reported by the agent, s. */
  private static long age(Agent at) throws IOException {
    return at.http()
        .get("/v1/health/service/web?cached")
        .requireSuccess()
        .headers()
        .firstValueAsLong("Age")
        .orElse(-1);
  }
}
