package io.discovery.catalog;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The parts of a snapshot with their states. Only servers have any.
 *
 * @param all in the order in which they follow a command; all servers must have the same
 */
public record Parts(List<Slot<?>> all) {
  public static final Parts NONE = new Parts(List.of());

  /** A part with its state. */
  public record Slot<S extends Part.State>(Part<S> part, S state) {
    private Slot<S> with(S next) {
      return new Slot<>(part, next);
    }

    public Slot<S> emptied() {
      return with(part.empty());
    }

    public Slot<S> withoutPending() {
      return with(part.withoutPending(state));
    }

    public Slot<S> restored(Snapshot backup, Snapshot next, boolean foreign) {
      return with(part.restored(state, backup, next, foreign));
    }

    public long bytes() {
      return part.bytes(state);
    }

    public Stream<Stream<SnapshotRecord>> records() {
      return part.records(state);
    }

    public long recordCount() {
      return part.recordCount(state);
    }

    public Slot<S> plus(SnapshotRecord record, KvStore keys) throws InvalidProtocolBufferException {
      return with(part.plus(state, record, keys));
    }

    public void writeHeader(SnapshotHeader.Builder header) {
      part.writeHeader(state, header);
    }

    public Slot<S> readHeader(SnapshotHeader header) {
      return with(part.readHeader(state, header));
    }
  }

  public Parts {
    all = List.copyOf(all);
  }

  /** These parts with their empty states. */
  public static Parts of(List<? extends Part<?>> parts) {
    return new Parts(parts.stream().<Slot<?>>map(Parts::empty).toList());
  }

  private static <S extends Part.State> Slot<S> empty(Part<S> part) {
    return new Slot<>(part, part.empty());
  }

  /** The state of that class or interface, if a part has one. */
  public <S> S find(Class<S> type, S absent) {
    for (Slot<?> each : all) {
      if (type.isInstance(each.state())) {
        return type.cast(each.state());
      }
    }
    return absent;
  }

  /** Replaces the state of the same class. */
  @SuppressWarnings("unchecked") // the class of the state is that of the slot
  Parts with(Part.State state) {
    List<Slot<?>> next = new ArrayList<>(all);
    for (int i = 0; i < next.size(); i++) {
      if (next.get(i).state().getClass() == state.getClass()) {
        next.set(i, ((Slot<Part.State>) next.get(i)).with(state));
        return new Parts(next);
      }
    }
    throw new IllegalStateException("no part has a state of " + state.getClass());
  }

  /** The state of a server with these parts before the first entry. */
  public Snapshot beginning() {
    return Snapshot.EMPTY.with(map(Slot::emptied));
  }

  /** Changes all states. */
  public Parts map(UnaryOperator<Slot<?>> change) {
    return new Parts(all.stream().map(change).toList());
  }

  /** See {@link Part#bytes}. */
  public long bytes() {
    long sum = 0;
    for (Slot<?> each : all) {
      sum += each.bytes();
    }
    return sum;
  }
}
