package io.discovery.server.replica;

import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.SnapshotCodec;
import io.discovery.server.consensus.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Iterator;

/** The catalog in a snapshot of the log: its records, each after four bytes of length. */
public final class CatalogSnapshots {
  /** Size of the part of a snapshot that is written at once, between writes of log entries. */
  private static final int SNAPSHOT_PART_BYTES = 64 * 1024;

  /**
   * Upper bound of a record's length. It limits the memory that the reader allocates for a corrupt
   * length.
   */
  private static final int MAX_RECORD_BYTES = 64 << 20;

  private CatalogSnapshots() {}

  /** Reads a state to the end of the stream. */
  public static Snapshot read(InputStream in, Parts parts) throws IOException {
    SnapshotCodec.Reader reader = new SnapshotCodec.Reader(parts);
    DataInputStream records = new DataInputStream(in);
    try {
      for (int length = nextLength(records); length >= 0; length = nextLength(records)) {
        byte[] record = records.readNBytes(length);
        if (record.length != length) {
          throw new EOFException("a record of " + length + " bytes is truncated");
        }
        reader.accept(record);
      }
      return reader.finish();
    } catch (IllegalArgumentException e) {
      throw new IOException("the catalog in the snapshot cannot be read: " + e.getMessage(), e);
    }
  }

  private static int nextLength(DataInputStream records) throws IOException {
    int first = records.read();
    if (first < 0) {
      return -1;
    }
    int length = first << 24;
    length |= records.readUnsignedByte() << 16;
    length |= records.readUnsignedShort();
    if (length < 0 || length > MAX_RECORD_BYTES) {
      throw new IOException("a record has the invalid length " + length);
    }
    return length;
  }

  /** Returns a writer of the state. */
  public static StateMachine.SnapshotWriter writer(Snapshot snapshot) {
    Iterator<byte[]> records = SnapshotCodec.records(snapshot);
    return out -> writePart(records, out);
  }

  private static boolean writePart(Iterator<byte[]> records, OutputStream out) throws IOException {
    DataOutputStream data = new DataOutputStream(out);
    while (records.hasNext() && data.size() < SNAPSHOT_PART_BYTES) {
      byte[] record = records.next();
      data.writeInt(record.length);
      data.write(record);
    }
    data.flush();
    return records.hasNext();
  }
}
