package io.discovery.backend;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands over the state before each log entry that only a snapshot can undo. A replay of the log
 * hands it over again. Any thread; all methods return at once.
 */
public final class EarlierStates {
  /** What has followed the state. */
  public enum Step {
    RESTORE,
    /** The deletion of all keys, which an unset variable in a script is enough to ask for. */
    DELETE,
    /** A higher feature level, which older versions cannot read. */
    UPGRADE
  }

  private final Map<Step, Snapshot> waiting = new EnumMap<>(Step.class);
  private @Nullable BiConsumer<Step, Snapshot> reader;

  /** Sets the reader, which must not block. It also gets the last states from before this call. */
  public synchronized void readBy(BiConsumer<Step, Snapshot> next) {
    reader = next;
    waiting.forEach(next);
    waiting.clear();
  }

  /** Looks at the next entry. */
  public void see(AppliedEntry entry) {
    int level = entry.before().featureLevel();
    if (entry.command() instanceof Command.RestoreEnd
        && entry.result() instanceof Command.Result.Done) {
      offer(Step.RESTORE, entry.before());
    } else if (entry.command() instanceof Command.KvDeleteTree(String prefix)
        && prefix.isEmpty()
        && !entry.changed().isEmpty()) {
      offer(Step.DELETE, entry.before());
    } else if (level > 0 && entry.after().featureLevel() > level) {
      // A new cluster begins at level 0.
      offer(Step.UPGRADE, entry.before());
    }
  }

  private synchronized void offer(Step step, Snapshot state) {
    if (reader == null) {
      waiting.put(step, state.withoutRestore());
    } else {
      reader.accept(step, state.withoutRestore());
    }
  }
}
