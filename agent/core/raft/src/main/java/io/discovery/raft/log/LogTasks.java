package io.discovery.raft.log;

import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.persistent.Persist;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the disk requests of a core, on the thread of its caller: the one of {@link
 * LogWriter}, or the only one of a simulation. All waiting requests are handed over together. Their
 * writes share one sync (group commit: Gray and Reuter, "Transaction Processing", 9.4.7). A
 * snapshot of the server's own state is written in parts between such groups.
 *
 * <p>Used by one thread at a time; every method may block. The answers are passed on the same
 * thread, in order for each kind of job. After an {@link IOException} from here the log must not be
 * used again.
 */
public final class LogTasks {
  /** A state that is written in parts. */
  @FunctionalInterface
  public interface Parts {
    /** Writes the next part; returns whether more parts follow. */
    boolean writePart(OutputStream out) throws IOException;
  }

  /**
   * Reads the state from a leader's snapshot. The state machine installs it when the core returns
   * {@link Output#restored}.
   */
  @FunctionalInterface
  public interface Restorer {
    /**
     * Reads the state and keeps it, replacing one that was not installed. The state may remain
     * unused: if the snapshot cannot be installed, another one follows.
     *
     * @throws IOException if this program cannot read the snapshot; a {@link RuntimeException}
     *     means the same. The snapshot is not installed then
     */
    void restore(StoredSnapshot snapshot) throws IOException;
  }

  /** A request. */
  public sealed interface Job {
    /**
     * Answered with {@link Input.Persisted} or {@link Input.NotPersisted}, one time for several.
     */
    record Write(Persist persist) implements Job {}

    /** Answered with {@link Input.StorageProbed}. */
    record Probe() implements Job {}

    /**
     * Answered with {@link Input.SnapshotTaken} or {@link Input.SnapshotFailed}. One at a time.
     *
     * @param state the state after the entry, unaffected by entries applied later
     */
    record Save(Output.SnapshotWanted wanted, Parts state) implements Job {}

    /** Answered with {@link Input.ChunkStored} or {@link Input.ChunkNotStored}. */
    record Store(Output.ChunkToStore chunk) implements Job {}

    /** Answered with {@link Input.ChunkRead} or {@link Input.ChunkUnreadable}. */
    record Read(Output.ChunkWanted chunk) implements Job {}
  }

  private final LogStore store;
  private final Restorer restorer;
  private final Consumer<Input> answers;
  private final BiConsumer<String, Exception> problems;

  private @Nullable SnapshotFile saved;
  private Job.@Nullable Save saving;
  private @Nullable SnapshotFile received;
  private boolean refused;
  private String refusedWhy = "";

  /**
   * Creates it.
   *
   * @param store used only by this object from now on
   * @param answers receives the answer to each job; must not block
   * @param problems receives problems that an operator should know, and their cause; work continues
   */
  public LogTasks(
      LogStore store,
      Restorer restorer,
      Consumer<Input> answers,
      BiConsumer<String, Exception> problems) {
    this.store = store;
    this.restorer = restorer;
    this.answers = answers;
    this.problems = problems;
  }

  /** Carries out the jobs, in order where the order matters. */
  public void execute(List<Job> jobs) throws IOException {
    List<Persist> group = new ArrayList<>(jobs.size());
    List<Output.ChunkWanted> reads = new ArrayList<>();
    for (Job job : jobs) {
      switch (job) {
        case Job.Write write -> group.add(write.persist());
        case Job.Probe _ -> {
          write(group);
          probe();
        }
        case Job.Save save -> begin(save);
        case Job.Store part -> {
          write(group);
          store(part.chunk());
        }
        // Reads come last, because other servers wait for the writes.
        case Job.Read part -> reads.add(part.chunk());
      }
    }
    write(group);
    for (Output.ChunkWanted each : reads) {
      read(each);
    }
  }

  private void write(List<Persist> group) throws IOException {
    // Requests that the core made before it learned of a refusal are refused too. It makes no more
    // until a probe succeeds.
    if (!group.isEmpty() && refused) {
      answers.accept(new Input.NotPersisted(group.getLast().term(), refusedWhy));
    } else if (!group.isEmpty()) {
      Persist last = group.getLast();
      try {
        store.persist(group);
        answers.accept(new Input.Persisted(last.term(), last.index()));
      } catch (StorageFull e) {
        refused = true;
        refusedWhy = e.getMessage() + "; writes resume automatically once there is space";
        answers.accept(new Input.NotPersisted(last.term(), refusedWhy));
      }
    }
    group.clear();
  }

  private void probe() throws IOException {
    boolean ready = store.probe();
    refused &= !ready;
    answers.accept(new Input.StorageProbed(ready));
  }

  /** Whether a snapshot is being saved, for {@link #continueSnapshot}. */
  public boolean isSaving() {
    return saved != null;
  }

