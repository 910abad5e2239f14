package io.discovery.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs real servers under real faults and checks the histories of their clients for consistency.
 * {@code -Dfaults.minutes=N} runs for that long, with random faults, two at a time.
 */
@Tag("release")
class FaultsTest {
  private static final Duration LONG = Duration.ofMinutes(Long.getLong("faults.minutes", 10));

  /** The duration of a fault: longer than an election. */
  private static final Duration A_WHILE = Duration.ofSeconds(3);

  private static final int FAULTS_OF_A_CLUSTER = 12;

  @BeforeAll
  static void requireRoot() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "the machines are network namespaces");
  }

  @Test
  void overlappingGroupsFormOneCluster_andHistoriesAreConsistentUnderEveryFault() throws Exception {
    try (Cluster cluster = new Cluster("faults", 5, 3)) {
      startAsOverlappingGroups(cluster);
      try (ClientObservers observers = new ClientObservers(cluster)) {
        // Isolation is tested below. ClusterTest also kills all servers at once, and five starts
        // are slow.
        for (Fault fault : EnumSet.complementOf(EnumSet.of(Fault.ISOLATED, Fault.ALL_KILLED))) {
          fault.inject(cluster, cluster.leader());
          observers.runFor(A_WHILE);
          cluster.heal();
          observers.areServed();
        }
        anIsolatedServerReportsItsStaleness(cluster);
        cluster.heal();
        observers.areServed();
        ClientObservers.Summary seen = observers.verify();
        System.out.println(seen);
        assertTrue(
            seen.operations() > 100 && seen.tenures() > 3,
            "the histories are long enough: " + seen);
      }
    }
  }

  @Test
  @Tag("long")
  void historiesAreConsistentUnderRandomFaults() throws Exception {
    long end = System.nanoTime() + LONG.toNanos();
    // Clusters of three and five servers in turn.
    for (int size = 3; System.nanoTime() < end; size = 8 - size) {
      try (Cluster cluster = new Cluster("faults", size, 3)) {
        if (size == 5) {
          startAsOverlappingGroups(cluster);
        } else {
          cluster.start();
        }
        try (ClientObservers observers = new ClientObservers(cluster)) {
          for (int i = 0; i < FAULTS_OF_A_CLUSTER; i++) {
            injectTwice(cluster, observers);
          }
          System.out.println(observers.verify());
        }
      }
    }
  }

  private static void injectTwice(Cluster cluster, ClientObservers observers) {
    int leader = cluster.leader();
    List<Fault> faults = new ArrayList<>(EnumSet.allOf(Fault.class));
    Collections.shuffle(faults);
    System.out.println(faults.subList(0, 2) + " leader=" + leader);
    faults.subList(0, 2).forEach(fault -> fault.inject(cluster, leader));
    observers.runFor(A_WHILE.multipliedBy(1 + ThreadLocalRandom.current().nextInt(3)));
    cluster.heal();
    observers.areServed();
  }

  /**
   * Starts five servers that expect three. Two overlapping groups of three could each form a
   * cluster at first; when all servers reach each other, they must be one cluster.
   */
  private static void startAsOverlappingGroups(Cluster cluster) {
    cluster.split(List.of(1, 2, 3), List.of(3, 4, 5));
    cluster.start();
    assertTrue(cluster.leader() > 0, "three servers form a cluster");
    cluster.heal();
    for (Agent each : cluster.servers()) {
      Eventually.await("all five are one cluster", () -> members(each), all -> all.size() == 5);
    }
  }

  private static Set<String> members(Agent at) throws IOException {
    Json answer = at.http().json("/v1/operator/raft/configuration");
    Set<String> all = new TreeSet<>();
    answer.get("Servers").elements().forEach(server -> all.add(server.get("ID").text()));
    return all;
  }

  /** An isolated server answers only stale reads, and reports how stale the answer is. */
  private static void anIsolatedServerReportsItsStaleness(Cluster cluster) throws IOException {
    int leader = cluster.leader();
    long begun = System.nanoTime();
    cluster.isolate(leader);
    Http http = cluster.at(leader).http();
    Http.Reply write = http.put("/v1/kv/isolated", "");
    assertEquals(500, write.status(), write.body());
    Http.Reply read = http.get("/v1/kv/isolated");
    assertEquals("500 " + Refusals.NO_LEADER, read.status() + " " + read.body());
    Http.Reply stale =
        Eventually.await(
            "the server reports the time since its last contact",
            () -> http.get("/v1/kv/?keys&stale").requireSuccess(),
            reply -> number(reply, "X-Consul-LastContact") >= A_WHILE.toMillis());
    long alone = Duration.ofNanos(System.nanoTime() - begun).toMillis();
    long output = number(stale, "X-Consul-LastContact");
    assertTrue(output <= alone, output + " of " + alone + " ms");
    assertEquals("false", stale.headers().firstValue("X-Consul-KnownLeader").orElse(""));
  }

  private static long number(Http.Reply reply, String header) {
    return reply.headers().firstValueAsLong(header).orElse(-1);
  }
}
