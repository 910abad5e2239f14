package io.discovery.local;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A catalog without a log: it applies commands at once, or fails while it is unreachable. */
final class CatalogInMemory implements CatalogAccess {
  private record Watcher(Topic topic, long index, Runnable wake) {}

  private final List<Watcher> watchers = new ArrayList<>();

  /** As after an election: the first entry gives every topic an index, and wakes no watch. */
  private volatile PublishedState published =
      new PublishedState(Apply.skip(Snapshot.EMPTY, 1), 1, "127.0.0.1:8300");

  private volatile boolean unreachable;

  void unreachable(boolean value) {
    unreachable = value;
  }

  @Override
  public PublishedState published() {
    return published;
  }

  @Override
  public synchronized CompletionStage<Applied> submit(Command command) {
    if (unreachable) {
      return CompletableFuture.failedFuture(
          new CommandFailure(CommandFailure.Kind.NO_LEADER, "no leader"));
    }
    long index = published.snapshot().index() + 1;
    io.discovery.catalog.ApplyResult applied = Apply.apply(published.snapshot(), index, 0, command);
    published = new PublishedState(applied.next(), 1, "127.0.0.1:8300");
    wake();
    return CompletableFuture.completedFuture(new Applied(index, applied.result()));
  }

  @Override
  public synchronized Watch watch(Topic topic, long index, Runnable wake) {
    Watcher watcher = new Watcher(topic, index, wake);
    watchers.add(watcher);
    wake();
    return () -> forget(watcher);
  }

  private synchronized void forget(Watcher watcher) {
    watchers.remove(watcher);
  }

  private void wake() {
    for (Watcher watcher : List.copyOf(watchers)) {
      if (published.snapshot().indexOf(watcher.topic()) > watcher.index()) {
        watchers.remove(watcher);
        watcher.wake().run();
      }
    }
  }
}
