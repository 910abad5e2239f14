package io.discovery.catalog.codec;

import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.Parts;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.kv.KvStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Converts a snapshot to and from one stream of bytes: its records, each preceded by its length in
 * four bytes. Equal snapshots have equal streams. The stream is for backups, and contains no gossip
 * keys and no notifications.
 */
public final class StateStream {
  /**
   * Longest record that is accepted, bytes. The content of a record comes from one log entry, or
   * from two (a check repeats the tags of its service), each of at most 2 MiB.
   */
  public static final int MAX_RECORD_BYTES = 8 << 20;

  private static final byte[] NOTHING = {};

  private StateStream() {}

  /** The stream in pieces of one record each, which are created when they are requested. */
  public static Iterator<byte[]> encode(Snapshot snapshot) {
    Snapshot whole = snapshot.withoutRestore().with(GossipKeys.NONE).with(NodeOwners.EMPTY);
    Parts saved = whole.parts().map(each -> each.part().isInBackups() ? each : each.emptied());
    Iterator<byte[]> records = SnapshotCodec.records(whole.with(saved));
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return records.hasNext();
      }

      @Override
      public byte[] next() {
        byte[] record = records.next();
        return ByteBuffer.allocate(Integer.BYTES + record.length)
            .putInt(record.length)
            .put(record)
            .array();
      }
    };
  }

  /** Decodes a stream that arrives in pieces split at any position. Used by one thread. */
  public static final class Decoder {
    private final SnapshotCodec.Reader reader;

    /** Beginning of a record that is not complete yet. */
    private byte[] tail;

    /** Decodes a stream from its beginning; a view of a topic has {@link Parts#NONE}. */
    public Decoder(Parts parts) {
      reader = SnapshotCodec.Reader.ofRestoredState(parts);
      tail = NOTHING;
    }

    /** Continues a restore in progress. */
    public Decoder(PendingRestore restoring, KvStore present) {
      reader = new SnapshotCodec.Reader(restoring, present);
      tail = restoring.tail();
    }

    /**
     * Decodes the next piece.
     *
     * @throws IllegalArgumentException if it is not a state that this version supports
     */
    public void accept(byte[] bytes, int from, int length) {
      byte[] all = Arrays.copyOf(tail, tail.length + length);
      System.arraycopy(bytes, from, all, tail.length, length);
      ByteBuffer in = ByteBuffer.wrap(all);
      while (in.remaining() >= Integer.BYTES) {
        int record = in.getInt(in.position());
        if (record < 0 || record > MAX_RECORD_BYTES) {
          throw new IllegalArgumentException(
              "the snapshot contains a record with an invalid length of " + record + " bytes");
        }
        if (in.remaining() - Integer.BYTES < record) {
          break;
        }
        byte[] content = new byte[record];
        in.getInt();
        in.get(content);
        reader.accept(content);
      }
      tail = Arrays.copyOfRange(all, in.position(), all.length);
    }

    /**
     * Returns the snapshot.
     *
     * @throws IllegalArgumentException if the stream is incomplete
     */
    public Snapshot finish() {
      if (tail.length > 0) {
        throw new IllegalArgumentException("the state ends within a record");
      }
      return reader.finish();
    }

    /**
     * Changes to another stream by decoding only the records that differ. That succeeds if only
     * results of checks have changed.
     *
     * @param decoded the complete stream that this decoder has read
     * @return false if a new decoder must read the other stream; this one is then useless
     * @throws IllegalArgumentException if a record is damaged
     */
    public boolean update(byte[] decoded, byte[] next) {
      ByteBuffer before = ByteBuffer.wrap(decoded);
      ByteBuffer after = ByteBuffer.wrap(next);
      int from = 0;
      int to = 0;
      while (from < decoded.length && to <= next.length - Integer.BYTES) {
        int oldLength = before.getInt(from);
        int length = after.getInt(to);
        from += Integer.BYTES;
        to += Integer.BYTES;
        if (length < 0 || length > next.length - to) {
          return false;
        }
        if (!Arrays.equals(decoded, from, from + oldLength, next, to, to + length)
            && !reader.replace(
                Arrays.copyOfRange(decoded, from, from + oldLength),
                Arrays.copyOfRange(next, to, to + length))) {
          return false;
        }
        from += oldLength;
        to += length;
      }
      return from == decoded.length && to == next.length;
    }

    public byte[] tail() {
      return tail;
    }

    public SnapshotCodec.Reader reader() {
      return reader;
    }
  }
}