  private void begin(Job.Save wanted) {
    Output.SnapshotWanted what = wanted.wanted();
    if (saved != null) {
      throw new IllegalStateException(
          "internal error: a snapshot was started while another was being saved");
    }
    if (what.index() < store.newestSnapshot()) {
      // Requested while a leader's snapshot was being installed.
      answers.accept(new Input.SnapshotFailed());
      return;
    }
    try {
      saved = store.beginSnapshot(what.index(), what.term(), what.configuration());
      saving = wanted;
    } catch (IOException e) {
      notSaved(wanted, e);
    }
  }

  /** Writes the next part of a snapshot, if one is being saved. */
  public void continueSnapshot() throws IOException {
    SnapshotFile file = saved;
    Job.Save source = saving;
    if (file == null || source == null) {
      return;
    }
    try {
      if (source.state().writePart(file)) {
        return;
      }
      store.complete(file);
    } catch (IOException | RuntimeException e) {
      // No failure is fatal here, not even of a sync, because the file has no valid name yet. Only
      // the log grows longer.
      dropSaved(source, file, e);
      return;
    }
    try {
      long bytes = store.finishSnapshot(file);
      saved = null;
      saving = null;
      answers.accept(new Input.SnapshotTaken(source.wanted().index(), bytes));
    } catch (StorageFull e) {
      dropSaved(source, file, e);
    }
  }

  private void dropSaved(Job.Save source, SnapshotFile file, Exception why) throws IOException {
    saved = null;
    saving = null;
    file.abandon();
    notSaved(source, why);
  }

  private void notSaved(Job.Save source, Exception why) {
    problems.accept(
        "cannot save the Raft snapshot at index "
            + source.wanted().index()
            + "; writes continue, and the snapshot is tried again later; check the disk",
        why);
    answers.accept(new Input.SnapshotFailed());
  }

  private void store(Output.ChunkToStore chunk) throws IOException {
    if (refused) {
      // The refused write may contain the term of this snapshot.
      dropReceived();
      answers.accept(new Input.ChunkNotStored(chunk.index()));
      return;
    }
    try {
      SnapshotFile file = append(chunk);
      if (chunk.last()) {
        restorer.restore(store.complete(file));
      }
    } catch (IOException | RuntimeException e) {
      notStored(chunk, e);
      return;
    }
    SnapshotFile file = received;
    if (file != null && chunk.last()) {
      try {
        store.install(file);
        received = null;
        dropOutdated(chunk.index());
      } catch (StorageFull e) {
        notStored(chunk, e);
        return;
      }
    }
    answers.accept(new Input.ChunkStored(chunk.index(), chunk.offset() + chunk.bytes().length));
  }

  private SnapshotFile append(Output.ChunkToStore chunk) throws IOException {
    if (chunk.index() <= store.newestSnapshot()) {
      throw new IOException("a snapshot of entry " + store.newestSnapshot() + " exists already");
    }
    if (chunk.offset() == 0) {
      dropReceived();
      received = store.beginReceived(chunk.index(), chunk.term(), chunk.configuration());
    }
    SnapshotFile file = received;
    if (file == null
        || file.index() != chunk.index()
        || file.term() != chunk.term()
        || file.written() != chunk.offset()) {
      throw new IOException("the chunk at byte " + chunk.offset() + " arrived out of order");
    }
    file.write(chunk.bytes(), 0, chunk.bytes().length);
    return file;
  }

  private void notStored(Output.ChunkToStore chunk, Exception why) throws IOException {
    dropReceived();
    problems.accept(
        "cannot store the leader's Raft snapshot at index "
            + chunk.index()
            + "; the leader sends it again; check the disk if this happens repeatedly",
        why);
    answers.accept(new Input.ChunkNotStored(chunk.index()));
  }

  private void dropReceived() throws IOException {
    SnapshotFile file = received;
    received = null;
    if (file != null) {
      file.abandon();
    }
  }

  /** Drops a snapshot of this server that is not newer than the leader's. */
  private void dropOutdated(long index) throws IOException {
    SnapshotFile file = saved;
    Job.Save source = saving;
    if (file != null && source != null && file.index() <= index) {
      saved = null;
      saving = null;
      file.abandon();
      answers.accept(new Input.SnapshotFailed());
    }
  }

  private void read(Output.ChunkWanted wanted) {
    try {
      SnapshotPart part = store.read(wanted.index(), wanted.offset(), wanted.bytes());
      answers.accept(
          new Input.ChunkRead(
              wanted.to(), wanted.index(), wanted.offset(), part.bytes(), part.last()));
    } catch (IOException e) {
      problems.accept(
          "cannot read the Raft snapshot at index "
              + wanted.index()
              + "; a new snapshot is taken for the server that has to catch up; check the disk if"
              + " this happens repeatedly",
          e);
      answers.accept(new Input.ChunkUnreadable(wanted.to(), wanted.index()));
    }
  }

  /** Closes the log; snapshots in progress are dropped. */
  public void close() throws IOException {
    dropReceived();
    SnapshotFile file = saved;
    if (file != null) {
      file.abandon();
    }
    store.close();
  }
}
