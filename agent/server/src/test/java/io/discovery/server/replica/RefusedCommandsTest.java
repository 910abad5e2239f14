package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.fixtures.Await;
import io.discovery.raft.RaftCore;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.SoleServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RefusedCommandsTest {
  private static final Command NOTE = new Command.Note(Command.Note.TRANSFER, "a", 0);

  private static CommandFailure refused(ReplicatedCatalog catalog, byte[] value) {
    Command put = new Command.KvPut("k", value, 0, OptionalLong.empty());
    return Await.failure(CommandFailure.class, catalog.submit(put));
  }

  private static void open(ReplicatedCatalog catalog, Path directory, int level)
      throws IOException {
    var _ =
        catalog.start(machine ->
            SoleServer.open(
                directory,
                new ServerIdentity(UUID.randomUUID(), UUID.randomUUID()),
                level,
                machine,
                why -> fail("stopped: " + why)));
  }

  @Test
  void aCommandWaitsForTheLevelOfANewCluster(@TempDir Path directory) throws IOException {
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      var early = catalog.submit(NOTE);
      open(catalog, directory, FeatureLevel.NOTES);
      assertInstanceOf(Command.Result.Done.class, Await.result(early).result());
    }
  }

  @Test
  void aCommandAboveTheLevelOfTheClusterIsUnsupported(@TempDir Path directory) throws IOException {
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      open(catalog, directory, FeatureLevel.NOTES - 1);
      CommandFailure failure = Await.failure(CommandFailure.class, catalog.submit(NOTE));
      assertEquals(CommandFailure.Kind.UNSUPPORTED, failure.kind());
    }
  }

  @Test
  void aCommandThatExceedsTheEntryLimitIsTooLarge(@TempDir Path directory) throws IOException {
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      open(catalog, directory, 0);
      byte[] value = new byte[RaftCore.MAX_PAYLOAD_BYTES + 1];
      assertEquals(CommandFailure.Kind.TOO_LARGE, refused(catalog, value).kind());
    }
  }

  @Test
  void aCommandThatExceedsTheStateLimitIsNotProposed(@TempDir Path directory) throws IOException {
    try (ReplicatedCatalog catalog =
        new ReplicatedCatalog(
            Scheduler.SYSTEM,
            _ -> "",
            TestCatalogs.NO_OTHER_SERVER,
            new StateSizeLimit(0),
            Applier.STANDARD)) {
      open(catalog, directory, 0);
      Object _ =
          catalog
              .current(ReadConsistency.LEASE)
              .toCompletableFuture()
              .orTimeout(30, TimeUnit.SECONDS)
              .join();
      long index = catalog.published().snapshot().index();
      CommandFailure failure = refused(catalog, new byte[1]);
      assertEquals(CommandFailure.Kind.STORAGE_FULL, failure.kind());
      assertEquals(index, catalog.published().snapshot().index());
    }
  }
}
