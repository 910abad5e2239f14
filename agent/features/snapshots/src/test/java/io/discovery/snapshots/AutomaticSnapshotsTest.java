package io.discovery.snapshots;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.MemoryCatalog;
import io.discovery.backend.EarlierStates;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Automatic snapshots over several days, with a clock that the tests advance. */
class AutomaticSnapshotsTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;

  @TempDir Path parent;
  private final MemoryCatalog catalog = new MemoryCatalog("127.0.0.1:8300");
  private final AtomicLong now =
      new AtomicLong(Instant.parse("2026-12-22T03:15:00Z").toEpochMilli());

  private void write(String key) {
    var _ = catalog.submit(new Command.KvPut(key, new byte[] {1}, 0, OptionalLong.empty()));
  }

  private AutomaticSnapshots server() {
    return in(parent.resolve("kept"));
  }

  private AutomaticSnapshots in(Path directory) {
    return new AutomaticSnapshots(
        Scheduler.SYSTEM,
        Duration.ofDays(1),
        3,
        directory,
        catalog,
        () -> new AutomaticSnapshots.Cluster("c1", List.of("127.0.0.1:8300")),
        now::get);
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(parent.resolve("kept"))) {
      return files
          .map(each -> String.valueOf(each.getFileName()))
          .filter(name -> !name.equals(OwnSnapshots.NAME))
          .sorted()
          .toList();
    }
  }

  private static List<String> names(AutomaticSnapshots of) {
    return of.status().stored().stream().map(StoredSnapshot::name).toList();
  }

  @Test
  void aSnapshotIsTakenEachDayAndTheFourthReplacesTheFirst() throws IOException {
    AutomaticSnapshots server = server();
    for (int day = 0; day < 4; day++) {
      write("k" + day);
      assertEquals(HOUR, server.run(), "the next run is in an hour");
      now.addAndGet(DAY);
    }
    assertEquals(
        List.of("20261223T031500Z-2.snap", "20261224T031500Z-3.snap", "20261225T031500Z-4.snap"),
        files());
    StoredSnapshot last = server.status().stored().getFirst();
    assertEquals(4, last.index());
    assertEquals("c1", last.cluster());
    assertTrue(last.verified());
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(
            Files.getPosixFilePermissions(parent.resolve("kept").resolve(last.name()))));
  }

  @Test
  void theStateBeforeARestoreIsKeptOnce_andDisplacesNoDailySnapshot() throws IOException {
    runFor(3);
    List<String> daily = files();
    now.addAndGet(-HOUR);
    write("lost");
    Snapshot before = catalog.published().snapshot();
    write("later");
    for (int start = 0; start < 2; start++) {
      AutomaticSnapshots server = server();
      // The test runs it in place of its loop.
      server.close();
      server.keep(EarlierStates.Step.RESTORE, before);
      server.run();
    }
    List<String> added = files().stream().filter(name -> !daily.contains(name)).toList();
    assertEquals(4, files().size());
    assertTrue(added.getFirst().endsWith("-4-before-restore.snap"), added::toString);
  }

  private void runFor(int days) {
    for (int day = 0; day < days; day++) {
      write("k");
      server().run();
      now.addAndGet(DAY);
    }
  }

  @Test
  void snapshotsThatAnOperatorHasPutThereAreNeverRemoved() throws IOException {
    runFor(1);
    Path first = parent.resolve("kept").resolve(files().getFirst());
    Path offSite = Files.copy(first, parent.resolve("copy"));
    runFor(3);
    assertFalse(Files.exists(first));

    List<Path> foreign = new ArrayList<>(List.of(Files.copy(offSite, first)));
    for (int i = 0; i < 4; i++) {
      foreign.add(Files.writeString(first.resolveSibling("20200101T000000Z-" + i + ".snap"), "?"));
    }
    runFor(5);
    assertTrue(foreign.stream().allMatch(Files::exists));
    assertEquals(3 + foreign.size(), files().size());
  }

  @Test
  void theSnapshotsOfAVersionWithoutAListAreRemovedInTurn() throws IOException {
    runFor(3);
    List<String> earlier = files();
    Files.delete(parent.resolve("kept").resolve(OwnSnapshots.NAME));
    runFor(2);
    assertEquals(3, files().size());
    assertEquals(earlier.getLast(), files().getFirst());
  }

  @Test
  void theScheduleContinuesAfterARestart() {
    write("k");
    server().run();
    now.addAndGet(DAY - HOUR / 2);
    AutomaticSnapshots next = server();
    assertEquals(HOUR / 2, next.run());
    assertEquals(1, names(next).size());
    now.addAndGet(HOUR / 2);
    next.run();
    assertEquals(2, names(next).size());
  }

  @Test
  void withoutALeaderNoSnapshotIsTakenAndTheReasonIsReported() {
    AutomaticSnapshots server = server();
    write("k");
    server.run();
    catalog.lead("");
    now.addAndGet(DAY);
    server.run();
    assertEquals(1, names(server).size());
    assertFalse(server.status().overdue(), "an election must not raise an alert");
    now.addAndGet(HOUR);
    server.run();
    assertTrue(server.status().overdue());
    assertContains(server.status().problem(), "has no leader");
    assertEquals(1, overdue(server));
    catalog.lead("127.0.0.1:8300");
    server.run();
    assertEquals("", server.status().problem());
    assertEquals(0, overdue(server));
    assertEquals(2, names(server).size());
  }

  private static double overdue(AutomaticSnapshots server) {
    return value(server, Metric.SNAPSHOT_OVERDUE);
  }

  private static double value(AutomaticSnapshots server, Metric metric) {
    MetricValues metrics = new MetricValues();
    server.collect(metrics);
    return metrics.of(metric).getFirst().value();
  }

  @Test
  void ageAndSizeOfTheLastSnapshotAreMetrics() throws IOException {
    AutomaticSnapshots server = server();
    write("k");
    server.run();
    now.addAndGet(HOUR);
    assertEquals(3_600, value(server, Metric.SNAPSHOT_AGE));
    assertEquals(
        Files.size(parent.resolve("kept").resolve(files().getFirst())),
        (long) value(server, Metric.SNAPSHOT_BYTES));
  }

  @Test
  void anInvalidDirectoryIsReportedWithCauseAndRemedy() throws IOException {
    Path file = Files.writeString(parent.resolve("file"), "");
    AutomaticSnapshots server = in(file.resolve("kept"));
    write("k");
    server.run();
    String problem = server.status().problem();
    assertContains(
        problem,
        "no snapshot can be kept in " + file.resolve("kept"),
        "set snapshots.directory to another directory");
    assertTrue(server.status().overdue());
    assertEquals(1, overdue(server));
  }

  @Test
  void aDiskThatDoesNotRespondIsReportedAndBlocksNoCaller() throws Exception {
    CountDownLatch answers = new CountDownLatch(1);
    CountDownLatch asked = new CountDownLatch(1);
    AutomaticSnapshots server =
        new AutomaticSnapshots(
            Scheduler.SYSTEM,
            Duration.ofDays(1),
            3,
            parent.resolve("kept"),
            catalog,
            () -> {
              asked.countDown();
              assertDoesNotThrow(() -> answers.await());
              return new AutomaticSnapshots.Cluster("c1", List.of());
            },
            now::get);
    write("k");
    Thread run = Thread.ofVirtual().start(server::run);
    asked.await();
    assertEquals(0, overdue(server));
    now.addAndGet(HOUR);
    assertEquals(1, overdue(server));
    assertTrue(server.whyOverdue().contains("has not answered for 60 minutes"));
    assertEquals(List.of("snapshots"), server.faults().getFirst().names());
    answers.countDown();
    run.join();
    assertEquals(0, overdue(server));
  }

  @Test
  void aDamagedSnapshotDoesNotCountAsTheLastOne() throws IOException {
    AutomaticSnapshots server = server();
    write("k");
    server.run();
    Path only = parent.resolve("kept").resolve(files().getFirst());
    byte[] bytes = Files.readAllBytes(only);
    Files.write(only, Arrays.copyOf(bytes, bytes.length - 5));
    assertFalse(server.status().stored().getFirst().verified());
    now.addAndGet(HOUR);
    server.run();
    assertEquals(2, files().size());
    assertTrue(server.status().stored().getFirst().verified());
  }

  @Test
  void temporaryFilesAreRemovedAndUnrelatedFilesAreKept() throws IOException {
    Path kept = Files.createDirectory(parent.resolve("kept"));
    Files.writeString(kept.resolve("20261222T010000Z-7.snap.unverified"), "half");
    Files.writeString(kept.resolve("mine.snap"), "of another program");
    write("k");
    server().run();
    assertEquals(List.of("20261222T031500Z-1.snap", "mine.snap"), files());
  }

  @Test
  void aSnapshotThatIsTooLargeLeavesNoFile() throws IOException {
    Path kept = Files.createDirectory(parent.resolve("kept"));
    SnapshotDirectory directory = new SnapshotDirectory(kept);
    SnapshotTooLarge refused =
        assertThrows(
            SnapshotTooLarge.class,
            () -> directory.write(now.get(), "1", 10, out -> out.write(new byte[11], 0, 11)));
    assertEquals(List.of(), files());
    String why = directory.problem(refused);
    assertContains(
        why,
        kept + ": the snapshot is larger than",
        "; free up disk space, or set snapshots.directory to a directory on another disk");
  }
}
