package io.discovery.checks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.os.CFunction;
import io.discovery.os.OpenFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Programs on a C library that cannot close all descriptors with one action. */
class OldCLibraryTest {
  /** Much longer than any step takes, so that only a failing test waits so long. */
  private static final long TIMEOUT_SECONDS = 60;

  /** Ends only if it has inherited nothing; ls opens the fourth descriptor itself. */
  private static final String SCRIPT =
      "[ $(ls /proc/self/fd | wc -l) = 4 ] || exec sleep 1000; echo clean";

  private static final ProcessResult CLEAN = new ProcessResult.Exited(0, "clean\n");

  private final List<FileChannel> files = new CopyOnWriteArrayList<>();
  private final List<ProcessRunner> runners = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (ProcessRunner runner : runners) {
      runner.stop().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
    for (FileChannel file : files) {
      file.close();
    }
  }

  private void open(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      files.add(FileChannel.open(Path.of("/dev/null")));
    }
  }

  private ProcessResult run(Supplier<PosixSpawn> spawn) throws Exception {
    ProcessRunner runner = new ProcessRunner(spawn);
    runners.add(runner);
    CompletableFuture<ProcessResult> ended = new CompletableFuture<>();
    Runnable _ = runner.run(List.of("/bin/sh", "-c", SCRIPT), Duration.ofHours(1), ended::complete);
    return ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void descriptorsThatAreOpenedWhileAProgramStartsAreClosed() throws Exception {
    PosixSpawn.DescriptorTable busy =
        () -> {
          int size = OpenFiles.tableSize();
          open(10);
          return size;
        };
    assertEquals(CLEAN, run(() -> new PosixSpawn(null, busy)));
  }

  @Test
  void aProgramIsKilledAndStartedAgainIfTheTableHasGrownBeyondTheClosedNumbers() throws Exception {
    open(10);
    AtomicInteger reads = new AtomicInteger();
    List<ProcessHandle> first = new CopyOnWriteArrayList<>();
    PosixSpawn.DescriptorTable growing =
        () -> {
          if (reads.incrementAndGet() == 2) {
            first.addAll(ProcessHandle.current().children().toList());
          }
          return reads.get() == 1 ? 2 : OpenFiles.tableSize();
        };
    List<ProcessHandle> others = ProcessHandle.current().children().toList();
    assertEquals(CLEAN, run(() -> new PosixSpawn(null, growing)));
    first.removeAll(others);
    assertEquals(1, first.size());
    first.getFirst().onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void aMissingFunctionIsTheResultOfTheRun() throws Exception {
    assertEquals(
        new ProcessResult.NotStarted(
            "programs cannot be run on this machine: the C library has no function absent;"
                + " use a machine with glibc 2.28 or newer"),
        run(() -> new PosixSpawn(new CFunction("absent"), OpenFiles::tableSize)));
  }
}
