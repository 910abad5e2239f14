package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** How long a cluster is without a leader after its leader was killed. */
class FailoverTest {
  private static final int RUNS = 300;

  /** The longest election timeout, and an election, in parts of a hundred of the shortest. */
  private static final int MAX_PERCENT = 170;

  @Test
  void ofThreeServersAnotherOneLeadsWithinOneElectionTimeout() {
    long most = Cluster.TIMING.electionNanos() * MAX_PERCENT / 100;
    for (int seed = 1; seed <= RUNS; seed++) {
      long gap = withoutLeader(seed);
      assertTrue(gap <= most, "seed " + seed + ": " + gap / Cluster.MILLI + " ms");
    }
  }

  /** Time from the death of a leader under writes until the next one has committed an entry. */
  private static long withoutLeader(int seed) {
    Cluster cluster = new Cluster(3, seed);
    Server leader = cluster.elect();
    for (int writes = seed % 20; writes < 100; writes++) {
      cluster.propose(leader);
      cluster.run(Cluster.MILLI);
    }
    leader.crash();
    long death = cluster.world.now();
    cluster.elect();
    return cluster.world.now() - death;
  }
}
