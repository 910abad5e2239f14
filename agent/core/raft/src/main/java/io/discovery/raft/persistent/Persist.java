package io.discovery.raft.persistent;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State to be made durable, the hard state before the entries. Term and index identify the request
 * and are returned in {@code Input.Persisted}. The index alone is not enough: after a change of
 * term another entry may have the same index.
 *
 * @param term the server's term at the time of the request
 * @param index the last index of its log at that time
 * @param hardState if it has changed
 * @param entries to append. The first one follows the entries requested before, or replaces all
 *     from its index on (only if there are other voters)
 */
public record Persist(long term, long index, @Nullable HardState hardState, List<Entry> entries) {
  public Persist {
    entries = List.copyOf(entries);
  }
}
