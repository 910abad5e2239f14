package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a leader answers a read without asking its followers (dissertation §6.4.1). */
class LeaseTest extends ServerOfThree {
  private long nextRead;

  private void established() {
    lead();
    persist();
    receive(new Message.Appended(B, A, 1, 2));
    step(new Input.Applied(2));
  }

  /** Sends a round of heartbeats, which is answered after this time. */
  private void round(long nanos) {
    timeout();
    long round = of(Message.Heartbeat.class, last).getFirst().round();
    now += nanos;
    receive(new Message.HeartbeatReply(B, A, 1, round, 0));
  }

  private boolean readsAtOnce(ReadConsistency consistency) {
    return !step(new Input.Read(List.of(nextRead++), consistency)).reads().isEmpty();
  }

  @Test
  void theLeaseBeginsWhenTheRoundIsSentAndIsShorterThanAnElectionTimeout() {
    established();
    round(15 * MILLI);
    long sentAt = now - 15 * MILLI;
    now = sentAt + TIMING.leaseNanos() - 1;
    assertTrue(TIMING.leaseNanos() < TIMING.electionNanos());
    assertTrue(readsAtOnce(ReadConsistency.LEASE));
    now = sentAt + TIMING.leaseNanos();
    assertTrue(!readsAtOnce(ReadConsistency.LEASE));
  }

  @Test
  void aPauseEndsTheLeaseAndALateAnswerDoesNotRenewIt() {
    established();
    timeout();
    long round = of(Message.Heartbeat.class, last).getFirst().round();
    now += TIMING.leaseNanos();
    receive(new Message.HeartbeatReply(B, A, 1, round, 0));
    assertTrue(!readsAtOnce(ReadConsistency.LEASE));
  }

  @Test
  void thereIsNoLeaseBeforeAnEntryOfTheTermIsApplied() {
    lead();
    receive(new Message.HeartbeatReply(B, A, 1, 1, 0));
    assertTrue(!readsAtOnce(ReadConsistency.LEASE));
  }

  @Test
  void aFollowerGivesNoVoteDuringTheLeaseEvenIfAnAnswerRaisedItsTerm() {
    receive(new Message.Heartbeat(B, A, 1, 0, 1));
    receive(new Message.PreVoteReply(C, A, 2, false, false));
    assertEquals(2, last.status().term());
    Message.Vote request = new Message.Vote(C, A, 2, 0, 0, false);
    now += TIMING.electionNanos() - 1;
    assertTrue(!one(Message.VoteReply.class, receive(request)).granted());
    now++;
    assertTrue(one(Message.VoteReply.class, receive(request)).granted());
  }

  @Test
  void aQuorumReadStartsARoundDespiteTheLease() {
    established();
    round(0);
    assertTrue(!readsAtOnce(ReadConsistency.QUORUM));
    assertEquals(2, of(Message.Heartbeat.class, last).size());
  }

  @Test
  void theLeaseEndsForTheTermWhenTheLeaderSendsTimeoutNow() {
    established();
    receive(new Message.Appended(C, A, 1, 2));
    round(0);
    step(new Input.Transfer(C));
    assertEquals(1, of(Message.TimeoutNow.class, last).size());
    assertTrue(!readsAtOnce(ReadConsistency.LEASE));
    now += TIMING.electionNanos() - 1;
    receive(new Message.HeartbeatReply(B, A, 1, 2, 0));
    now += 1;
    round(0);
    assertTrue(last.status().leads());
    assertTrue(!readsAtOnce(ReadConsistency.LEASE), "TimeoutNow may still arrive");
  }

  @Test
  void theLeaseEndsWhenTheConfigurationChanges() {
    established();
    round(0);
    assertTrue(readsAtOnce(ReadConsistency.LEASE));
    step(new Input.Change(100, new MemberChange.Remove(C)));
    assertTrue(!readsAtOnce(ReadConsistency.LEASE));
  }

  @Test
  void aFollowerGivesNoVoteDuringTheLeaseInALaterTermEither() {
    receive(append(B, 1, 0, 0, entry(1, 1)));
    persist();
    receive(new Message.Heartbeat(B, A, 1, 1, 1));
    receive(new Message.Outdated(C, A, 5));
    assertEquals(5, last.status().term());
    now += TIMING.leaseNanos();
    receive(new Message.PreVote(C, A, 6, 9, 9));
    assertTrue(!one(Message.PreVoteReply.class, last).granted());
    receive(new Message.Vote(C, A, 6, 9, 9, false));
    assertEquals(5, last.status().term());
    now += TIMING.electionNanos();
    receive(new Message.PreVote(C, A, 6, 9, 9));
    assertTrue(one(Message.PreVoteReply.class, last).granted());
  }

  @Test
  void timeoutNowStartsAnElectionDespiteTheLeaseOfAnEarlierLeader() {
    receive(append(B, 1, 0, 0, entry(1, 1)));
    persist();
    receive(new Message.Heartbeat(B, A, 1, 1, 1));
    receive(append(C, 5, 1, 1));
    receive(new Message.TimeoutNow(C, A, 5));
    assertEquals(status(6, Role.CANDIDATE, null), last.status());
  }

  @Test
  void aFollowerRequestsTheStrictestConsistencyOfItsReads() {
    receive(append(B, 1, 0, 0, entry(1, 1)));
    persist();
    step(new Input.Read(List.of(1L), ReadConsistency.LEASE));
    assertEquals(ReadConsistency.LEASE, one(Message.ReadIndex.class, last).guarantee());
    long ticket = one(Message.ReadIndex.class, last).ticket();
    step(new Input.Read(List.of(2L), ReadConsistency.LEASE));
    step(new Input.Read(List.of(3L), ReadConsistency.QUORUM));
    receive(new Message.ReadIndexReply(B, A, 1, ticket, 0));
    assertEquals(ReadConsistency.QUORUM, one(Message.ReadIndex.class, last).guarantee());
  }
}
