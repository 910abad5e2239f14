package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.RestoredState;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * A follower that receives a leader's snapshot (Raft paper §7), and servers whose log has a torn
 * tail.
 */
class SnapshotsTest extends ServerOfThree {
  private static final Configuration ALL = Configuration.of(List.of(A, B, C));
  private static final byte[] CHUNK = {1, 2, 3};

  private Output chunk(UUID leader, long term, long index, long offset, boolean isLast) {
    return chunk(leader, term, 7, index, offset, isLast);
  }

  private Output chunk(
      UUID leader, long term, long ticket, long index, long offset, boolean isLast) {
    int crc = SnapshotReceiver.crc(CHUNK);
    return receive(
        new Message.InstallSnapshot(
            leader, A, term, ticket, index, 1, ALL, offset, CHUNK, crc, isLast));
  }

  private Output stored(long index, long offset) {
    return step(new Input.ChunkStored(index, offset));
  }

  @Test
  void section7ASnapshotReplacesTheLogAndIsAcknowledgedOnceItIsStored() {
    chunk(B, 1, 5, 0, false);
    assertEquals(0, Objects.requireNonNull(last.store()).offset());
    assertTrue(of(Message.SnapshotReply.class, last).isEmpty(), "answered only once it is stored");
    persist();
    assertEquals(3, one(Message.SnapshotReply.class, stored(5, 3)).offset());
    chunk(B, 1, 5, 3, true);
    stored(5, 6);
    assertEquals(5, last.restored());
    assertEquals(5, one(Message.Appended.class, last).match());
  }

  @Test
  void section7EntriesAfterTheSameLastEntryAreKept() {
    receive(append(B, 1, 0, 0, log(1, 1, 1, 1).toArray(new Entry[0])));
    persist();
    chunk(B, 1, 3, 0, true);
    stored(3, 3);
    receive(append(B, 1, 4, 1, entry(5, 1)));
    assertEquals(5, one(Message.Appended.class, last).match());
  }

  @Test
  void section7EntriesAfterAnotherLeadersEntryAreRemoved() {
    restart(2, 2, 2, 2, 2);
    chunk(B, 3, 3, 0, true);
    persist();
    stored(3, 3);
    receive(append(B, 3, 4, 2, entry(5, 3)));
    assertEquals(3, one(Message.AppendRefused.class, last).hintIndex());
  }

  @Test
  void aDamagedChunkAndOneAtTheWrongPositionAreRequestedAgain() {
    chunk(B, 1, 5, 0, false);
    stored(5, 3);
    receive(
        new Message.InstallSnapshot(
            B, A, 1, 7, 5, 1, ALL, 3, CHUNK, SnapshotReceiver.crc(CHUNK) + 1, false));
    assertNull(last.store());
    assertEquals(3, one(Message.SnapshotReply.class, last).offset());
    assertEquals(3, one(Message.SnapshotReply.class, chunk(B, 1, 5, 9, false)).offset());
  }

  @Test
  void theTransferStartsAgainUnderAnotherLeader() {
    chunk(B, 1, 5, 0, false);
    stored(5, 3);
    assertEquals(0, one(Message.SnapshotReply.class, chunk(C, 2, 5, 3, false)).offset());
  }

  @Test
  void theTransferStartsAgainWithAnotherCopy() {
    chunk(B, 1, 7, 5, 0, false);
    stored(5, 3);
    assertEquals(0, one(Message.SnapshotReply.class, chunk(B, 1, 8, 5, 3, false)).offset());
    assertEquals(0, Objects.requireNonNull(chunk(B, 1, 8, 5, 0, false).store()).offset());
  }

  @Test
  void theTermIsMadeDurableBeforeASnapshotOfThatTerm() {
    chunk(B, 4, 5, 0, false);
    assertEquals(4, Objects.requireNonNull(last.persist()).term());
  }

  @Test
  void noVoteOrAcknowledgementIsGivenWhileTheLastChunkIsStored() {
    restart(1, 1);
    chunk(B, 1, 5, 0, true);
    receive(append(B, 1, 1, 1, entry(2, 1)));
    assertNull(last.persist());
    receive(new Message.Vote(C, A, 9, 9, 9, true));
    assertNull(last.persist());
    receive(new Message.Heartbeat(B, A, 1, 0, 3));
    assertEquals(3, one(Message.HeartbeatReply.class, last).round());
    now = Math.max(now, last.wakeAt());
    assertEquals(Role.FOLLOWER, step(new Input.TimePassed()).status().role());
  }

