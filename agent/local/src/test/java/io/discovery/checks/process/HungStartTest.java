package io.discovery.checks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.os.OpenFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs beside one whose start hangs, as it does on a dead mount. */
@Timeout(60)
class HungStartTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final CompletableFuture<Boolean> hangs = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicInteger concurrentStarts = new AtomicInteger();

  /** A start asks for the size of the table before and after posix_spawn(3). */
  private volatile int hangingCall = 1;

  private final ProcessRunner runner =
      new ProcessRunner(() -> {
        concurrentStarts.incrementAndGet();
        return new PosixSpawn(null, this::tableSize);
      });

  private int tableSize() throws IOException {
    if (calls.incrementAndGet() == hangingCall) {
      hangs.complete(true);
      released.join();
    }
    return OpenFiles.tableSize();
  }

  private CompletableFuture<ProcessResult> run(Duration timeout, String... args) {
    CompletableFuture<ProcessResult> result = new CompletableFuture<>();
    Runnable _ = runner.run(List.of(args), timeout, result::complete);
    return result;
  }

  @AfterEach
  void stop() {
    released.complete(true);
    runner.stop().join();
  }

  @Test
  void onlyThatProgramFailsAndItTakesOneThread() throws Exception {
    var hung = Stream.generate(() -> run(Duration.ofSeconds(1), "/bin/true")).limit(20).toList();
    hangs.get();
    assertEquals(new ProcessResult.Exited(0, "fine\n"), run(LONG, "/bin/echo", "fine").get());
    for (var each : hung) {
      assertTrue(
          assertInstanceOf(ProcessResult.NotStarted.class, each.get())
              .why()
              .contains("file system"));
    }
    assertEquals(2, concurrentStarts.get());

    released.complete(true);
    assertEquals(new ProcessResult.Exited(0, ""), run(LONG, "/bin/true").get());
  }

  @Test
  void aProgramThatEndsBeforeItsStartReturnsKeepsItsResult() throws Exception {
    hangingCall = 2;
    var fast = run(LONG, "/bin/sh", "-c", "echo early; exit 3");
    hangs.get();
    // The runner collects all children while any program runs.
    do {
      run(LONG, "/bin/true").get();
    } while (ProcessHandle.current()
        .children()
        .anyMatch(it -> it.info().commandLine().orElse("early").contains("early")));
    released.complete(true);
    assertEquals(new ProcessResult.Exited(3, "early\n"), fast.get());
  }
}
