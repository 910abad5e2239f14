package io.discovery.raft;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Claims of the dissertation's chapter 4, and of the package documentation about members and
 * feature levels.
 */
class MembersTest extends ServerOfThree {
  private static final UUID D = new UUID(0, 4);

  private static final MemberChange ADD_D = new MemberChange.Add(D, "d:8300", true);

  /** Makes the server a leader that has committed an entry of its term. */
  private void established() {
    lead();
    persist();
    receive(new Message.Appended(B, A, 1, 2));
    step(new Input.Applied(2));
  }

  private Outcome outcome() {
    return last.outcomes().getLast().outcome();
  }

  private String refusal() {
    return assertInstanceOf(Outcome.Rejected.class, outcome()).why();
  }

  private Configuration configuration() {
    return last.status().configuration();
  }

  private static Entry configuration(long index, long term, UUID... voters) {
    return Entry.of(Configuration.of(List.of(voters)), term, index);
  }

  @Test
  void section41AConfigurationTakesEffectWhenItIsInTheLog() {
    established();
    step(new Input.Change(9, new MemberChange.Remove(C)));
    assertEquals(List.of(A, B), configuration().voters());
    persist();
    receive(new Message.Appended(C, A, 1, 3));
    assertTrue(last.apply().isEmpty(), "C is no longer counted");
    receive(new Message.Appended(B, A, 1, 3));
    assertEquals(3, last.apply().getLast().index());
  }

  @Test
  void aRemovalIsAnsweredOnceALaterEntryConfirmsThatItIsCommitted() {
    established();
    step(new Input.Change(9, new MemberChange.Remove(C)));
    persist();
    receive(new Message.Appended(B, A, 1, 3));
    assertTrue(last.outcomes().isEmpty(), "only this server knows that the removal is committed");
    Entry confirmation = Objects.requireNonNull(last.persist()).entries().getFirst();
    assertEquals(Configuration.of(List.of(A, B)), Configuration.decode(confirmation.payload()));
    persist();
    receive(new Message.Appended(B, A, 1, 4));
    assertEquals(new Outcome.Committed(4, 1), outcome());
    assertNull(last.persist(), "the configuration is repeated only once");
  }

  @Test
  void afterATornTailAnUnconfirmedRemovalNeedsTheConsentOfTheRemovedServer() {
    restart(List.of(entry(1, 1), configuration(2, 1, A, C)));
    timeout();
    assertEquals(
        List.of(B, C), of(Message.PreVote.class, last).stream().map(Message::to).sorted().toList());
    receive(new Message.PreVoteReply(C, A, 3, true, true));
    assertTrue(of(Message.Vote.class, last).isEmpty(), "B may hold what C has lost");
    receive(new Message.PreVoteReply(B, A, 3, true, false));
    assertEquals(3, last.status().term());
  }

  @Test
  void afterATornTailAConfirmedRemovalNeedsNoConsentOfTheRemovedServer() {
    restart(List.of(entry(1, 1), configuration(2, 1, A, C), configuration(3, 1, A, C)));
    timeout();
    assertEquals(C, one(Message.PreVote.class, last).to());
    receive(new Message.PreVoteReply(C, A, 3, true, true));
    assertEquals(3, last.status().term());
  }

  private void restart(List<Entry> log) {
    core = server(new HardState(2, null, false), log);
    step(new Input.TimePassed());
    now += TIMING.longestElectionNanos();
  }

  @Test
  void section41ATruncatedConfigurationIsNoLongerInEffect() {
    receive(append(B, 1, 0, 0, entry(1, 1), configuration(2, 1, A, B)));
    persist();
    assertEquals(List.of(A, B), configuration().voters());
    receive(append(C, 2, 1, 1, entry(2, 2)));
    assertEquals(List.of(A, B, C), configuration().voters());
  }

  @Test
  void aLeaderRefusesChangesBeforeItHasCommittedAnEntryOfItsTerm() {
    lead();
    step(new Input.Change(9, ADD_D));
    assertContains(refusal(), "the leader has only just been elected");
    assertNull(configuration().find(D));
  }

