package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import java.util.HashSet;
import java.util.Set;

/**
 * The entries on an agent's node that the current process of the agent did not write. They come
 * from another tool, or from a delayed command of an earlier process. The agent keeps them until it
 * compares everything with the catalog. It must remove all other undeclared entries at once.
 */
final class ForeignRegistrations {
  private final Set<Command> own = new HashSet<>();
  private final Set<Long> writtenAt = new HashSet<>();

  /** The index of the catalog when this process first learned that a command was applied. */
  private long observedSince = Long.MAX_VALUE;

  /** The newest index that the first comparison of this process may include. */
  private long comparedUpTo;

  /** A new process starts. It compares everything that it finds. */
  void processStarted() {
    own.clear();
    writtenAt.clear();
    comparedUpTo = 0;
    observedSince = Long.MAX_VALUE;
  }

  /** The process has learned that a command was applied, and reads the catalog at this index. */
  void commandObserved(long index) {
    if (observedSince == Long.MAX_VALUE) {
      observedSince = index;
    }
  }

  /** The first comparison of the process may include everything up to this index. */
  void read(long index) {
    comparedUpTo = Math.max(comparedUpTo, index);
  }

  /** The process submits a command. */
  void submitted(Command command) {
    own.add(command);
  }

  /** A command was applied for the first time. */
  void applied(String node, Command command, Snapshot after) {
    if (command instanceof Command.Register register
        && register.node().name().equals(node)
        && !own.contains(command)) {
      writtenAt.add(after.index());
    }
  }

  /** Whether the current process did not write the entry. */
  boolean contains(Versioned<?> entry) {
    return writtenAt.contains(entry.modifyIndex());
  }

  /**
   * Whether another writer registered the service after this process had learned that a command was
   * applied. Services that were written together with the node, as by a restore, do not count.
   */
  boolean contains(Snapshot seen, String node, String service) {
    NodeEntry entry = seen.registry().node(node).orElse(null);
    Versioned<?> found = entry == null ? null : entry.services().get(service);
    return entry != null
        && found != null
        && found.modifyIndex() > Math.max(observedSince, entry.node().createIndex())
        && found.modifyIndex() > comparedUpTo
        && contains(found);
  }
}
