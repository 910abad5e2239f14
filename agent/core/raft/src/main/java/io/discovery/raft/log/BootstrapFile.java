package io.discovery.raft.log;

import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The file that stores the {@link BootstrapState}, next to the log that is created later. It
 * contains the server's id, so it is written before the server sends any message. Used by one
 * thread at a time; every method may block.
 */
public final class BootstrapFile {
  /** Cluster id in the header before the server belongs to a cluster. */
  private static final UUID NONE_YET = new UUID(0, 0);

  private BootstrapFile() {}

  /**
   * Reads the file, or creates it. If a log exists without this file, an older version created it:
   * its server belongs to the cluster of the log, and nothing is written.
   *
   * @param ifNew id for a server that has none
   * @return the durable state
   * @throws LogCorruption if the content of this file is damaged, or contradicts the log; nothing
   *     was changed
   */
  public static BootstrapState open(Disk disk, UUID ifNew) throws IOException {
    // Renames of the last process may not be durable yet.
    disk.syncNames();
    List<String> names = disk.names();
    ServerIdentity identity =
        names.contains(FileNames.IDENTITY) ? LogFilesCreator.identity(disk) : null;
    if (names.contains(FileNames.FORMING)) {
      BootstrapState found = read(disk);
      checkIdentity(found, identity);
      return found;
    }
    if (identity != null) {
      return BootstrapState.member(identity.server(), identity.cluster());
    }
    LogFilesCreator.refuseExistingLog(disk, names);
    BootstrapState fresh = BootstrapState.fresh(ifNew);
    write(disk, fresh);
    return fresh;
  }

  /**
   * Replaces the file durably.
   *
   * @throws StorageFull if the disk is full; the next start finds either the old state or this one
   */
  public static void write(Disk disk, BootstrapState state) throws IOException {
    FileHeader header = new FileHeader(FileHeader.FORMING, header(state.cluster()), 0, 0);
    AtomicFile.replace(disk, FileNames.FORMING, header, state.encode());
  }

  private static UUID header(@Nullable UUID cluster) {
    return cluster == null ? NONE_YET : cluster;
  }

  static BootstrapState read(Disk disk) throws IOException {
    try (Disk.Handle file = disk.open(FileNames.FORMING)) {
      FileHeader header = FileHeader.read(file, FileNames.FORMING, FileHeader.FORMING);
      byte[] content = AtomicFile.content(file, FileNames.FORMING);
      try {
        BootstrapState state = BootstrapState.decode(content);
        if (!header.cluster().equals(header(state.cluster()))) {
          throw damage("its header and its content have different cluster IDs");
        }
        return state;
      } catch (IllegalArgumentException e) {
        throw damage(String.valueOf(e.getMessage()));
      }
    }
  }

  private static LogCorruption damage(String what) {
    return new LogCorruption(
        FileNames.FORMING,
        FileHeader.BYTES,
        what,
        "The file may have been written by another program or another version of discovery.",
        LogCorruption.RESTORE);
  }

  /** The log is created only after this file durably contains the server's cluster. */
  private static void checkIdentity(BootstrapState state, @Nullable ServerIdentity identity)
      throws LogCorruption {
    if (identity == null
        || (identity.server().equals(state.self()) && identity.cluster().equals(state.cluster()))) {
      return;
    }
    throw new LogCorruption(
        FileNames.FORMING,
        FileHeader.BYTES,
        ("it belongs to server %s of cluster %s, but the log in the same directory"
                + " belongs to server %s of cluster %s")
            .formatted(state.self(), state.cluster(), identity.server(), identity.cluster()),
        "Either this file or the Raft log is from another server, or from an older backup.",
        LogCorruption.RESTORE);
  }
}
