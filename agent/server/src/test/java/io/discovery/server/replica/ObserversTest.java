package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.backend.AppliedEntries;
import io.discovery.backend.EarlierStates;
import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.SoleServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What only records the changes of the catalog is not on the way of a write. */
@Timeout(120)
class ObserversTest {
  /** More than the reader takes at a time, and than it takes to wake it at once. */
  private static final int WRITES = 400;

  private final AppliedEntries applied = new AppliedEntries();
  private final CompletableFuture<Boolean> hangs = new CompletableFuture<>();
  private final CompletableFuture<Boolean> resumes = new CompletableFuture<>();
  private final BlockingQueue<String> observed = new LinkedBlockingQueue<>();

  private Duration observe() {
    hangs.complete(true);
    assertTrue(resumes.join());
    while (!applied.isEmpty()) {
      for (AppliedEntry each : applied.take()) {
        if (each.command() instanceof Command.KvPut put) {
          observed.add(put.key());
        }
      }
    }
    return Loop.UNTIL_WOKEN;
  }

  @Test
  void anObserverThatHangsDelaysNoWriterAndNoWatchAndMissesNoEntry(@TempDir Path directory)
      throws IOException, InterruptedException {
    ServerIdentity identity = new ServerIdentity(new UUID(0, 1), new UUID(0, 2));
    try (Loop observer = Scheduler.SYSTEM.loop("observer", this::observe);
        ReplicatedCatalog catalog =
            TestCatalogs.alone(
                _ -> "",
                new RecordingApplier(
                    Snapshot.EMPTY.parts(), applied, new EarlierStates(), () -> 1, () -> true))) {
      applied.readBy(observer);
      var _ =
          catalog.start(machine -> SoleServer.open(directory, identity, machine, why -> fail(why)));
      var _ = catalog.caughtUp().toCompletableFuture().join();
      assertTrue(hangs.join());

      for (int i = 0; i < WRITES; i++) {
        String key = "key-" + i;
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        var _ =
            catalog.watch(
                new Topic.Key(key),
                catalog.published().snapshot().index(),
                () -> woken.complete(true));
        Command put = new Command.KvPut(key, new byte[1], 0, OptionalLong.empty());
        assertEquals(
            Command.Result.DONE, catalog.submit(put).toCompletableFuture().join().result());
        assertTrue(woken.join());
      }

      resumes.complete(true);
      for (int i = 0; i < WRITES; i++) {
        assertEquals("key-" + i, observed.take());
      }
    }
  }

  @Test
  void theReaderWaitsForOneBurstButNotUntilItLosesEntries() {
    AppliedEntry entry = AppliedEntry.ofRaft(Snapshot.EMPTY, Snapshot.EMPTY);
    applied.add(entry, 100);
    assertEquals(Duration.ZERO, applied.pause(0));

    applied.add(entry, 1 << 20);
    Duration pause = applied.pause(0);
    assertTrue(pause.isPositive());
    assertEquals(Duration.ZERO, applied.pause(pause.toNanos()));

    long later = Duration.ofHours(1).toNanos();
    assertTrue(applied.pause(later).isPositive());
    applied.add(entry, 4 << 20);
    applied.add(entry, 4 << 20);
    assertEquals(Duration.ZERO, applied.pause(later));
    assertEquals(4, applied.take().size());
  }
}
