package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

/** How soon a server runs for election that refuses a vote because its own log has more. */
class RefusedVoteTest extends ServerOfThree {
  @Test
  void aServerThatRefusesAVoteForAShorterLogRunsForElectionAtOnce() {
    restart(1, 1, 1);
    receive(new Message.Vote(C, A, 2, 1, 1, false));
    assertFalse(one(Message.VoteReply.class, last).granted());
    assertEquals(now, last.wakeAt(), "the time at which it starts an election");
    assertEquals(Role.CANDIDATE, step(new Input.TimePassed()).status().role());
  }

  /** A request that arrives twice: the leader's lease depends on this follower. */
  @Test
  void aFollowerThatRefusesARepeatedRequestOfItsLeaderKeepsTheLeader() {
    restart(1, 1, 1);
    Message.Vote request = new Message.Vote(C, A, 2, 2, 1, false);
    receive(request);
    persist();
    receive(append(C, 2, 2, 1, entry(3, 2)));
    persist();
    receive(request);
    assertFalse(one(Message.VoteReply.class, last).granted());
    assertEquals(Role.FOLLOWER, step(new Input.TimePassed()).status().role());
  }
}
