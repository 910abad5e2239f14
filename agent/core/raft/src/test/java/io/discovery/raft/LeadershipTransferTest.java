package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Leadership transfer, reads and writes in a cluster without faults. */
class LeadershipTransferTest {
  private final Cluster cluster = new Cluster(3, 11);

  private final Server leader = cluster.elect();

  private Server other(Server than) {
    return cluster.servers.values().stream().filter(each -> each != than).findFirst().orElseThrow();
  }

  @Test
  void leadershipIsTransferredToTheGivenVoterFasterThanATimeout() {
    Server target = other(leader);
    leader.step(new Input.Transfer(target.id));
    long refused = cluster.propose(leader);
    assertInstanceOf(Outcome.NotLeader.class, leader.outcomes.get(refused));
    cluster.run(20 * Cluster.MILLI);
    assertTrue(target.status().leads());
    assertEquals(target.id, leader.status().leader());
  }

  @Test
  void aTransferLeavesNoOutcomeUnknown() {
    Server target = other(leader);
    cluster.servers.values().forEach(each -> each.stuck = each != target);
    long write = cluster.propose(leader);
    leader.step(new Input.Transfer(target.id));
    cluster.run(20 * Cluster.MILLI);
    cluster.servers.values().forEach(Server::unstick);
    cluster.run(20 * Cluster.MILLI);
    assertInstanceOf(Outcome.Committed.class, leader.outcomes.get(write));
    assertTrue(target.status().leads());
  }

  @Test
  void aLeaderThatRemovesItselfSendsWritesToItsSuccessor() {
    leader.step(new Input.Change(1_000, new MemberChange.Remove(leader.id)));
    long write = cluster.propose(leader);
    assertInstanceOf(Outcome.NotLeader.class, leader.outcomes.get(write));
  }

  @Test
  void aLeaderAcceptsWritesAgainWhenTheTransferFails() {
    Server target = other(leader);
    target.crash();
    leader.step(new Input.Transfer(target.id));
    cluster.run(2 * Cluster.TIMING.electionNanos());
    long write = cluster.propose(leader);
    cluster.run(10 * Cluster.MILLI);
    assertInstanceOf(Outcome.Committed.class, leader.outcomes.get(write));
  }

  @Test
  void aFollowerRequestsOneReadIndexForSeveralReads() {
    Server follower = other(leader);
    cluster.propose(leader);
    cluster.run(10 * Cluster.MILLI);
    int before = follower.sent.size();
    long first = cluster.read(follower, ReadConsistency.QUORUM);
    long second = cluster.read(follower, ReadConsistency.QUORUM);
    long third = cluster.read(follower, ReadConsistency.QUORUM);
    cluster.run(15 * Cluster.MILLI);
    assertTrue(follower.reads.keySet().containsAll(List.of(first, second, third)));
    long requests =
        follower.sent.stream().skip(before).filter(Message.ReadIndex.class::isInstance).count();
    assertEquals(
        2, requests, "one request for the first read, one for those that arrived meanwhile");
  }

  @Test
  void aSlowDiskOfTheLeaderDoesNotDelayItsFollowers() {
    leader.stuck = true;
    long write = cluster.propose(leader);
    cluster.run(10 * Cluster.MILLI);
    assertEquals(
        2, cluster.servers.values().stream().filter(s -> s.disk().lastIndex() == 3).count());
    leader.unstick();
    cluster.run(10 * Cluster.MILLI);
    assertInstanceOf(Outcome.Committed.class, leader.outcomes.get(write));
  }
}
