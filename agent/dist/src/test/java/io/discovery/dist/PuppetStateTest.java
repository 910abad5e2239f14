package io.discovery.dist;

import static io.discovery.fixtures.Texts.assertContains;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.checks.PuppetFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that copies the state of Puppet for the agent. */
@Tag("slow")
@Tag("tools")
class PuppetStateTest {
  private static final Path SCRIPT = Path.of("src/main/deb/puppet-state").toAbsolutePath();
  private static final Path REAL = Path.of("src/test/resources/io/discovery/dist/summaries");
  private static final String SUMMARY = "last_run_summary.yaml";
  private static final String REPORT = "last_run_report.yaml";
  private static final String CACHED = "cached_catalog_status: on_failure\n";
  private static final String CONF = "puppet.conf";
  private static final String RUN = "agent_catalog_run.lock";
  private static final String DISABLED = "agent_disabled.lock";

  /** An unused process id, above the maximum of the kernel. */
  private static final String UNUSED_PID = "4194305";

  @TempDir private Path dir;
  private Path debian;
  private Path allInOne;
  private Path out;
  private Map<String, String> environment;

  @BeforeEach
  void directories() throws IOException, InterruptedException {
    debian = Files.createDirectory(dir.resolve("debian"));
    allInOne = Files.createDirectory(dir.resolve("all-in-one"));
    Path run = Files.createDirectory(dir.resolve("run"));
    Files.setPosixFilePermissions(run, PosixFilePermissions.fromString("rwxr-xr-x"));
    out = run.resolve("puppet");
    environment =
        Map.of(
            "DISCOVERY_PUPPET_DIRS", debian + " " + allInOne + " " + dir.resolve("missing"),
            "DISCOVERY_PUPPET_CONF", debian.resolve(CONF).toString(),
            "DISCOVERY_PUPPET_OUT", out.toString(),
            "DISCOVERY_GROUP", Command.run("id", "-gn").text().strip());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "changed-7.23.yaml",
        "failed-7.23.yaml",
        "no-catalog-7.23.yaml",
        "versioned-7.23.yaml"
      })
  void summariesOfPuppetAreCopiedCompletely(String name) throws Exception {
    Files.copy(REAL.resolve(name), debian.resolve(SUMMARY));
    assertEquals("", runScript());
    Path alone = Files.createDirectory(dir.resolve("original"));
    Files.copy(REAL.resolve(name), alone.resolve(SUMMARY));
    assertEquals(requireNonNull(PuppetFiles.read(alone).run()), PuppetFiles.read(out).run());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          events:\\n  failure: !!java.lang.Runtime {}     | events:
          events:\\n  failure: !ruby/object:File {a: b}   | events:
          events:\\n  failure: &a 1                       | &
          events:\\n  failure: *a                         | failure
          events:\\n  failure: [1, 2]                     | failure
          events:\\n  failure: 1 # remark                 | remark
          events:\\n  "fail ure": 1                       | fail
          events:\\n  ? [failure]\\n  : 1                 | failure
          logs:\\n  failure: 1                            | failure
          <<: *a\\n  failure: 1                           | failure
          """)
  void linesWithoutPlainValuesAreRemoved(String lines, String absent) throws Exception {
    Files.writeString(
        debian.resolve(SUMMARY),
        "---\ntime:\n  last_run: 1\n" + lines.strip().translateEscapes() + "\n");
    runScript();
    assertFalse(published(SUMMARY).contains(absent), published(SUMMARY));
    assertTrue(published(SUMMARY).contains("  last_run: 1\n"), published(SUMMARY));
  }

  @Test
  void onlyTheNamesOfChangedFilesPackagesAndServicesAreCopied() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    String status =
        """
          %s:
            resource: %1$s
            containment_path:
            - Stage[main]
            - Profile::Web
            - %1$s
            changed: %s
            events:
            - message: secret
        """;
    Files.writeString(
        debian.resolve(REPORT),
        "resource_statuses:\n"
            + status.formatted("Service[nginx]", true)
            + status.formatted("File[/etc/motd]", false)
            + status.formatted("Exec[login secret]", true));
    assertEquals("", runScript());
    assertEquals("Service[nginx]\tProfile::Web\n", published("changed_resources"));
  }

  @Test
  void theReportOfAnEarlierRunIsNotCopied() throws Exception {
    String changed = "resource_statuses:\n  a:\n    resource: File[/a]\n    changed: true\n";
    report(debian, changed + CACHED, Instant.ofEpochSecond(100));
    summary(allInOne, 2, Instant.ofEpochSecond(200));
    runScript();
    assertEquals(List.of(SUMMARY), publishedFiles());
    assertEquals("---\ntime:\n  last_run: 2\n", published(SUMMARY));

    report(allInOne, "status: unchanged\n", Instant.ofEpochSecond(200));
    runScript();
    assertEquals(List.of(SUMMARY), publishedFiles());
    assertEquals("---\ntime:\n  last_run: 2\nreport:\n  status: unchanged\n", published(SUMMARY));
  }

  @Test
  void thePreviousResultStaysUntilARunHasSavedItsReport() throws Exception {
    summary(debian, 1, Instant.ofEpochSecond(100));
    report(debian, CACHED, Instant.ofEpochSecond(101));
    runScript();
    Files.writeString(debian.resolve(RUN), ProcessHandle.current().pid() + "\n");
    summary(debian, 2, Instant.ofEpochSecond(200));
    runScript();
    assertEquals("---\ntime:\n  last_run: 1\nreport:\n  " + CACHED, published(SUMMARY));

    report(debian, CACHED, Instant.ofEpochSecond(320));
    runScript();
    assertEquals("---\ntime:\n  last_run: 2\nreport:\n  " + CACHED, published(SUMMARY));
  }

  @Test
  void theOutcomeIsTakenFromBothEndsOfAHugeReport() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    String resources = ("  a: " + "x".repeat(1018) + "\n").repeat(65 << 10);
    report(debian, "status: changed\nresource_statuses:\n" + resources + CACHED, Instant.now());
    assertEquals("", runScript());
    assertTrue(published(SUMMARY).endsWith("report:\n  status: changed\n  " + CACHED));
  }

  @Test
  void onlyKnownValuesOfTheReportAreCopied() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    report(
        debian,
        """
        status: secret
        transaction_completed: true
        transaction_completed: false
        logs:
        - level: notice
          message: 'Could not run command from postrun_command: a notify resource'
        - level: err
          message: |-
            cached_catalog_status: on_failure
        """,
        Instant.now());
    runScript();
    assertEquals(
        "---\ntime:\n  last_run: 1\nreport:\n  transaction_completed: true\n", published(SUMMARY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '`',
      textBlock =
          """
          a1 Zoë 🐍\\n    fix          > a1 Zoë 🐍 fix
          'a2: it''s "so"'            > a2: it's "so"
          "a3\\\\e[1m\\\\x7f"             > a3 [1m
          |\\n    a4\\n    b            > a4 b
          !binary |-\\n    Wm/Dqw==    > Zoë
          "-"                         > -
          """)
  void aVersionInAnyStyleOfYamlIsShownOnOneLine(String yaml, String shown) throws Exception {
    Files.writeString(
        debian.resolve(SUMMARY),
        "version:\n  config: " + yaml.translateEscapes() + "\ntime:\n  last_run: 1\n");
    runScript();
    assertEquals(shown, requireNonNull(PuppetFiles.read(out).run()).version());
  }

  @Test
  void aDeeplyNestedReportIsNotReadToItsEnd() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    report(debian, CACHED + "logs: " + "[".repeat(1 << 20), Instant.now());
    assertEquals("", runScript());
    assertTrue(published(SUMMARY).endsWith(CACHED));
  }

  @Test
  void onlyTheFirstValueOfAKeyIsCopied() throws Exception {
    Files.writeString(
        debian.resolve(SUMMARY),
        "---\ntime:\n  last_run: 1\n  last_run: 2\ntime:\n  last_run: 3\n");
    runScript();
    assertEquals("---\ntime:\n  last_run: 1\n", published(SUMMARY));
  }

  @Test
  void aSummaryWithoutATimeIsRefused() throws Exception {
    Files.writeString(debian.resolve(SUMMARY), "---\ntime:\n  total: 1\n");
    assertTrue(runScript().contains("file refused"));
    assertEquals(List.of(), publishedFiles());
  }

  @Test
  void theNewestSummaryIsCopied() throws Exception {
    summary(debian, 1, Instant.ofEpochSecond(100));
    summary(allInOne, 2, Instant.ofEpochSecond(200));
    runScript();
    assertTrue(published(SUMMARY).contains("last_run: 2"));
    Files.setLastModifiedTime(debian.resolve(SUMMARY), FileTime.from(Instant.ofEpochSecond(300)));
    runScript();
    assertTrue(published(SUMMARY).contains("last_run: 1"));
  }

  @Test
  void filesThatPuppetRemovesAreRemoved() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    Files.writeString(debian.resolve(RUN), UNUSED_PID);
    Files.writeString(debian.resolve(DISABLED), "{\"disabled_message\":\"why\"}");
    runScript();
    assertEquals(List.of(RUN, DISABLED, SUMMARY), publishedFiles());
    for (String name : List.of(RUN, DISABLED, SUMMARY)) {
      Files.delete(debian.resolve(name));
    }
    runScript();
    assertEquals(List.of(), publishedFiles());
  }

  @Test
  void theLockOfARunningProcessIsPreferred() throws Exception {
    Files.writeString(debian.resolve(RUN), UNUSED_PID);
    runScript();
    assertEquals(UNUSED_PID + "\n", published(RUN));
    Files.writeString(allInOne.resolve(RUN), ProcessHandle.current().pid() + "\n");
    runScript();
    assertEquals(ProcessHandle.current().pid() + "\n", published(RUN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "abc", "-1", "1 2", "1;2", "12345678901234567890"})
  void aLockWithoutAProcessIdIsNotCopied(String content) throws Exception {
    Files.writeString(debian.resolve(RUN), content);
    runScript();
    assertEquals(List.of(), publishedFiles());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"disabled_message":"maintenance é \\" x"}  | {"disabled_message":"maintenance é \\" x"}
          {}                                          | {}
          {"disabled_message":null}                   | {"disabled_message":null}
          {"disabled_message":"a","b":1}              | (the reason is in agent_disabled.lock
          {"disabled_message":"a\\x"}                 | (the reason is in agent_disabled.lock
          nonsense                                    | (the reason is in agent_disabled.lock
          """)
  void aDisabledAgentIsReportedWhateverTheReason(String content, String expected) throws Exception {
    Files.writeString(debian.resolve(DISABLED), content);
    runScript();
    assertTrue(published(DISABLED).contains(expected), published(DISABLED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"link", "pipe", "directory", "huge", "binary"})
  void unexpectedKindsOfFilesAreNotRead(String kind) throws Exception {
    for (String name : List.of(SUMMARY, REPORT, RUN)) {
      Path file = debian.resolve(name);
      switch (kind) {
        case "link" -> {
          Path secret = Files.writeString(dir.resolve("of " + name), "time:\n  last_run: 7\n");
          Files.createSymbolicLink(file, secret);
        }
        case "pipe" -> Command.run("mkfifo", file.toString()).text();
        case "directory" -> Files.createDirectory(file);
        case "huge" -> Files.writeString(file, "7".repeat(300_000));
        default -> Files.write(file, new byte[] {0, -1, 7, '\n', 't', 'i', 'm', 'e', ':', '\n'});
      }
    }
    runScript();
    assertEquals(List.of(), publishedFiles());
  }

  @Test
  void onlyTheGroupOfTheAgentCanReadTheCopies() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    runScript();
    assertEquals("rwxr-x---", permissions(out));
    assertEquals("rw-r-----", permissions(out.resolve(SUMMARY)));
  }

  @Test
  void unchangedFilesAreNotRewritten() throws Exception {
    summary(debian, 1, Instant.EPOCH);
    runScript();
    Object before = Files.getAttribute(out.resolve(SUMMARY), "unix:ino");
    runScript();
    assertEquals(before, Files.getAttribute(out.resolve(SUMMARY), "unix:ino"));
  }

  @Test
  void theOutputDirectoryMustNotBeALink() throws Exception {
    Path target = Files.createDirectory(dir.resolve("target"));
    Files.createSymbolicLink(out, target);
    summary(debian, 1, Instant.EPOCH);
    Command refused = Command.run(environment, List.of(SCRIPT.toString()));
    assertEquals(1, refused.status());
    assertContains(refused.out(), "users other than root can write to it");
    assertEquals(List.of(), names(target));
  }

  @Test
  void theParentDirectoryMustBelongToRoot() throws Exception {
    Files.setPosixFilePermissions(out.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
    Command refused = Command.run(environment, List.of(SCRIPT.toString()));
    assertEquals(1, refused.status());
    assertContains(refused.out(), "run chown root and chmod 0755 on it");
  }

  @Test
  void followEndsAfterTheRunOfPuppet() throws Exception {
    Process run = new ProcessBuilder("sleep", "600").start();
    Files.writeString(debian.resolve(RUN), String.valueOf(run.pid()));
    ProcessBuilder builder = new ProcessBuilder(SCRIPT.toString(), "--follow").inheritIO();
    builder.environment().putAll(environment);
    Process follower = builder.start();
    try {
      await(follower, out.resolve(RUN), true);
      summary(debian, 1, Instant.EPOCH);
      Files.delete(debian.resolve(RUN));
      await(follower, out.resolve(RUN), false);
      assertTrue(
          follower.waitFor(60, TimeUnit.SECONDS), "the script still runs after the run of Puppet");
      assertEquals(List.of(SUMMARY), publishedFiles());
    } finally {
      run.destroyForcibly();
      follower.destroyForcibly();
    }
  }

  private static void await(Process follower, Path file, boolean exists) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (Files.exists(file) != exists) {
      assertFalse(
          follower.waitFor(50, TimeUnit.MILLISECONDS), "the script ended during the run of Puppet");
      assertTrue(
          System.nanoTime() < deadline, file + (exists ? " was not created" : " was not removed"));
    }
  }

  private String runScript() throws IOException, InterruptedException {
    return Command.run(environment, List.of(SCRIPT.toString())).text();
  }

  private String published(String name) throws IOException {
    return Files.readString(out.resolve(name));
  }

  private List<String> publishedFiles() {
    return names(out);
  }

  private static List<String> names(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void summary(Path directory, int lastRun, Instant written) throws IOException {
    Path file = directory.resolve(SUMMARY);
    Files.writeString(file, "---\ntime:\n  last_run: " + lastRun + "\n");
    Files.setLastModifiedTime(file, FileTime.from(written));
  }

  private static void report(Path directory, String text, Instant written) throws IOException {
    Files.setLastModifiedTime(
        Files.writeString(directory.resolve(REPORT), text), FileTime.from(written));
  }

  private static String permissions(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
