package io.discovery.local;

import io.discovery.localstate.Input;
import io.discovery.localstate.Output;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.os.Boot;
import io.discovery.os.FileFailure;
import io.discovery.runtime.StorageFull;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes the store and the checkpoint outside the event loop. One thread makes changes durable in
 * their order, all waiting changes at a time.
 */
final class StoreWriter {
  private static final System.Logger LOG = System.getLogger("io.discovery.local");

  /**
   * Changes that may wait. Callers wait for theirs, so more than this means that the disk hangs.
   */
  private static final int WAITING = 4096;

  /** Changes that are kept while the disk refuses writes; then the oldest are discarded. */
  private static final int MAX_PENDING = 10_000;

  /** Longest wait for unfinished writes at the end, ms. */
  private static final long MAX_CLOSE = 500;

  private final RegistrationStore store;
  private final HistoryFile history;
  private final CheckpointFile checkpointFile;
  private final AtomicReference<@Nullable Taken> checkpoint = new AtomicReference<>();
  private final ExecutorService thread = Threads.pool("registrations", 1, WAITING);
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  /** Changes that are not durable yet, the latest for each subject. Used on the thread only. */
  private final SequencedMap<String, Output.Storing> pending = new LinkedHashMap<>();

  /** Changes of one caller. */
  private record Waiting(List<Output.Storing> changes, CompletableFuture<@Nullable Void> stored) {}

  private record Taken(
      Checkpoint checkpoint, boolean last, long at, CompletableFuture<@Nullable Void> written) {}

  StoreWriter(RegistrationStore store, History history) {
    this.store = store;
    this.history = new HistoryFile(store.dataDirectory(), history);
    this.checkpointFile = new CheckpointFile(store.dataDirectory(), Boot.idWithInit());
  }

  /** Reads all that the previous process has left. */
  CompletableFuture<Input.Restored> read() {
    return CompletableFuture.supplyAsync(
        () -> {
          // Versions without a checkpoint have written the history when they stopped in order.
          Resumption absent = history.read() ? Resumption.UPGRADE : Resumption.FIRST_START;
          RegistrationStore.Stored stored = store.read();
          stored.unreadable().forEach(text -> LOG.log(System.Logger.Level.WARNING, text));
          long now = System.currentTimeMillis();
          return stored.at(now, checkpointFile.read(absent, now));
        },
        thread);
  }

  /**
   * Stores a checkpoint, unless a later one arrives before the disk is ready. Completes when one of
   * them is written, or has failed.
   */
  CompletableFuture<@Nullable Void> keep(Checkpoint next, boolean last) {
    long at = System.currentTimeMillis();
    CompletableFuture<@Nullable Void> written = new CompletableFuture<>();
    Taken replaced =
        checkpoint.getAndUpdate(
            old -> new Taken(next, last, at, old == null ? written : old.written()));
    if (replaced != null) {
      return replaced.written();
    }
    try {
      thread.execute(this::writeCheckpoint);
    } catch (RejectedExecutionException e) {
      // The disk hangs, and the next checkpoint tries again.
      checkpoint.set(null);
      written.complete(null);
    }
    return written;
  }

  private void writeCheckpoint() {
    Taken taken = checkpoint.getAndSet(null);
    if (taken != null) {
      checkpointFile.write(taken.checkpoint(), taken.last(), taken.at());
      taken.written().complete(null);
    }
  }

  /** Completes when the changes are durable; otherwise it fails with a message for users. */
  CompletableFuture<@Nullable Void> apply(List<Output.Storing> changes) {
    if (changes.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    Waiting one = new Waiting(changes, new CompletableFuture<>());
    waiting.add(one);
    try {
      thread.execute(this::write);
    } catch (RejectedExecutionException e) {
      waiting.remove(one);
      one.stored.completeExceptionally(
          new LocalAgent.NotPersisted(
              "the change is in effect, but not stored, because the disk does not respond; a"
                  + " restart would lose the change, so repair the disk and repeat the request",
              new IOException(e)));
    }
    return one.stored;
  }

  /** Also writes the changes of later calls, which then find nothing left. */
  private void write() {
    List<Waiting> all = new ArrayList<>();
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      all.add(next);
    }
    all.stream().flatMap(each -> each.changes.stream()).forEach(this::addPending);
    try {
      store.apply(List.copyOf(pending.values()));
      pending.clear();
      all.forEach(each -> each.stored.complete(null));
    } catch (IOException | RuntimeException e) {
      while (pending.size() > MAX_PENDING) {
        pending.pollFirstEntry();
      }
      String remedy = e instanceof StorageFull ? "" : "; repair " + store.dataDirectory();
      String message =
          "the change is in effect, but not stored yet, so a restart would lose it: "
              + FileFailure.why(e)
              + remedy
              + "; the next registration then stores this change, too";
      all.forEach(
          each -> each.stored.completeExceptionally(new LocalAgent.NotPersisted(message, e)));
    }
  }

  private void addPending(Output.Storing change) {
    String subject = RegistrationStore.subject(change);
    pending.remove(subject);
    pending.put(subject, change);
  }

  private void end() {
    if (!pending.isEmpty()) {
      write();
    }
    history.write();
  }

  /** Completes when all changes are durable, or soon in any case. */
  CompletableFuture<@Nullable Void> close() {
    if (!thread.isShutdown()) {
      thread.execute(this::end);
      thread.shutdown();
    }
    return CompletableFuture.runAsync(this::awaitEnd, Threads.virtual("registrations-close"));
  }

  private void awaitEnd() {
    try {
      boolean _ = thread.awaitTermination(MAX_CLOSE, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
