package io.discovery.raft.log;

import io.discovery.raft.persistent.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.UUID;

/**
 * Creates the files of a log, and reads the two small ones. The identity is written last, so if it
 * exists all other files must exist too.
 */
final class LogFilesCreator {
  private static final int IDENTITY_BYTES = 2 * Long.BYTES;
  private static final int HARD_STATE_BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

  private LogFilesCreator() {}

  static void create(Disk disk, Collection<String> names, ServerIdentity identity)
      throws IOException {
    refuseExistingLog(disk, names);
    DurableMark.create(disk, identity.cluster()).close();
    write(disk, identity.cluster(), HardState.INITIAL);
    Segment.create(disk, identity.cluster(), 1, 0).close();
    byte[] content = new byte[IDENTITY_BYTES];
    put(ByteBuffer.wrap(content), identity.server());
    FileHeader header = new FileHeader(FileHeader.IDENTITY, identity.cluster(), 0, 0);
    AtomicFile.replace(disk, FileNames.IDENTITY, header, content);
  }

  /**
   * Fails if a log exists. Files of an interrupted creation contain no entries; any others were a
   * log.
   */
  static void refuseExistingLog(Disk disk, Collection<String> names) throws IOException {
    boolean inUse = !FileNames.snapshotsNewestFirst(names).isEmpty();
    for (String name : FileNames.segments(names)) {
      try (Disk.Handle file = disk.open(name)) {
        inUse |= !name.equals(FileNames.segment(1)) || file.size() > FileHeader.BYTES;
      }
    }
    if (inUse) {
      throw LogCorruption.missing(
          FileNames.IDENTITY,
          "Without this file, it is unknown which server and cluster the Raft log belongs to.");
    }
  }

  static ServerIdentity identity(Disk disk) throws IOException {
    try (Disk.Handle file = disk.open(FileNames.IDENTITY)) {
      FileHeader header = FileHeader.read(file, FileNames.IDENTITY, FileHeader.IDENTITY);
      ByteBuffer content = AtomicFile.content(file, FileNames.IDENTITY, IDENTITY_BYTES);
      return new ServerIdentity(uuid(content), header.cluster());
    }
  }

  static void write(Disk disk, UUID cluster, HardState state) throws IOException {
    ByteBuffer b = ByteBuffer.allocate(HARD_STATE_BYTES);
    b.putLong(state.term());
    UUID vote = state.votedFor();
    b.putInt(vote == null ? 0 : 1);
    put(b, vote == null ? new UUID(0, 0) : vote);
    b.putInt(state.tailCut() ? 1 : 0);
    AtomicFile.replace(
        disk,
        FileNames.HARD_STATE,
        new FileHeader(FileHeader.HARD_STATE, cluster, 0, 0),
        b.array());
  }

  static HardState hardState(Disk disk, UUID cluster) throws IOException {
    try (Disk.Handle file = disk.open(FileNames.HARD_STATE)) {
      FileHeader.read(file, FileNames.HARD_STATE, FileHeader.HARD_STATE, cluster);
      ByteBuffer content = AtomicFile.content(file, FileNames.HARD_STATE, HARD_STATE_BYTES);
      long term = content.getLong();
      boolean voted = content.getInt() == 1;
      UUID vote = uuid(content);
      return new HardState(term, voted ? vote : null, content.getInt() == 1);
    }
  }

  private static void put(ByteBuffer into, UUID id) {
    into.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
  }

  private static UUID uuid(ByteBuffer from) {
    return new UUID(from.getLong(), from.getLong());
  }
}
