package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.RestoredState;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The configuration with which a cluster was formed is the first entry of its log. */
class FirstConfigurationTest extends ServerOfThree {
  private static final Configuration FORMED = Configuration.of(List.of(A, B, C));

  private static List<Entry> entries(Output output) {
    return Objects.requireNonNull(output.persist()).entries();
  }

  @Test
  void aServerThatJoinsLaterHasAConfigurationFromTheFirstEntryOn() {
    Configurations joined = new Configurations(Configuration.NONE, RestoredState.nothing());
    joined.append(entries(lead()));
    assertEquals(FORMED, joined.at(1));
  }

  @Test
  void itIsCommittedTogetherWithTheStartOfTheTerm() {
    lead();
    persist();
    assertEquals(List.of(), receive(new Message.Appended(B, A, 1, 1)).apply());
    assertEquals(
        List.of(Entry.Kind.CONFIGURATION, Entry.Kind.TERM_START),
        receive(new Message.Appended(B, A, 1, 2)).apply().stream().map(Entry::kind).toList());
  }

  @Test
  void aLogThatAnOlderVersionBeganIsContinued() {
    restart(1, 1);
    assertEquals(
        List.of(Entry.Kind.TERM_START), entries(lead()).stream().map(Entry::kind).toList());
    assertEquals(FORMED, last.status().configuration());
  }

  @Test
  void aLeaderOfAnOlderVersionMayReplaceIt() {
    lead();
    persist();
    receive(append(B, 2, 0, 0, Entry.termStart(2, 1)));
    assertEquals(1, core.lastIndex());
    assertEquals(status(2, Role.FOLLOWER, B), last.status());
  }

  @Test
  void aSoleVoterThatCannotStoreItRefusesWritesAndStillLeads() {
    core = new RaftCore(A, RestoredState.nothing());
    step(new Input.Propose(List.of(new Proposal(1, new byte[] {1}))));
    persist();
    step(new Input.NotPersisted(1, "disk full"));
    assertInstanceOf(Outcome.Rejected.class, last.outcomes().getFirst().outcome());
    assertEquals(Role.LEADER, last.status().role());
  }
}
