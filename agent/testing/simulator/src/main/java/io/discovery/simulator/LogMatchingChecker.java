package io.discovery.simulator;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.world.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * All entries that were ever in a log. Log Matching (Raft paper, figure 3): if two logs contain an
 * entry with the same index and term, they are identical up to that entry. The property holds for
 * whole logs if it holds for each entry together with the term of the entry before it. So each
 * entry is checked only once.
 */
final class LogMatchingChecker {
  /**
   * An entry.
   *
   * @param termBefore the term of the entry before it
   * @param other another entry with the same index
   */
  private record SeenEntry(Entry entry, long termBefore, @Nullable SeenEntry other) {}

  /** By index, beginning with index 1. */
  private final List<@Nullable SeenEntry> seenEntries = new ArrayList<>();

  private final BiConsumer<Entry, Configuration> onConfiguration;

  /**
   * @param onConfiguration receives each configuration entry when it is first in a log
   */
  LogMatchingChecker(BiConsumer<Entry, Configuration> onConfiguration) {
    this.onConfiguration = onConfiguration;
  }

  /** An entry is in a log, after an entry of this term. */
  void appended(Entry entry, long termBefore) {
    int at = (int) entry.index() - 1;
    while (seenEntries.size() <= at) {
      seenEntries.add(null);
    }
    SeenEntry first = seenEntries.get(at);
    for (SeenEntry seen = first; seen != null; seen = seen.other()) {
      if (seen.entry().term() == entry.term()) {
        checkEqual(seen, entry, termBefore);
        return;
      }
    }
    seenEntries.set(at, new SeenEntry(entry, termBefore, first));
    if (entry.kind() == Entry.Kind.CONFIGURATION) {
      onConfiguration.accept(entry, Configuration.decode(entry.payload()));
    }
  }

  private static void checkEqual(SeenEntry seen, Entry entry, long termBefore) {
    Violation.unless(
        areEqual(seen.entry(), entry),
        () -> "there are two entries %d of term %d".formatted(entry.index(), entry.term()));
    Violation.unless(
        seen.termBefore() == termBefore,
        () ->
            "the entry before entry %d of term %d has term %d here, but term %d in another log"
                .formatted(entry.index(), entry.term(), termBefore, seen.termBefore()));
  }

  /** Whether the entries are equal. */
  @SuppressWarnings("ReferenceEquality") // usually the identical object, which was sent as it is
  static boolean areEqual(Entry one, Entry other) {
    return one == other
        || (one.index() == other.index()
            && one.term() == other.term()
            && one.kind() == other.kind()
            && Arrays.equals(one.payload(), other.payload()));
  }
}
