package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Part;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.raft.ReadConsistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The real catalog without a log: commands are applied at once, on the caller's thread. */
public final class MemoryCatalog implements CatalogAccess {
  private volatile PublishedState published;
  private final List<RegisteredWatch> watches = new ArrayList<>();
  private CommandFailure.@Nullable Kind failing;

  /**
   * The confirmation that reads wait for, unless they accept stale data; null if the published
   * state always counts as current.
   */
  public volatile @Nullable CompletionStage<@Nullable Void> current;

  /** Time of the commands, ms; constant unless a test changes it. */
  public final AtomicLong clusterTime = new AtomicLong(1_000_000);

  /** One permit for each registered watch: a test can wait until a query blocks. */
  public final Semaphore watched = new Semaphore(0);

  /** The commands that {@link #failWith} has made fail. */
  public final Queue<Command> failed = new ConcurrentLinkedQueue<>();

  private final class RegisteredWatch implements Watch {
    private final Topic topic;
    private final long index;
    private final Runnable wake;

    RegisteredWatch(Topic topic, long index, Runnable wake) {
      this.topic = topic;
      this.index = index;
      this.wake = wake;
    }

    @Override
    public void cancel() {
      synchronized (MemoryCatalog.this) {
        watches.remove(this);
        MemoryCatalog.this.notifyAll();
      }
    }
  }

  public MemoryCatalog(String leader) {
    this.published =
        new PublishedState(Apply.configured(Snapshot.EMPTY, 0, FeatureLevel.SUPPORTED), 1, leader);
  }

  @Override
  public PublishedState published() {
    return published;
  }

  /** Time since the last message of a leader, ms. */
  public volatile long lastContactMillis;

  @Override
  public long lastContactMillis() {
    return lastContactMillis;
  }

  /** Gives the state further parts. */
  public synchronized void add(List<Part<?>> parts) {
    List<Parts.Slot<?>> all = new ArrayList<>(published.snapshot().parts().all());
    all.addAll(Parts.of(parts).all());
    published =
        new PublishedState(
            published.snapshot().with(new Parts(all)), published.term(), published.leader());
  }

  /** All further commands fail with this kind. */
  public synchronized void failWith(CommandFailure.Kind kind) {
    failing = kind;
  }

  public synchronized void lead(String leader) {
    published = new PublishedState(published.snapshot(), published.term() + 1, leader);
  }

  @Override
  public boolean isCurrent(ReadConsistency guarantee) {
    return current == null;
  }

  @Override
  public CompletionStage<@Nullable Void> current(ReadConsistency guarantee) {
    CompletionStage<@Nullable Void> stage = current;
    return stage == null ? CompletableFuture.completedStage(null) : stage;
  }

  @Override
  public synchronized CompletionStage<Applied> submit(Command command) {
    if (failing != null) {
      failed.add(command);
      return CompletableFuture.failedStage(new CommandFailure(failing, "injected by the test"));
    }
    PublishedState before = published;
    long index = before.snapshot().index() + 1;
    io.discovery.catalog.ApplyResult applied =
        Apply.apply(before.snapshot(), index, clusterTime.get(), command);
    published = new PublishedState(applied.next(), before.term(), before.leader());
    for (RegisteredWatch watch : List.copyOf(watches)) {
      if (applied.next().indexOf(watch.topic) > watch.index) {
        watches.remove(watch);
        watch.wake.run();
      }
    }
    return CompletableFuture.completedStage(new Applied(index, applied.result()));
  }

  @Override
  public synchronized Watch watch(Topic topic, long index, Runnable wake) {
    RegisteredWatch watch = new RegisteredWatch(topic, index, wake);
    if (published.snapshot().indexOf(topic) > index) {
      wake.run();
    } else {
      watches.add(watch);
    }
    watched.release();
    return watch;
  }

  /** Waits until no watch is registered. */
  synchronized void awaitNoWatch() throws InterruptedException {
    while (!watches.isEmpty()) {
      wait();
    }
  }
}
