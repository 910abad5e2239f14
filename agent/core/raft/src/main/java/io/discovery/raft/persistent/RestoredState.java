package io.discovery.raft.persistent;

import io.discovery.invariant.Invariant;
import java.util.List;

/**
 * The state found on disk at the start, all of it durable.
 *
 * @param snapshotIndex last entry that the snapshot contains, or 0
 * @param snapshotTerm term of that entry, or 0
 * @param snapshotBytes size of the snapshot
 * @param configuration the configuration in the snapshot; {@link Configuration#NONE} without a
 *     snapshot
 * @param entries all entries after the snapshot, in order and without a gap
 */
public record RestoredState(
    HardState hardState,
    long snapshotIndex,
    long snapshotTerm,
    long snapshotBytes,
    Configuration configuration,
    List<Entry> entries) {

  public RestoredState {
    entries = List.copyOf(entries);
    long next = snapshotIndex + 1;
    long term = snapshotTerm;
    for (Entry entry : entries) {
      Invariant.check(entry.index() == next, "restored entries have no gap");
      Invariant.check(entry.term() >= term, "terms in a log never decrease");
      next++;
      term = entry.term();
    }
    Invariant.check(
        term <= hardState.term(), "an entry's term must not be later than the server's term");
  }

  /** The state of a server that has never taken part in a cluster. */
  public static RestoredState nothing() {
    return new RestoredState(HardState.INITIAL, 0, 0, 0, Configuration.NONE, List.of());
  }

  long lastIndex() {
    return snapshotIndex + entries.size();
  }

  long lastTerm() {
    return entries.isEmpty() ? snapshotTerm : entries.getLast().term();
  }
}
