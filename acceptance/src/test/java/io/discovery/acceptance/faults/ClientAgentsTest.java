package io.discovery.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Client agents on separate machines with packet loss, network partitions and crashes, and outages
 * of all servers. {@code -Dfaults.seconds=N} sets the duration of outages and losses, and also
 * kills an agent while no server runs; {@code -Dfaults.deaths=N} repeats the measurement of how
 * soon a failed agent is removed from DNS.
 */
class ClientAgentsTest extends Scenario {
  private static final int SERVERS = 3;

  private static final long SECONDS = Long.getLong("faults.seconds", 0);

  /** Longer than it takes to declare an unreachable host failed. */
  private static final Duration A_WHILE = Duration.ofSeconds(SECONDS == 0 ? 8 : SECONDS);

  private static final int DEATHS = Integer.getInteger("faults.deaths", 1);

  /** Percentage of packets that a faulty network card loses. */
  private static final int LOST = 20;

  /**
   * The longest time in which Serf detects a failure among up to ten members: two seconds of
   * probing, and a suspicion of four seconds that lasts six times as long if no other member
   * confirms it.
   */
  private static final Duration MAX_SUSPICION = Duration.ofSeconds(2 + 6 * 4);

  /**
   * The longest time between the last message of a server and its end: one every two seconds, later
   * under load.
   */
  private static final Duration MAX_LAST_CONTACT = Duration.ofSeconds(4);

  private static final String ONE = "1 1 80 web1.node.home.consul.";
  private static final String TWO = "1 1 80 web2.node.home.consul.";
  private static final String NEW = "1 1 82 other.node.home.consul.";

  private Cluster cluster;
  private Agent one;
  private Agent two;
  private Agent other;

