package io.discovery.server.replica;

import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.os.Failures;
import io.discovery.raft.log.LogTasks;
import io.discovery.raft.log.StoredSnapshot;
import io.discovery.raft.log.SurvivingLog;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.server.consensus.StateMachine;
import java.io.IOException;
import java.io.InputStream;

/**
 * The catalog of a server that will not start again, computed from its log. All entries are
 * applied, because no server is left that could tell which ones were committed. Used by one thread.
 */
public final class SurvivingState {
  private final CatalogStateMachine stateMachine;

  /**
   * Applies the log.
   *
   * @throws IOException if this version cannot apply an entry
   */
  public SurvivingState(SurvivingLog log, Parts parts) throws IOException {
    stateMachine = new CatalogStateMachine(() -> parts, (_, _, _, _, _) -> {});
    StoredSnapshot snapshot = log.snapshot();
    if (snapshot != null) {
      try (InputStream in = snapshot.open()) {
        stateMachine.restore(snapshot.index(), snapshot.term(), in);
      }
    }
    for (Entry each : log.entries()) {
      apply(each);
    }
  }

  private void apply(Entry entry) throws IOException {
    try {
      if (entry.kind() == Entry.Kind.CONFIGURATION) {
        int level = Configuration.decode(entry.payload()).featureLevel();
        stateMachine.configured(entry.index(), entry.term(), level);
      } else {
        stateMachine.apply(entry.index(), entry.term(), entry.payload());
      }
    } catch (RuntimeException e) {
      throw new IOException(
          "Raft log entry %d cannot be applied (%s); use the version of discovery that wrote the entry, or a newer one"
              .formatted(entry.index(), Failures.reason(e)),
          e);
    }
  }

  /** Returns the state after the last entry. */
  public Snapshot snapshot() {
    return stateMachine.state();
  }

  /** Returns the state in parts, to be written as the snapshot of a later entry. */
  public LogTasks.Parts at(long index, long term) {
    stateMachine.configured(index, term, stateMachine.state().featureLevel());
    StateMachine.SnapshotWriter writer = stateMachine.snapshot();
    return writer::writePart;
  }
}
