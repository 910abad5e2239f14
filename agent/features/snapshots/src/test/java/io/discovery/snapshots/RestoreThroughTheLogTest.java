package io.discovery.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.raft.Message;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.InitialState;
import io.discovery.server.consensus.Transport;
import io.discovery.server.replica.Applier;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.snapshots.archive.ArchiveWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores a snapshot through a real log on disk, with restarts. */
@Timeout(120)
class RestoreThroughTheLogTest {
  private static final int VALUE = 400_000;
  private static final int KEYS = 10;

  @TempDir Path directory;

  private ReplicatedCatalog open() throws IOException {
    ReplicatedCatalog catalog =
        new ReplicatedCatalog(
            Scheduler.SYSTEM,
            _ -> "here",
            (_, _, _) -> fail("forwarded"),
            StateSizeLimit.NONE,
            Applier.STANDARD);
    InitialState initial =
        new InitialState(
            new ServerIdentity(UUID.randomUUID(), UUID.randomUUID()),
            self -> Configuration.of(List.of(self)),
            Timing.DEFAULT,
            FeatureLevel.SUPPORTED);
    var _ =
        catalog.start(machine ->
            Consensus.open(
                DataDirectory.take(directory),
                initial,
                machine,
                new Transport() {
                  @Override
                  public void send(List<Message> messages) {
                    // There is no receiver.
                  }

                  @Override
                  public void statusChanged(Status status) {
                    // There is no connection to change.
                  }
                },
                why -> fail("stopped: " + why)));
    return catalog;
  }

  private static long submit(CatalogAccess catalog, Command command) {
    CatalogAccess.Applied applied =
        catalog.submit(command).toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
    assertEquals(new Command.Result.Done(), applied.result());
    return applied.index();
  }

  private static void store(CatalogAccess catalog, int seed) {
    Random random = new Random(seed);
    for (int i = 0; i < KEYS; i++) {
      byte[] value = new byte[VALUE];
      random.nextBytes(value);
      submit(catalog, new Command.KvPut("key-" + i, value, 0, OptionalLong.empty()));
    }
  }

  private static byte[] value(CatalogAccess catalog, String key) {
    return catalog.published().snapshot().kv().get(key).orElseThrow().value().value();
  }

  @Test
  void aRestoredStateSurvivesARestartAndIndexesIncrease() throws IOException {
    byte[] saved;
    long at;
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (ReplicatedCatalog catalog = open()) {
      store(catalog, 1);
      saved = value(catalog, "key-3");
      ArchiveWriter.write(catalog.published().snapshot(), 1, List.of(), "", archive);
      store(catalog, 2);
      long before = catalog.published().snapshot().index();
      at =
          SnapshotRestore.run(
              new LocalRestoreTarget(catalog, "", Origin.NONE, ""),
              () -> new ByteArrayInputStream(archive.toByteArray()));
      assertTrue(at > before);
      assertTrue(Arrays.equals(saved, value(catalog, "key-3")));
    }
    try (ReplicatedCatalog catalog = open()) {
      submit(catalog, new Command.KvPut("later", new byte[] {1}, 0, OptionalLong.empty()));
      Snapshot now = catalog.published().snapshot();
      assertTrue(Arrays.equals(saved, value(catalog, "key-3")));
      assertEquals(at, now.indexOf(new Topic.Key("key-3")));
      assertEquals(at, now.indexOf(new Topic.Key("nothing")));
      assertTrue(now.indexOf(new Topic.Key("later")) > at);
    }
  }

  @Test
  @Timeout(120)
  void stepsAreRepeatedAfterAnElectionAndPartsHaveFewRecords() throws IOException {
    Snapshot saved = Snapshot.EMPTY;
    int keys = 3 * SnapshotRestore.PART_RECORDS;
    for (int i = 1; i <= keys; i++) {
      Command put = new Command.KvPut("key-" + i, new byte[] {1}, 0, OptionalLong.empty());
      saved = Apply.apply(saved, i, 0, put).next();
    }
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    ArchiveWriter.write(saved, 1, List.of(), "", archive);
    try (ReplicatedCatalog catalog = open()) {
      // The level rises with an entry of its own.
      while (catalog.published().snapshot().featureLevel() < FeatureLevel.LARGE_RESTORES) {
        submit(catalog, new Command.KvDelete("before", OptionalLong.empty()));
      }
      Set<Long> parts = new HashSet<>();
      // The first attempt of each part gets no answer. Every other one has taken effect.
      InvocationHandler losesAnswers =
          (_, method, arguments) -> {
            if (arguments[0] instanceof Command.RestorePart part && parts.add(part.number())) {
              if (part.number() % 2 == 0) {
                submit(catalog, part);
              }
              return CompletableFuture.failedStage(
                  new CommandFailure(CommandFailure.Kind.INDETERMINATE, "the leader has changed"));
            }
            return method.invoke(catalog, arguments);
          };
      CatalogAccess unreliable =
          (CatalogAccess)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(), new Class<?>[] {CatalogAccess.class}, losesAnswers);
      var _ =
          SnapshotRestore.run(
              new LocalRestoreTarget(unreliable, "", Origin.NONE, ""),
              () -> new ByteArrayInputStream(archive.toByteArray()));
      assertEquals(keys, catalog.published().snapshot().kv().entries().size());
      assertEquals(4, parts.size());
    }
  }

  @Test
  void anIncompleteRestoreContinuesAfterARestart() throws IOException {
    byte[] state = StateStream.encode(Snapshot.EMPTY).next();
    String digest = PendingRestore.initialDigest("r");
    try (ReplicatedCatalog catalog = open()) {
      store(catalog, 1);
      submit(catalog, new Command.RestoreBegin("r"));
      submit(catalog, new Command.RestorePart("r", 0, Arrays.copyOf(state, 3)));
    }
    try (ReplicatedCatalog catalog = open()) {
      PendingRestore restoring = catalog.published().snapshot().restoring();
      assertNotNull(restoring);
      assertEquals(1, restoring.parts());
      byte[] rest = Arrays.copyOfRange(state, 3, state.length);
      submit(catalog, new Command.RestorePart("r", 1, rest));
      digest = PendingRestore.digest(PendingRestore.digest(digest, Arrays.copyOf(state, 3)), rest);
      submit(catalog, new Command.RestoreEnd("r", 2, digest));
      assertTrue(catalog.published().snapshot().kv().entries().isEmpty());
    }
  }
}
