package io.discovery.raft.log;

import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.persistent.Configuration;
import java.io.IOException;

/** Writes the log with which a recovered cluster begins. */
public final class RecoveredLogWriter {
  private RecoveredLogWriter() {}

  /**
   * Writes a log that begins with a state, like the log of a server that installed a leader's
   * snapshot. Durable when this returns. Blocks.
   *
   * @param disk empty
   * @param identity the only server, and the new cluster
   * @param replaced bootstrap state of the server whose log is used
   * @param index of the last entry that the state contains
   * @param members the server alone
   * @param state the state after that entry
   */
  public static void write(
      Disk disk,
      ServerIdentity identity,
      BootstrapState replaced,
      long term,
      long index,
      Configuration members,
      LogTasks.Parts state)
      throws IOException {
    BootstrapFile.write(
        disk, BootstrapState.rebuilt(identity.server(), identity.cluster(), replaced));
    try (LogStore store = LogStore.open(disk, identity)) {
      SnapshotFile file = store.beginReceived(index, term, members);
      while (state.writePart(file)) {
        // More parts follow.
      }
      store.complete(file);
      store.install(file);
    }
  }
}
