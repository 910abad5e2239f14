package io.discovery.server.replica;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.Topic;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Entry;
import io.discovery.server.consensus.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state machine of the log: applies entries to the catalog. Called by the log only. */
final class CatalogStateMachine implements StateMachine<Command.Result> {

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

  private final Applier applier;
  private final Publisher publisher;
  private Set<Topic> changed = new HashSet<>();
  private Snapshot snapshot;

  /** Written together with the snapshot; read by threads that propose commands. */
  private volatile StateSize size = StateSize.NONE;

  private long appliedTerm;
  private boolean replaced;
  private volatile @Nullable Received received;
  private volatile @Nullable StoredState stored;

  CatalogStateMachine(Applier applier, Publisher publisher) {
    this.applier = applier;
    snapshot = applier.parts().beginning();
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
    snapshot = CatalogSnapshots.read(in, applier.parts());
    size = StateSize.of(snapshot);
    appliedTerm = term;
  }

  @Override
  public void found(List<Entry> entries) {
    stored = new StoredState(snapshot, entries);
  }

  /** Returns the state on the disk at the start, until the applied one is as new. Any thread. */
  @Nullable StoredState stored() {
    return stored;
  }

  @Override
  public void receive(long index, long term, InputStream in) throws IOException {
    Snapshot next = CatalogSnapshots.read(in, applier.parts());
    received = new Received(term, next, StateSize.of(next));
  }

  @Override
  public void installReceived(long index) {
    Received next = received;
    if (next == null || next.snapshot().index() != index) {
      throw new IllegalStateException(
          "internal error: the state after entry " + index + " was not received");
    }
    received = null;
    snapshot = next.snapshot();
    size = next.size();
    appliedTerm = next.term();
    replaced = true;
  }

  @Override
  public Command.Result apply(long index, long term, byte[] payload) {
    appliedTerm = term;
    if (payload.length == 0) {
      snapshot = applier.termStart(snapshot, index);
      changed.add(new Topic.Leader());
      return new Command.Result.Done();
    }
    ApplyResult applied = applier.command(snapshot, index, payload);
    size = size.after(snapshot, applied.next(), applied.changed());
    snapshot = applied.next();
    changed.addAll(applied.changed());
    return applied.result();
  }

  @Override
  public Command.Result configured(long index, long term, int featureLevel) {
    appliedTerm = term;
    snapshot = applier.configuration(snapshot, index, featureLevel);
    return new Command.Result.Done();
  }

  @Override
  public void publish(Status status) {
    StoredState old = stored;
    if (old != null && snapshot.index() >= old.lastIndex()) {
      stored = null;
    }
    publisher.publish(snapshot, appliedTerm, status, changed, replaced);
    // A cleared set would keep the size of the largest batch, and be as slow to walk.
    changed = new HashSet<>();
    replaced = false;
  }

  @Override
  public SnapshotWriter snapshot() {
    return CatalogSnapshots.writer(snapshot);
  }
}
