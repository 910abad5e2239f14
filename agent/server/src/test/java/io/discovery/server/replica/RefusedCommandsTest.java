package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.apply.StateSizeLimit;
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
  private static CommandFailure refused(ReplicatedCatalog catalog, byte[] value) {
    Command put = new Command.KvPut("k", value, 0, OptionalLong.empty());
    return Await.failure(CommandFailure.class, catalog.submit(put));
  }

  private static void open(ReplicatedCatalog catalog, Path directory) throws IOException {
    var _ =
        catalog.start(machine ->
            SoleServer.open(
                directory,
                new ServerIdentity(UUID.randomUUID(), UUID.randomUUID()),
                machine,
                why -> fail("stopped: " + why)));
  }

  @Test
  void aCommandThatExceedsTheEntryLimitIsTooLarge(@TempDir Path directory) throws IOException {
    try (ReplicatedCatalog catalog = TestCatalogs.alone(_ -> "", Applier.STANDARD)) {
      open(catalog, directory);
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
      open(catalog, directory);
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
