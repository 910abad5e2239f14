package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that hang, or are slow. */
class StalledDiskTest {
  private static final long ELECTION = Cluster.TIMING.electionNanos();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLeaderIsReplacedOnceAndCatchesUpLater(boolean reads) {
    for (int seed = 0; seed < 20; seed++) {
      Cluster cluster = new Cluster(3 + seed % 3, seed);
      Server stalled = cluster.elect();
      stalled.stuck = true;
      var _ = cluster.propose(stalled);
      for (int i = 0; i < 60; i++) {
        if (reads) {
          var _ = cluster.read(stalled, ReadConsistency.QUORUM);
        }
        cluster.run(ELECTION / 10);
      }
      Server next = Objects.requireNonNull(cluster.leader());
      assertNotSame(stalled, next);

      long term = next.status().term();
      long write = cluster.propose(next);
      cluster.run(30 * ELECTION);
      assertInstanceOf(Outcome.Committed.class, next.outcomes.get(write));
      stalled.unstick();
      cluster.until("caught up", () -> stalled.state().equals(next.state()));
      assertEquals(term, next.status().term());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 20})
  void equallySlowDisksCauseNoElection(int timeoutsPerWrite) {
    for (int seed = 0; seed < 10; seed++) {
      Cluster cluster = new Cluster(3, seed);
      Server leader = cluster.elect();
      Status before = leader.status();
      cluster
          .servers
          .values()
          .forEach(each ->
              each.syncNanos = timeoutsPerWrite * ELECTION * cluster.random.nextInt(90, 110) / 100);
      for (int i = 0; i < 60; i++) {
        var _ = cluster.propose(leader);
        cluster.run(cluster.random.nextLong(timeoutsPerWrite * ELECTION));
      }
      assertEquals(before, leader.status());
      assertTrue(leader.state().size() > 40);
    }
  }

  @Test
  void aLeaderStaysIfTheOthersHaveNoMajorityWithoutIt() {
    Cluster cluster = new Cluster(2, 1);
    Server leader = cluster.elect();
    Status before = leader.status();
    leader.stuck = true;
    var _ = cluster.propose(leader);
    cluster.run(50 * ELECTION);
    assertEquals(before, leader.status());
  }
}