  @Test
  void section41OneChangeAtATime() {
    established();
    step(new Input.Change(9, ADD_D));
    assertTrue(last.outcomes().isEmpty());
    step(new Input.Change(10, new MemberChange.Remove(C)));
    assertContains(refusal(), "another change is in progress");
  }

  @Test
  void section421AJoiningServerBecomesAVoterOnceItHasCaughtUp() {
    established();
    step(new Input.Change(9, ADD_D));
    persist();
    receive(new Message.Appended(B, A, 1, 3));
    assertEquals(
        Member.Suffrage.JOINING, Objects.requireNonNull(configuration().find(D)).suffrage());
    receive(new Message.HeartbeatReply(D, A, 1, 0, 0));
    assertFalse(configuration().voters().contains(D), "nothing is known of its log");
    receive(new Message.Appended(D, A, 1, 3));
    assertTrue(configuration().voters().contains(D));
  }

  @Test
  void aLearnerIsPromotedOnlyWhenItHasCaughtUp() {
    established();
    step(new Input.Change(9, new MemberChange.Add(D, "", false)));
    persist();
    receive(new Message.Appended(B, A, 1, 3));
    receive(new Message.HeartbeatReply(D, A, 1, 0, 0));
    step(new Input.Change(10, new MemberChange.Promote(D)));
    assertContains(refusal(), "has not caught up");
    receive(new Message.Appended(D, A, 1, 3));
    step(new Input.Change(11, new MemberChange.Promote(D)));
    assertTrue(configuration().voters().contains(D));
  }

  @Test
  void section422ARemovedServerMayRunForElectionWhileTheRemovalMayBeUncommitted() {
    receive(append(B, 1, 0, 0, entry(1, 1), configuration(2, 1, B, C)));
    persist();
    assertEquals(Role.CANDIDATE, timeout().status().role());
  }

  @Test
  void section422ALeaderThatRemovesItselfStepsDownOnceTheRemovalIsDurableOnItsDisk() {
    established();
    step(new Input.Change(9, new MemberChange.Remove(A)));
    Persist requested = Objects.requireNonNull(last.persist());
    assertEquals(List.of(B, C, A), last.status().reachable().stream().map(Member::id).toList());
    receive(new Message.Appended(B, A, 1, 3));
    receive(new Message.Appended(C, A, 1, 3));
    assertEquals(Role.LEADER, last.status().role(), "the client is not answered yet");
    assertEquals(List.of(B, C, A), last.status().reachable().stream().map(Member::id).toList());
    confirmRemoval();
    assertEquals(Role.LEADER, last.status().role(), "the client is not answered yet");
    step(new Input.Persisted(requested.term(), requested.index()));
    step(new Input.Persisted(1, 4));
    assertEquals(new Outcome.Committed(4, 1), outcome());
    assertEquals(Role.FOLLOWER, last.status().role());
    assertEquals(List.of(B, C), last.status().reachable().stream().map(Member::id).toList());
  }

  @Test
  void section422ARemovedServerThatWasAddedAfterItsSnapshotMayRunForElection() {
    RestoredState restored =
        new RestoredState(
            new HardState(1, null, false),
            5,
            1,
            0,
            Configuration.of(List.of(B, C)),
            List.of(configuration(6, 1, A, B, C), configuration(7, 1, B, C)));
    core = new RaftCore(Settings.of(A, Configuration.NONE, 7, TIMING, 0), restored);
    step(new Input.TimePassed());
    assertEquals(Role.CANDIDATE, timeout().status().role());
  }

  @Test
  void section422AServerDoesNotRunForElectionOnceItsRemovalIsCommitted() {
    receive(append(B, 1, 0, 0, entry(1, 1), configuration(2, 1, B, C)));
    persist();
    receive(new Message.Heartbeat(B, A, 1, 2, 1));
    step(new Input.Applied(2));
    now += 10 * TIMING.longestElectionNanos();
    assertEquals(Role.FOLLOWER, step(new Input.TimePassed()).status().role());
  }

  @Test
  void section422ALeaderThatRemovesItselfLeadsUntilTheRemovalIsCommitted() {
    established();
    step(new Input.Change(9, new MemberChange.Remove(A)));
    persist();
    receive(new Message.Appended(B, A, 1, 3));
    assertTrue(last.status().leads(), "its own copy is not counted");
    receive(new Message.Appended(C, A, 1, 3));
    persist();
    confirmRemoval();
    assertEquals(Role.FOLLOWER, last.status().role());
    assertEquals(B, one(Message.TimeoutNow.class, last).to());
  }

