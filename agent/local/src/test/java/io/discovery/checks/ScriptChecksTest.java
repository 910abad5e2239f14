package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.process.ProcessResult;
import io.discovery.checks.process.ProcessRunner;
import io.discovery.document.Durations;
import io.discovery.fixtures.Await;
import io.discovery.localstate.CheckOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptChecksTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  /** Much longer than any step takes, so that only a failing test waits so long. */
  private static final long TIMEOUT_SECONDS = 60;

  private final ProcessRunner runner = new ProcessRunner();

  @TempDir Path directory;

  @AfterEach
  void stop() throws Exception {
    runner.stop().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    Await.until("all zombies are collected", () -> Processes.zombies().isEmpty());
  }

  private CompletableFuture<ProcessResult> start(Duration timeout, String... args) {
    CompletableFuture<ProcessResult> ended = new CompletableFuture<>();
    Runnable _ = runner.run(List.of(args), timeout, ended::complete);
    return ended;
  }

  private ProcessResult ending(Duration timeout, String script) throws Exception {
    return start(timeout, "/bin/sh", "-c", script).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Runs a script into its timeout, after it has written some output. */
  private ProcessResult.TimedOut timedOut(String script) throws Exception {
    ProcessResult.TimedOut late;
    Duration timeout = Duration.ofMillis(200);
    do {
      // On a busy machine the script may not even have started.
      timeout = timeout.multipliedBy(2);
      late = assertInstanceOf(ProcessResult.TimedOut.class, ending(timeout, script));
    } while (late.output().isEmpty());
    return late;
  }

  private String output(String script) throws Exception {
    return assertInstanceOf(ProcessResult.Exited.class, ending(LONG, script)).output();
  }

  @Test
  void exitCodesAreEvaluatedLikeThoseOfNagiosPlugins() throws Exception {
    Map<String, CheckStatus> table =
        Map.of(
            "exit 0", CheckStatus.PASSING,
            "exit 1", CheckStatus.WARNING,
            "exit 2", CheckStatus.CRITICAL,
            "exit 3", CheckStatus.CRITICAL,
            "kill -9 $$", CheckStatus.CRITICAL);
    for (Map.Entry<String, CheckStatus> row : table.entrySet()) {
      assertEquals(row.getValue(), ScriptRunner.evaluate(ending(LONG, row.getKey())).status());
    }
  }

  @Test
  void aProgramIsFoundByItsNameOrByItsPath() throws Exception {
    assertEquals(
        new ProcessResult.Exited(0, "hi\n"),
        start(LONG, "echo", "hi").get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    Path plugin = directory.resolve("check_it");
    Files.writeString(plugin, "#!/bin/sh\necho \"WARN - $1\"\nexit 1\n");
    assertTrue(plugin.toFile().setExecutable(true));
    assertEquals(
        new ProcessResult.Exited(1, "WARN - a b\n"),
        start(LONG, plugin.toString(), "a b").get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void aProgramThatCannotStartReportsTheReason() throws Exception {
    Path plain = Files.writeString(directory.resolve("plain"), "#!/bin/sh\n");
    Map<String, String> table =
        Map.of(
            "/nonexistent",
            "fork/exec /nonexistent: no such file or directory",
            "no-such-program",
            "exec: \"no-such-program\": executable file not found in $PATH",
            plain.toString(),
            "fork/exec " + plain + ": permission denied");
    for (Map.Entry<String, String> row : table.entrySet()) {
      ProcessResult ending = start(LONG, row.getKey()).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      assertEquals(new ProcessResult.NotStarted(row.getValue()), ending);
      assertEquals(CheckStatus.CRITICAL, ScriptRunner.evaluate(ending).status());
    }
  }

  @Test
  void aScriptNeedsNoInterpreterLineButAWrongOneIsReported() throws Exception {
    Path bare = executable("bare", "echo \"$0 $1\"\nexit 1\n");
    assertEquals(
        new ProcessResult.Exited(1, bare + " a b\n"),
        start(LONG, bare.toString(), "a b").get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    Path wrong = executable("wrong", "#!/no/such/shell\n");
    assertEquals(
        new ProcessResult.NotStarted(
            "fork/exec "
                + wrong
                + ": no such file or directory; check the interpreter in the script's first line"),
        start(LONG, wrong.toString()).get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  private Path executable(String name, String script) throws IOException {
    Path file = Files.writeString(directory.resolve(name), script);
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }

  @Test
  void aProgramInheritsNoDescriptorAndNoIgnoredSignal() throws Exception {
    assertEquals("0\n1\n2\n3\n", output("exec ls /proc/self/fd"), "ls opens the last one itself");
    for (String line : output("grep -E 'SigBlk|SigIgn' /proc/self/status").lines().toList()) {
      // Signals above 31 are partly reserved by the C library.
      long signals = Long.parseUnsignedLong(line.split("\t", 2)[1], 16) & 0x7fffffff;
      assertEquals(0, signals, line);
    }
  }

  @Test
  void aProgramThatOtherUsersMayWriteIsNotRun() throws Exception {
    Path plugin = Files.writeString(directory.resolve("check_it"), "#!/bin/sh\n");
    Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertEquals(
        new ProcessResult.NotStarted(
            plugin
                + " is not run, because "
                + plugin
                + " is writable by everybody; chmod go-w "
                + plugin),
        start(LONG, plugin.toString()).get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void outputAndErrorsAreKeptTogether() throws Exception {
    assertEquals("out\nerr\nmore\n", output("echo out; echo err >&2; echo more"));
  }

  @Test
  void onlyTheLastFourKibibytesOfALongOutputAreKept() throws Exception {
    String output = output("seq 1 5000");
    assertTrue(output.startsWith("Captured "), output);
    assertContains(output, " of 23893 bytes\n...\n");
    assertTrue(output.endsWith("4999\n5000\n"), output);
    assertTrue(output.getBytes(StandardCharsets.UTF_8).length <= CheckOutput.MAX_BYTES);
  }

  @Test
  void aProgramWithVeryMuchOutputEnds() throws Exception {
    assertTrue(output("yes | head -c 20000000").contains(" of 20000000 bytes"));
  }

  @Test
  void bytesThatAreNotTextAreReplaced() throws Exception {
    assertEquals("a\ufffdb", output("printf 'a\\377b'"));
  }

  @Test
  void standardInputIsEmptyAndTheEnvironmentIsSmall() throws Exception {
    assertEquals("", output("cat"));
    assertEquals("/", output("cd /; printf %s \"$PWD\""));
    for (String line : output("env").split("\n", -1)) {
      String name = line.contains("=") ? line.substring(0, line.indexOf('=')) : "";
      assertTrue(
          List.of("", "PATH", "PWD", "OLDPWD", "SHLVL", "_", "HOME", "USER", "LOGNAME", "TZ")
                  .contains(name)
              || name.startsWith("L")
              || name.equals("TMPDIR"),
          line);
    }
  }

  @Test
  void aProgramLeadsItsOwnSession() throws Exception {
    String[] ids = output("echo $$; cut -d' ' -f5,6 /proc/$$/stat").split("[\n ]", -1);
    assertEquals(ids[0], ids[1], "group");
    assertEquals(ids[0], ids[2], "session");
  }

  @Test
  void aTimeoutKillsAGrandchildThatIgnoresSigterm() throws Exception {
    ProcessResult.TimedOut late =
        timedOut("echo $$; sh -c 'trap \"\" TERM HUP; while :; do sleep 1; done' & wait");
    long session = Long.parseLong(late.output().strip());
    Await.until("session is empty", () -> Processes.inSession(session).isEmpty());
    CheckResult result = ScriptRunner.evaluate(late);
    assertEquals(CheckStatus.CRITICAL, result.status());
    assertEquals(
        "Timed out (%s) running check\n\n%d\n".formatted(Durations.format(late.after()), session),
        result.output());
  }

  @Test
  void aTimeoutKillsEveryProcessGroupOfTheSession() throws Exception {
    for (String script :
        List.of("timeout 1000 sleep 1000", "bash -c 'set -m; sleep 1000 & wait'")) {
      long session = Long.parseLong(timedOut("echo $$; " + script + "; true").output().strip());
      Await.until("session is empty", () -> Processes.inSession(session).isEmpty());
    }
  }

  @Test
  void aGrandchildThatKeepsThePipeOpenIsKilledWithItsParentAndDelaysNothing() throws Exception {
    long before = System.nanoTime();
    String output = output("sh -c 'trap \"\" TERM HUP; sleep 1000' & echo $$");
    assertTrue(System.nanoTime() - before < TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS));
    long session = Long.parseLong(output.strip());
    Await.until("session is empty", () -> Processes.inSession(session).isEmpty());
  }

  @Test
  void aGrandchildThatFloodsThePipeDelaysNothing() throws Exception {
    Path pid = directory.resolve("pid");
    Path full = directory.resolve("full");
    String flood = "{ yes | head -c 200000; touch %s; exec yes; } &".formatted(full);
    String output =
        output("%s echo $$ >%s; until [ -e %s ]; do sleep 0.01; done".formatted(flood, pid, full));
    assertTrue(output.endsWith("y\n"), "the end of the output is kept");
    long session = Long.parseLong(Files.readString(pid).strip());
    Await.until("session is empty", () -> Processes.inSession(session).isEmpty());
  }

  @Test
  void aDaemonThatHasLeftTheSessionIsCollectedWhenItEnds() throws Exception {
    Path pid = directory.resolve("pid");
    Path end = directory.resolve("end");
    String daemon =
        "echo $$ >%1$s.new; mv %1$s.new %1$s; until [ -e %2$s ]; do sleep 0.01; done"
            .formatted(pid, end);
    String output =
        output(
            "setsid sh -c '%s' >/dev/null & until [ -e %s ]; do sleep 0.01; done"
                .formatted(daemon, pid));
    assertEquals("", output);
    long session = Long.parseLong(Files.readString(pid).strip());
    assertFalse(Processes.inSession(session).isEmpty(), "not killed with the check");
    Files.createFile(end);
    Await.until("daemon is collected", () -> Processes.inSession(session).isEmpty());
  }

  @Test
  void aCancelledRunIsKilledWithItsGroup() throws Exception {
    Path pid = directory.resolve("pid");
    Runnable kill = runner.run(List.of("/bin/sh", "-c", longScript(pid)), LONG, _ -> {});
    long session = started(pid);
    kill.run();
    Await.until("session is empty", () -> Processes.inSession(session).isEmpty());
  }

  @Test
  void aStopKillsAllProgramsWithinASecond() {
    // One of ten attempts must be in time, because the machine may be busy during some of them.
    assertTrue(IntStream.range(0, 10).anyMatch(turn -> stopsInTime(directory.resolve("" + turn))));
  }

  private static boolean stopsInTime(Path turn) {
    ProcessRunner several = new ProcessRunner();
    List<Long> sessions = new ArrayList<>();
    try {
      Files.createDirectory(turn);
      for (int i = 0; i < 8; i++) {
        Path pid = turn.resolve("pid" + i);
        Runnable _ = several.run(List.of("/bin/sh", "-c", longScript(pid)), LONG, _ -> {});
        sessions.add(started(pid));
      }
      long before = System.nanoTime();
      several.stop().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      boolean inTime = System.nanoTime() - before < TimeUnit.SECONDS.toNanos(1);
      return inTime && sessions.stream().allMatch(each -> Processes.inSession(each).isEmpty());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Writes its session to a file after it has started a child that ignores signals. */
  private static String longScript(Path pid) {
    return "sh -c 'trap \"\" TERM HUP; sleep 1000' & echo $$ >"
        + pid
        + ".new; mv "
        + pid
        + ".new "
        + pid
        + "; wait";
  }

  private static long started(Path pid) throws IOException {
    Await.until("script has started", () -> Files.exists(pid));
    return Long.parseLong(Files.readString(pid).strip());
  }

  @Test
  void aProgramDoesNotStartAfterAStop() throws Exception {
    runner.stop().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    Runnable kill = runner.run(List.of("touch", directory + "/ran"), LONG, _ -> {});
    kill.run();
    runner.stop().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertFalse(Files.exists(directory.resolve("ran")));
  }

  @Test
  void durationsAreWrittenAsInGo() {
    assertEquals("30s", Durations.format(Duration.ofSeconds(30)));
    assertEquals("1m30s", Durations.format(Duration.ofSeconds(90)));
    assertEquals("1h0m0s", Durations.format(Duration.ofHours(1)));
    assertEquals("1.5s", Durations.format(Duration.ofMillis(1500)));
    assertEquals("250ms", Durations.format(Duration.ofMillis(250)));
  }
}