  @BeforeAll
  void start() throws Exception {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "gossip needs a network that loses packets");
    cluster = closeAtEnd(new Cluster("agents", SERVERS, SERVERS, 3));
    cluster.start();
    one = cluster.client("web1");
    two = cluster.client("web2");
    other = cluster.client("other");
    // A client agent that is queried before there is a leader waits for one and then retries less
    // often.
    int _ = cluster.leader();
    other.ready();
    one.drop("web.json", service("web", 80));
    one.drop("old.json", service("old", 81));
    two.drop("web.json", service("web", 80));
    answered(other, "web", ONE, TWO);
    answered(other, "old", "1 1 81 web1.node.home.consul.");
  }

  @Test
  @Order(1)
  @Prerequisite
  void dnsAnswersWithoutAnyServer() throws IOException {
    allServersDown(cluster, one, other);
    if (SECONDS > 0) {
      anAgentThatFailsDuringAnOutageIsRemoved(cluster, two, other);
    }
  }

  @Test
  @Order(2)
  @Prerequisite
  void packetLossIsNoFailure() throws IOException {
    // After the outage, DNS is current before the servers and the members have found each other.
    for (Agent server : cluster.servers()) {
      Eventually.await(
          "all members are alive",
          () -> server.http().json("/v1/agent/members").select("Status", "1").elements(),
          all -> all.size() == SERVERS + 3);
    }
    Map<String, Long> before =
        Eventually.await("all pass", () -> healthSince(other), all -> all.size() == SERVERS + 3);
    cluster.dropOutbound(SERVERS + 1, LOST);
    long end = System.nanoTime() + A_WHILE.toNanos();
    Eventually.await(
        "no agent fails during the losses",
        A_WHILE.plus(Eventually.TIMEOUT),
        () -> {
          assertEquals(List.of(ONE, TWO), records(other, "web"));
          return System.nanoTime();
        },
        now -> now >= end);
    cluster.heal();
    assertEquals(before, healthSince(other), "no agent was declared failed");
  }

  @Test
  @Order(3)
  @Prerequisite
  void aKilledAgentIsRemoved() {
    Agent victim = two;
    List<Duration> out = new ArrayList<>();
    for (int i = 0; i < DEATHS; i++) {
      long begun = System.nanoTime();
      victim.kill();
      answered(other, "web", ONE);
      out.add(since(begun));
      victim.start();
      answered(other, "web", ONE, TWO);
    }
    report("from the kill of an agent until it is out of DNS", out);
  }

  /** No leave message is sent: the other members see an unreachable host. */
  @Test
  @Order(4)
  @Prerequisite
  void anIsolatedAgentIsRemovedAndReturns() {
    Agent victim = one;
    List<Duration> out = new ArrayList<>();
    List<Duration> in = new ArrayList<>();
    answered(victim, "web", ONE, TWO);
    for (int i = 0; i < DEATHS; i++) {
      long begun = System.nanoTime();
      cluster.isolate(SERVERS + 1);
      long alone = System.nanoTime();
      answered(other, "web", TWO);
      out.add(since(begun));
      answersAsLastKnown(victim, begun, alone, MAX_LAST_CONTACT);
      explained(other, "the agent of web1 did not answer (timeout after 1s)");
      begun = System.nanoTime();
      cluster.heal();
      answered(other, "web", ONE, TWO);
      in.add(since(begun));
    }
    explained(other, "nothing on web1 declares a service");
    report("from the isolation of a host until it is out of DNS", out);
    report("from the end of the isolation until it is in DNS", in);
    assertTrue(Collections.max(out).compareTo(MAX_SUSPICION) <= 0, out::toString);
  }

  @Test
  @Order(5)
  void nothingIsLostOrResurrected() throws IOException {
    for (int slot = 1; slot <= SERVERS + 3; slot++) {
      Agent each = cluster.at(slot);
      answered(each, "web", ONE, TWO);
      answered(each, "new", NEW);
      answered(each, "old");
      Eventually.awaitEqual(
          List.of("consul", "new", "web"), () -> each.http().json("/v1/catalog/services").names());
    }
  }

  private static String service(String name, int port) {
    return "{\"service\": {\"name\": \"%s\", \"port\": %d}}".formatted(name, port);
  }

  /** Returns the records of a service from the real dig. */
  private static List<String> records(Agent at, String name) {
    return at.dig()
        .full(name + ".service.home.consul.", "SRV", "+short", "+tcp")
        .lines()
        .sorted()
        .toList();
  }

  private static void answered(Agent at, String name, String... records) {
    Eventually.await(name + " is in DNS", () -> records(at, name), List.of(records)::equals);
  }

  /** Changes made during the outage take effect afterwards; everything else is unchanged. */
  private static void allServersDown(Cluster cluster, Agent one, Agent other) throws IOException {
    long begun = System.nanoTime();
    cluster.killAll();
    long alone = System.nanoTime();
    one.remove("old.json");
    other.drop("new.json", service("new", 82));
    answersAsLastKnown(other, begun, alone, A_WHILE);
    long back = System.nanoTime();
    cluster.heal();
    answered(one, "new", NEW);
    answered(other, "old");
    answered(other, "web", ONE, TWO);
    report("from the start of the servers until DNS is current", List.of(since(back)));
  }

  private static void anAgentThatFailsDuringAnOutageIsRemoved(
      Cluster cluster, Agent victim, Agent other) {
    cluster.killAll();
    victim.kill();
    long back = System.nanoTime();
    cluster.heal();
    answered(other, "web", ONE);
    report(
        "from the start of the servers until a failed agent is out of DNS", List.of(since(back)));
    victim.start();
    answered(other, "web", ONE, TWO);
  }

  /**
   * Checks that an agent answers with its last known data up to this age and reports the age.
   *
   * @param begun last time at which the agent could certainly reach a server
   * @param alone first time at which it could certainly reach none
   */
  private static void answersAsLastKnown(Agent at, long begun, long alone, Duration old) {
    Eventually.await(
        "the data reaches the age",
        old.plus(Eventually.TIMEOUT),
        () -> {
          assertEquals(List.of(ONE, TWO), records(at, "web"), "as last known");
          Duration least = since(alone);
          Http.Reply stale = at.http().get("/v1/health/service/web?stale").requireSuccess();
          long age = stale.headers().firstValueAsLong("X-Consul-LastContact").orElse(-1);
          Duration most = since(begun).plus(MAX_LAST_CONTACT);
          if (least.compareTo(MAX_LAST_CONTACT) > 0) {
            assertTrue(
                least.toMillis() <= age && age <= most.toMillis(),
                () -> "the reported age is %d ms, expected %s to %s".formatted(age, least, most));
          }
          return age;
        },
        age -> age >= old.toMillis());
  }

  /** Returns the index at which the health of each node's agent last changed. */
  private static Map<String, Long> healthSince(Agent at) throws IOException {
    Map<String, Long> all = new TreeMap<>();
    for (Json check : at.http().json("/v1/health/state/passing").elements()) {
      if (check.get("CheckID").text().equals("serfHealth")) {
        all.put(check.get("Node").text(), check.get("ModifyIndex").number());
      }
    }
    return all;
  }

  /**
   * Requests an explanation of a missing service on web1, which only the agent of web1 can give.
   */
  private static void explained(Agent at, String text) {
    Eventually.await(
        "the explanation contains " + text,
        () -> at.http().text("/v1/agent/why/none?node=web1"),
        answer -> answer.contains(text));
  }

  private static Duration since(long begun) {
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  private static void report(String what, List<Duration> all) {
    List<Duration> sorted = all.stream().sorted().toList();
    System.out.printf(
        "%s: median %.1f s, most %.1f s, of %d%n",
        what,
        sorted.get(sorted.size() / 2).toMillis() / 1e3,
        sorted.getLast().toMillis() / 1e3,
        sorted.size());
  }
}
