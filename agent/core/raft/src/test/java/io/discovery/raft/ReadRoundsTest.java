package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The number of messages for reads depends on the round trip, not on the number of reads. */
class ReadRoundsTest {
  private static final int READS = 1_000;

  /** The reads arrive within 50 ms, and a round trip takes 1 to 3 ms. */
  private static final long PAUSE = Cluster.MILLI / 20;

  private final Cluster cluster = new Cluster(3, 1);
  private final Server leader = cluster.elect();
  private final Set<Long> rounds = new HashSet<>();
  private int requests;

  @Test
  void aThousandConsistentReadsAtTheLeaderShareFewRounds() {
    read(leader, ReadConsistency.QUORUM);
    assertTrue(rounds.size() <= 35, rounds.size() + " rounds");
  }

  @Test
  void aFollowerAsksOnceForAllItsWaitingReads() {
    read(follower(), ReadConsistency.QUORUM);
    assertTrue(requests <= 20, requests + " requests");
    assertTrue(rounds.size() <= 20, rounds.size() + " rounds");
  }

  @Test
  void readsWithinTheLeaseCauseNoRound() {
    read(leader, ReadConsistency.LEASE);
    long regular = READS * PAUSE / Cluster.TIMING.heartbeatNanos() + 1;
    assertTrue(rounds.size() <= regular, rounds.size() + " rounds");
  }

  private Server follower() {
    return cluster.server(cluster.server(0).status().leads() ? 1 : 0);
  }

  private void read(Server at, ReadConsistency consistency) {
    cluster.run(Cluster.TIMING.electionNanos());
    cluster.observer = this::count;
    for (int i = 0; i < READS; i++) {
      cluster.read(at, consistency);
      cluster.run(PAUSE);
    }
    cluster.until("all reads are answered", () -> at.reads.size() >= READS);
    assertEquals(READS, at.reads.size());
  }

  private void count(Message message) {
    if (message instanceof Message.Heartbeat heartbeat) {
      rounds.add(heartbeat.round());
    } else if (message instanceof Message.ReadIndex) {
      requests++;
    }
  }
}
