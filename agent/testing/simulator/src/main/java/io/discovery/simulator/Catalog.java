package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.SnapshotCodec;
import io.discovery.raft.Entry;
import io.discovery.raft.log.LogTasks;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.zip.CRC32C;

/** The state machine of one process: the catalog, applied as the agent applies it. */
final class Catalog {
  /** So few that a small state already has several parts. */
  private static final int RECORDS_IN_PART = 4;

  /** Marks the end, where the length of the next record would be. */
  private static final int END = -1;

  private final CommittedHistory history;
  private final int slot;
  private Snapshot state = Snapshot.EMPTY;
  private Snapshot before = Snapshot.EMPTY;

  Catalog(CommittedHistory history, int slot) {
    this.history = history;
    this.slot = slot;
  }

  Snapshot state() {
    return state;
  }

  /** The state before the last entry. */
  Snapshot before() {
    return before;
  }

  Command.Result apply(long term, Entry entry) {
    before = state;
    CommittedHistory.AppliedEntry applied = history.applied(slot, term, state, entry);
    state = applied.after();
    return applied.result();
  }

  /**
   * Reads the state in a snapshot.
   *
   * @param index the last entry that it contains
   */
  Snapshot read(long index, InputStream in) throws IOException {
    byte[] bytes = in.readAllBytes();
    Snapshot known = history.known(index, bytes);
    return known == null ? history.restored(read(bytes), bytes) : known;
  }

  private static Snapshot read(byte[] bytes) throws IOException {
    SnapshotCodec.Reader reader = new SnapshotCodec.Reader();
    DataInputStream data = new DataInputStream(new ByteArrayInputStream(bytes));
    for (int length = data.readInt(); length != END; length = data.readInt()) {
      reader.accept(data.readNBytes(length));
    }
    return reader.finish();
  }

  /** Replaces the state. */
  void put(Snapshot another) {
    state = another;
    before = another;
  }

  /** Writes a state, some records at a time. */
  static LogTasks.Parts parts(Snapshot snapshot) {
    Iterator<byte[]> records = SnapshotCodec.records(snapshot);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      for (int i = 0; i < RECORDS_IN_PART && records.hasNext(); i++) {
        byte[] record = records.next();
        data.writeInt(record.length);
        data.write(record);
      }
      boolean more = records.hasNext();
      if (!more) {
        data.writeInt(END);
      }
      data.flush();
      return more;
    };
  }

  /** A checksum of the state, for messages. */
  static long hash(Snapshot snapshot) {
    CRC32C crc = new CRC32C();
    for (Iterator<byte[]> each = SnapshotCodec.records(snapshot); each.hasNext(); ) {
      byte[] record = each.next();
      crc.update(record.length);
      crc.update(record);
    }
    return crc.getValue();
  }
}