  private void confirmRemoval() {
    receive(new Message.Appended(B, A, 1, 4));
    receive(new Message.Appended(C, A, 1, 4));
  }

  @Test
  void theLastVoterIsNotRemoved() {
    core = new RaftCore(A, RestoredState.nothing());
    step(new Input.TimePassed());
    persist();
    persist();
    step(new Input.Applied(2));
    step(new Input.Change(9, new MemberChange.Remove(A)));
    assertContains(refusal(), "is the last voter");
  }

  @Test
  void aRefusedChangeNamesTheServerAndTheRemedy() {
    established();
    step(new Input.Change(1, new MemberChange.Remove(D)));
    assertContains(refusal(), D + " is not a member; see \"discovery operator raft list-peers");
    step(new Input.Change(2, new MemberChange.Add(B, "", true)));
    assertContains(refusal(), B + " is a member already");
    step(new Input.Change(3, new MemberChange.Readdress(B, "x".repeat(301))));
    assertContains(refusal(), "longer than 300 bytes");
  }

  @Test
  void anAddressCanBeChangedWithoutChangingTheVoters() {
    established();
    step(new Input.Change(1, new MemberChange.Readdress(B, "b2:8300")));
    assertEquals("b2:8300", Objects.requireNonNull(configuration().find(B)).address());
    assertEquals(List.of(A, B, C), configuration().voters());
  }

  private void features(int level) {
    core =
        new RaftCore(
            Settings.of(A, Configuration.of(List.of(A, B, C)), 7, TIMING, level),
            RestoredState.nothing());
    step(new Input.TimePassed());
  }

  @Test
  void theFeatureLevelRisesOnceAllVotersSupportIt() {
    features(2);
    established();
    receive(new Message.HeartbeatReply(B, A, 1, 1, 2));
    assertEquals(0, configuration().featureLevel(), "nothing is known of C");
    receive(new Message.HeartbeatReply(C, A, 1, 1, 1));
    assertEquals(1, configuration().featureLevel());
  }

  @Test
  void aServerStopsBeforeItAppliesAnUnsupportedFeatureLevel() {
    Entry newer = Entry.of(Configuration.of(List.of(A, B, C)).at(3), 1, 2);
    receive(append(B, 1, 0, 0, entry(1, 1), newer));
    persist();
    Message commits = new Message.Heartbeat(B, A, 1, 2, 1);
    String why =
        String.valueOf(
            assertThrows(UnsupportedFeatureLevel.class, () -> receive(commits)).getMessage());
    assertContains(why, "feature level 3, but this version of discovery supports levels up to 0");
  }

  @Test
  void aServerThatDoesNotSupportTheFeatureLevelIsNotPromoted() {
    features(1);
    established();
    receive(new Message.HeartbeatReply(B, A, 1, 1, 1));
    receive(new Message.HeartbeatReply(C, A, 1, 1, 1));
    persist();
    receive(new Message.Appended(B, A, 1, 3));
    step(new Input.Change(9, ADD_D));
    persist();
    receive(new Message.Appended(B, A, 1, 4));
    receive(new Message.Appended(D, A, 1, 4));
    receive(new Message.HeartbeatReply(D, A, 1, 1, 0));
    step(new Input.Change(10, new MemberChange.Promote(D)));
    assertContains(refusal(), "not known to support the cluster's feature level 1");
  }

  @Test
  void aConfigurationSurvivesEncodingAndDecoding() {
    Configuration written =
        new Configuration(
            List.of(
                new Member(A, "10.0.0.1:8300", Member.Suffrage.VOTER),
                new Member(B, "", Member.Suffrage.JOINING),
                new Member(D, "dä:1", Member.Suffrage.LEARNER)),
            7);
    assertEquals(written, Configuration.decode(written.encode()));
    byte[] cut = java.util.Arrays.copyOf(written.encode(), 20);
    assertThrows(IllegalArgumentException.class, () -> Configuration.decode(cut));
  }
}
