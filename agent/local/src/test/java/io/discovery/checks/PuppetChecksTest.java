package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Puppet checks on the state files in a temporary directory. */
class PuppetChecksTest {
  private static final Duration TEN_YEARS = Duration.ofDays(3650);

  private static Vertx vertx;

  @TempDir Path defaultDirectory;
  @TempDir Path other;

  @BeforeAll
  static void open() {
    vertx = Vertx.vertx();
  }

  @AfterAll
  static void close() throws Exception {
    vertx.close().await(50, TimeUnit.SECONDS);
  }

  private CheckResult run(String directory) throws Exception {
    CheckRunners runners = new CheckRunners(vertx, defaultDirectory, "discovery", "127.0.0.1");
    CheckDefinition check =
        new CheckDefinition(
            "p",
            "p",
            "",
            "",
            CheckStatus.CRITICAL,
            new CheckKind.Puppet(TEN_YEARS, directory),
            Duration.ofMinutes(1),
            Duration.ofSeconds(10));
    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    CheckRun _ = runners.run(check, result::complete);
    CheckResult got = result.get(50, TimeUnit.SECONDS);
    runners.stop().get(50, TimeUnit.SECONDS);
    return got;
  }

  private static void summary(Path directory, String name) throws IOException {
    try (InputStream in = PuppetChecksTest.class.getResourceAsStream("puppet/" + name + ".yaml")) {
      Path file = directory.resolve("last_run_summary.yaml");
      String text = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
      // The time of the recorded run may be in the future or too old, depending on the clock.
      long now = System.currentTimeMillis() / 1000;
      Files.writeString(file, text.replaceAll("last_run: \\d+", "last_run: " + (now - 60)));
    }
  }

  @Test
  void everyRunOfTheCheckReadsTheSummaryAgain() throws Exception {
    assertEquals(CheckStatus.CRITICAL, run("").status());
    summary(defaultDirectory, "8.10-changed");
    assertEquals(CheckStatus.PASSING, run("").status());
    summary(defaultDirectory, "8.10-failed");
    assertEquals(CheckStatus.CRITICAL, run("").status());
    summary(defaultDirectory, "8.10-agent-ok");
    assertEquals(CheckStatus.PASSING, run("").status());
  }

  @Test
  void aCheckMaySetAnotherDirectory() throws Exception {
    summary(other, "7.23-changed");
    assertEquals(CheckStatus.PASSING, run(other.toString()).status());
    assertTrue(run("").output().contains("no " + defaultDirectory + "/last_run_summary.yaml"));
  }

  @Test
  void aDisabledAgentIsAWarningWithTheReason() throws Exception {
    summary(defaultDirectory, "7.23-changed");
    // As Puppet 7.23 wrote it for: puppet agent --disable 'repair the "raid", then enable'
    Path lock = defaultDirectory.resolve("agent_disabled.lock");
    Files.writeString(lock, "{\"disabled_message\":\"repair the \\\"raid\\\", then enable\"}");
    CheckResult disabled = run("");
    assertEquals(CheckStatus.WARNING, disabled.status());
    assertContains(disabled.output(), "(repair the \"raid\", then enable)");
    for (String text : new String[] {"", "not json", "[]", "{\"disabled_message\": 5}"}) {
      Files.writeString(lock, text);
      assertEquals(CheckStatus.WARNING, run("").status(), text);
    }
    Files.writeString(lock, "{\"disabled_message\":\"a\\nb" + "x".repeat(1000) + "\"}");
    assertTrue(run("").output().contains("(a b" + "x".repeat(197) + ")"), run("").output());
  }

  @Test
  void aDirectoryThatCannotBeReadDoesNotShowADisabledAgent() throws Exception {
    // Root may read every directory, but not a link to itself.
    Path loop = Files.createSymbolicLink(other.resolve("loop"), Path.of("loop"));
    String output = run(loop.toString()).output();
    assertTrue(output.startsWith("the result of the last Puppet run is unknown"), output);
    assertLacks(output, "disabled");
  }

  @Test
  void theLockOfAnExistingProcessShowsThatARunIsInProgress() throws Exception {
    Path lock = defaultDirectory.resolve("agent_catalog_run.lock");
    Files.writeString(lock, Long.toString(ProcessHandle.current().pid()));
    assertTrue(run("").output().startsWith("the first Puppet run is in progress"));
    for (String stale : new String[] {"4194304999", "", "x", "-1", "0"}) {
      Files.writeString(lock, stale);
      assertTrue(run("").output().startsWith("no Puppet run has been seen"), stale);
    }
  }

  @Test
  void aSummaryThatIsNoRegularFileOrTooLargeIsRefused() throws Exception {
    Path file = Files.createDirectory(defaultDirectory.resolve("last_run_summary.yaml"));
    assertTrue(run("").output().contains("not a regular file, or is larger than 262144 bytes"));
    Files.delete(file);
    Files.writeString(file, "#".repeat(300_000));
    assertTrue(run("").output().contains("not a regular file, or is larger than 262144 bytes"));
  }
}
