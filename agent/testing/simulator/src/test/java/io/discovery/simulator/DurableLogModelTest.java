package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.catalog.Snapshot;
import io.discovery.raft.Input;
import io.discovery.raft.RaftCore;
import io.discovery.raft.Settings;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Histories of a log that few seeds produce. */
class DurableLogModelTest {
  private final Cluster cluster =
      new Cluster(Kind.REGISTERS, new World(1, false), BugSeams.SOUND, new Coverage(), 3);
  private final DurableLogModel model = cluster.servers.getFirst().checker.logModel;

  /** A paused server reads an Append of term 2 after term 3 has committed its entry of term 1. */
  @Test
  void aDeposedLeaderMayReplaceAnEntryThatALaterTermCommitted() {
    store(1, 1);
    commitFirstEntryInTerm(3);
    store(2, 1);
    assertEquals(2, model.durable.term(1));
  }

  @Test
  void replacingAnEntryThatAnEarlierTermCommittedIsAViolation() {
    store(1, 1);
    commitFirstEntryInTerm(3);
    assertThrows(Violation.class, () -> store(4, 1));
  }

  @Test
  void appendingToARefusedEntryIsAViolation() {
    request(1, 1);
    model.refused();
    assertThrows(Violation.class, () -> request(1, 2));
  }

  /** The core handles waiting proposals before the refusal that the writer has reported. */
  @Test
  void aCoreMayAppendToRefusedEntriesUntilItLearnsOfTheRefusal() throws IOException {
    Server server = cluster.servers.getFirst();
    ServerProcess process = new ServerProcess(server);
    Settings settings = Settings.of(server.id(), server.initial(), 1, Cluster.TIMING, 1);
    RaftCore core = new RaftCore(settings, RestoredState.nothing());
    ProcessChecker checker =
        new ProcessChecker(server, process, core, new CheckedCatalog(server, process));
    Input refusal = new Input.NotPersisted(1, "the disk is full");
    request(1, 1);
    checker.logged(refusal);
    request(1, 2);
    checker.stepping(0, refusal);
    assertThrows(Violation.class, () -> request(1, 3));
  }

  /** A full disk refuses the leader's snapshot too, so it replaces nothing. */
  @Test
  void aRefusalKeepsTheDurableEntriesAfterAPendingSnapshot() {
    store(1, 1);
    store(1, 2);
    request(1, 3);
    model.installing(1);
    model.refused();
    assertEquals(2, model.durable.last());
  }

  private void request(long term, long index) {
    model.requested(new Persist(term, index, null, List.of(entry(term, index))), false, 0);
  }

  private void store(long term, long index) {
    request(term, index);
    model.durable(new Input.Persisted(term, index));
  }

  private void commitFirstEntryInTerm(long term) {
    var _ = cluster.checks.history().applied(1, term, Snapshot.EMPTY, entry(1, 1));
  }

  private static Entry entry(long term, long index) {
    return new Entry(Entry.Kind.TERM_START, term, index, new byte[0]);
  }
}
