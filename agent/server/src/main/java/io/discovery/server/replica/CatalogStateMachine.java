package io.discovery.server.replica;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.CommandCodec;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.SnapshotCodec;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.Topic;
import io.discovery.raft.Status;
import io.discovery.server.consensus.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state machine of the log: applies entries to the catalog. Called by the log only. */
final class CatalogStateMachine implements StateMachine<Command.Result> {
  /** Size of the part of a snapshot that is written at once, between writes of log entries. */
  private static final int SNAPSHOT_PART_BYTES = 64 * 1024;

  /**
   * Upper bound of a record's length. It limits the memory that the reader allocates for a corrupt
   * length.
   */
  private static final int MAX_RECORD_BYTES = 64 << 20;

  /** Receives the states that readers may see. */
  interface Publisher {
    /**
     * Publishes the state after a batch of entries or a change of the server's status.
     *
     * @param appliedTerm term of the last applied entry
     * @param changed topics that changed in this batch
     * @param replaced whether a snapshot replaced the whole state, so that every topic may have
     *     changed
     */
    void publish(
        Snapshot snapshot, long appliedTerm, Status status, Set<Topic> changed, boolean replaced);
  }

  private record Received(long term, Snapshot snapshot, StateSize size) {}

  private final Publisher publisher;
  private final Set<Topic> changed = new HashSet<>();
  private Snapshot snapshot = Snapshot.EMPTY;

  /** Written together with the snapshot; read by threads that propose commands. */
  private volatile StateSize size = StateSize.NONE;

  private long appliedTerm;
  private boolean replaced;
  private volatile @Nullable Received received;

  CatalogStateMachine(Publisher publisher) {
    this.publisher = publisher;
  }

  /** Returns the state after the last applied entry. */
  Snapshot state() {
    return snapshot;
  }

  /** Returns the size of that state. Any thread. */
  StateSize size() {
    return size;
  }

  @Override
  public void restore(long index, long term, InputStream in) throws IOException {
    snapshot = read(in);
    size = StateSize.of(snapshot);
    appliedTerm = term;
  }

  @Override
  public void receive(long index, long term, InputStream in) throws IOException {
    Snapshot next = read(in);
    received = new Received(term, next, StateSize.of(next));
  }

  @Override
  public void installReceived(long index) {
    Received next = received;
    if (next == null || next.snapshot().index() != index) {
      throw new IllegalStateException("the state after entry " + index + " was not received");
    }
    received = null;
    snapshot = next.snapshot();
    size = next.size();
    appliedTerm = next.term();
    replaced = true;
  }

  private static Snapshot read(InputStream in) throws IOException {
    SnapshotCodec.Reader reader = new SnapshotCodec.Reader();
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

  @Override
  public Command.Result apply(long index, long term, byte[] payload) {
    appliedTerm = term;
    if (payload.length == 0) {
      snapshot = Apply.skip(snapshot, index);
      changed.add(new Topic.Leader());
      return new Command.Result.Done();
    }
    CommandCodec.Stamped stamped = CommandCodec.decode(payload);
    ApplyResult applied = Apply.apply(snapshot, index, stamped.clusterTime(), stamped.command());
    size = size.after(snapshot, applied.next(), applied.changed());
    snapshot = applied.next();
    changed.addAll(applied.changed());
    return applied.result();
  }

  @Override
  public Command.Result configured(long index, long term, int featureLevel) {
    appliedTerm = term;
    snapshot = Apply.configured(snapshot, index, featureLevel);
    return new Command.Result.Done();
  }

  @Override
  public void publish(Status status) {
    publisher.publish(snapshot, appliedTerm, status, changed, replaced);
    changed.clear();
    replaced = false;
  }

  @Override
  public SnapshotWriter snapshot() {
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