  @Test
  void theTransferStartsAgainAfterAChunkCouldNotBeStored() {
    chunk(B, 1, 5, 0, true);
    step(new Input.ChunkNotStored(5));
    assertEquals(0, Objects.requireNonNull(chunk(B, 1, 5, 0, true).store()).offset());
  }

  private void restartWithCutTail(long term, long... terms) {
    core = server(new HardState(term, null, true), log(terms));
    step(new Input.TimePassed());
    now += TIMING.longestElectionNanos();
  }

  @Test
  void aVoteReportsThatTheTailOfTheLogWasCut() {
    restartWithCutTail(2, 1);
    receive(new Message.Vote(B, A, 3, 1, 1, false));
    assertTrue(one(Message.VoteReply.class, last).tailCut());
  }

  @Test
  void aServerWithACutTailCountsOnlyIfAllVotersConsent() {
    restart(1, 1);
    timeout();
    receive(new Message.PreVoteReply(B, A, 2, true, true));
    assertEquals(1, last.status().term(), "one complete log is no majority");
    receive(new Message.PreVoteReply(C, A, 2, true, true));
    assertEquals(2, last.status().term());
    persist();
    receive(new Message.VoteReply(B, A, 2, true, true));
    assertEquals(Role.CANDIDATE, last.status().role());
    receive(new Message.VoteReply(C, A, 2, true, true));
    assertTrue(last.status().leads());
  }

  @Test
  void aCandidateWithACutTailNeedsAllVotesAndIsCompleteOnceElected() {
    restartWithCutTail(2, 1);
    timeout();
    receive(new Message.PreVoteReply(B, A, 3, true, false));
    receive(new Message.PreVoteReply(C, A, 3, true, false));
    persist();
    receive(new Message.VoteReply(B, A, 3, true, false));
    assertEquals(Role.CANDIDATE, last.status().role());
    receive(new Message.VoteReply(C, A, 3, true, false));
    assertEquals(new HardState(3, A, false), Objects.requireNonNull(last.persist()).hardState());
  }

  @Test
  void aCutLogIsCompleteOnceAnEntryOfTheLeadersTermIsDurable() {
    restartWithCutTail(2, 1);
    receive(new Message.Append(B, A, 3, 1, 1, List.of(entry(2, 1), entry(3, 3)), 3));
    assertEquals(new HardState(3, null, true), Objects.requireNonNull(last.persist()).hardState());
    persist();
    assertEquals(new HardState(3, null, false), Objects.requireNonNull(last.persist()).hardState());
  }

  @Test
  void anEntryOfAnEarlierTermDoesNotCompleteACutLog() {
    restartWithCutTail(2, 1);
    receive(new Message.Append(B, A, 3, 1, 1, List.of(entry(2, 1)), 2));
    persist();
    assertNull(last.persist());
  }

  @Test
  void aCandidateWithACutTailNeedsTheConsentOfNonVotersToo() {
    Configuration alone =
        Configuration.of(List.of(A)).with(new Member(B, "", Member.Suffrage.JOINING));
    List<Entry> log = List.of(Entry.of(alone, 1, 1));
    core =
        new RaftCore(
            Settings.of(A, List.of(A), 7, TIMING),
            new RestoredState(new HardState(2, null, true), 0, 0, 0, Configuration.NONE, log));
    step(new Input.TimePassed());
    assertEquals(Role.FOLLOWER, last.status().role());
    now += TIMING.longestElectionNanos();
    timeout();
    assertEquals(B, one(Message.PreVote.class, last).to());
    assertEquals(2, last.status().term());
    receive(new Message.PreVoteReply(B, A, 2, false, false, true));
    assertEquals(2, last.status().term());
    timeout();
    receive(new Message.PreVoteReply(B, A, 2, false, false, false));
    assertEquals(3, last.status().term(), "B has more entries, but they do not make it a voter");
  }

  @Test
  void aNonVoterWithAMoreCompleteLogDoesNotObject() {
    core =
        new RaftCore(
            Settings.of(A, List.of(B), 7, TIMING),
            new RestoredState(
                new HardState(1, null, false), 0, 0, 0, Configuration.NONE, log(1, 1, 1)));
    step(new Input.TimePassed());
    now += TIMING.longestElectionNanos();
    receive(new Message.PreVote(B, A, 4, 1, 1));
    Message.PreVoteReply reply = one(Message.PreVoteReply.class, last);
    assertEquals(new Message.PreVoteReply(A, B, 3, false, false, false), reply);
  }
}
