package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Until when the published state of a leader may be read without its core. */
class LeaseReadTest extends ServerOfThree {
  private long sentAt;

  private void leased() {
    lead();
    persist();
    receive(new Message.Appended(B, A, 1, 2));
    step(new Input.Applied(2));
    timeout();
    sentAt = now;
    now++;
    receive(new Message.HeartbeatReply(B, A, 1, newestRound(), 0));
  }

  private long newestRound() {
    return of(Message.Heartbeat.class, last).getFirst().round();
  }

  @Test
  void publishedStateMayBeReadUntilTheLeaseEnds() {
    leased();
    assertEquals(sentAt + TIMING.leaseNanos(), last.leaseUntil());
  }

  @Test
  void thereIsNoLeaseWhileACommittedEntryIsNotDurableOnTheLeader() {
    leased();
    Output proposed = step(new Input.Propose(List.of(new Proposal(1, new byte[] {1}))));
    receive(new Message.Appended(B, A, 1, 3));
    receive(new Message.Appended(C, A, 1, 3));
    assertEquals(Output.NO_LEASE, last.leaseUntil());
    last = proposed;
    persist();
    assertEquals(3, last.apply().getLast().index());
    assertTrue(last.leaseUntil() > now);
  }

  @Test
  void thereIsNoLeaseOnceLeadershipIsTransferred() {
    leased();
    receive(new Message.Appended(C, A, 1, 2));
    step(new Input.Transfer(C));
    assertEquals(Output.NO_LEASE, last.leaseUntil());
  }
}
