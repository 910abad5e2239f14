package io.discovery.server.replica;

import io.discovery.catalog.Snapshot;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import java.util.List;

/**
 * The catalog by the whole log that a server has found at its start. The last entries may never be
 * committed, so it is only for DNS without a leader. It is computed when it is first needed. Any
 * thread.
 */
final class StoredState {
  private final List<Entry> entries;
  private final long lastIndex;
  private Snapshot state;

  StoredState(Snapshot base, List<Entry> entries) {
    this.entries = List.copyOf(entries);
    state = base;
    lastIndex = entries.isEmpty() ? base.index() : entries.getLast().index();
  }

  long lastIndex() {
    return lastIndex;
  }

  /** Blocks. */
  synchronized Snapshot snapshot() {
    if (state.index() < lastIndex) {
      Snapshot next = state;
      for (Entry each : entries) {
        next = after(next, each);
      }
      state = next;
    }
    return state;
  }

  private static Snapshot after(Snapshot before, Entry entry) {
    return switch (entry.kind()) {
      case COMMAND -> Applier.STANDARD.command(before, entry.index(), entry.payload()).next();
      case TERM_START -> Applier.STANDARD.termStart(before, entry.index());
      case CONFIGURATION ->
          Applier.STANDARD.configuration(
              before, entry.index(), Configuration.decode(entry.payload()).featureLevel());
    };
  }
}
