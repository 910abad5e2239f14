package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real runs of Puppet, and what the package's script {@code puppet-state} copies of them. {@code
 * -Dpages=write} records the runs that the demonstration and the tests of {@code fleet} replay.
 */
@Tag("slow")
class RunOutcomeTest {
  private static final Path SCRIPT =
      SpecPaths.MODULE.resolveSibling("agent/dist/src/main/deb/puppet-state");
  private static final String NOTIFY = "notify { 'a': }";
  private static final String REQUESTED = "--use_cached_catalog";

  private static final String SUMMARY = "last_run_summary.yaml";
  private static final Path RECORDED = SpecPaths.MODULE.resolveSibling("examples/demo/runs");

  /** The agent's command, which grants every turn until the file {@code paused} exists. */
  private static final String COMMAND =
      """
      #!/bin/sh
      while read -r step && { [ "$step" = change ] || [ "$step" = drain ]; }; do
        [ ! -e "${0%/*}/paused" ] || { echo 'Postponed: paused' >&2; exit 75; }
        echo 'discovery: the turn has come'
      done
      """;

  private static final String SITE =
      """
      class { 'discovery':
        install_method => 'none', config_dir => 'HOME/etc', command => 'HOME/discovery', validate => false,
      }
      class profile::web {
        file { 'HOME/srv/web/version': content => '%d' }
        ~> service { 'web': ensure => running, provider => base, start => '/bin/true', status => '/bin/true', restart => '/bin/true' }
        discovery::service { 'web': port => 80, manages => Service['web'], checks => [{ 'tcp' => 'localhost:80', 'interval' => '10s' }] }
      }
      include profile::web
      """;
  private static final String FAILING = "file { 'HOME/motd': source => '/nonexistent' }";

  @TempDir private Path home;

  /** Returns the lines of the section {@code report} of the copied summary. */
  private List<String> outcome(PuppetVersion version, String manifest, String... options)
      throws IOException, InterruptedException {
    String output = runAndCopy(version, manifest, options);
    String summary = copied(SUMMARY);
    assertTrue(summary.contains("  failed: 0\n") && summary.contains("  failure: 0\n"), output);
    return summary.lines().dropWhile(line -> !line.equals("report:")).map(String::strip).toList();
  }

  private String runAndCopy(PuppetVersion version, String manifest, String... options)
      throws IOException, InterruptedException {
    OfflineAgent agent = new OfflineAgent(version, home);
    agent.cache(manifest.replace("HOME", home.toString()));
    String output = agent.run(options);
    copy();
    return output;
  }

  private void copy() throws IOException, InterruptedException {
    ProcessBuilder script = new ProcessBuilder(SCRIPT.toString()).inheritIO();
    script
        .environment()
        .putAll(
            Map.of(
                "DISCOVERY_PUPPET_DIRS", home + "/publicdir " + home + "/vardir/state",
                "DISCOVERY_PUPPET_CONF", home + "/confdir/puppet.conf",
                "DISCOVERY_PUPPET_OUT", home + "/copy",
                "DISCOVERY_GROUP",
                    Files.readAttributes(home, PosixFileAttributes.class).group().getName()));
    assertEquals(0, script.start().waitFor());
  }

  private String copied(String name) {
    Path file = home.resolve("copy").resolve(name);
    return Files.exists(file) ? SpecPaths.read(file).replace(home.toString(), "") : "";
  }

  /** Applies the first release of the site. */
  private void install(PuppetVersion version) throws Exception {
    Files.createDirectories(home.resolve("srv/web"));
    assertTrue(Files.writeString(home.resolve("discovery"), COMMAND).toFile().setExecutable(true));
    runAndCopy(version, SITE.formatted(1), REQUESTED);
  }

  private void assertRecorded(String name, String manifest, String... options) throws Exception {
    String[] all = Stream.concat(Stream.of(REQUESTED), Stream.of(options)).toArray(String[]::new);
    String output = runAndCopy(PuppetVersion.PUPPET_8, manifest, all);
    for (String each : List.of(SUMMARY, "changed_resources")) {
      Path file = RECORDED.resolve(name).resolve(each);
      // Without the time for each type of resource.
      String text = copied(each).replaceAll("(?m)^  (?!total)\\w+: \\d+\\.\\d+(e-\\d+)?\n", "");
      if ("write".equals(System.getProperty("pages"))) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
      }
      String varying = "(?m)^  (config|puppet|last_run|total|skipped): .*";
      assertEquals(
          SpecPaths.read(file).replaceAll(varying, "$1"),
          text.replaceAll(varying, "$1"),
          file + " is outdated; run ./test RunOutcomeTest -Dpages=write\n" + output);
    }
  }

  @Test
  void theRecordedRunsAreWhatPuppetAndTheModuleProduce() throws Exception {
    install(PuppetVersion.PUPPET_8);
    assertRecorded("changed", SITE.formatted(2));
    assertRecorded("unchanged", SITE.formatted(2));
    assertRecorded("failed", SITE.formatted(2) + FAILING);
    assertRecorded("one-noop", SITE.formatted(2) + "notify { 'a': noop => true }");
    assertRecorded("noop", SITE.formatted(3), "--noop");
    assertRecorded("failed-noop", SITE.formatted(3) + FAILING, "--noop");
    Files.createFile(home.resolve("paused"));
    assertRecorded("held", SITE.formatted(3));
    assertRecorded("failed-held", SITE.formatted(3) + FAILING);
  }

  @OnEachPuppet
  void aHeldRunIsKnownWithoutItsLogAndItsReport(PuppetVersion version) throws Exception {
    install(version);
    Files.createFile(home.resolve("paused"));
    String output = runAndCopy(version, SITE.formatted(2), REQUESTED, "--no-report");
    assertTrue(copied(SUMMARY).contains("discovery:\n  held: 1\n"), output);
  }

  @OnEachPuppet
  void aPartialRunLeavesTheResultOfTheLastWholeOne(PuppetVersion version) throws Exception {
    OfflineAgent agent = new OfflineAgent(version, home);
    install(version);
    runAndCopy(version, SITE.formatted(1) + FAILING, REQUESTED);
    String whole = copied(SUMMARY);
    List<Executable> partialRuns =
        List.of(
            () -> agent.run(REQUESTED, "--tags=service"),
            () -> agent.run(REQUESTED, "--skip_tags=file"),
            () -> agent.apply(NOTIFY),
            () -> agent.run(REQUESTED, "--noop"),
            () -> runAndCopy(version, NOTIFY, REQUESTED, "--tags=notify"));
    String previous = "";
    for (Executable each : partialRuns) {
      assertDoesNotThrow(each);
      copy();
      assertEquals(whole, copied(SUMMARY));
      assertNotEquals(previous, copied("partial/" + SUMMARY));
      previous = copied("partial/" + SUMMARY);
    }

    agent.apply(NOTIFY);
    Files.move(home.resolve("copy"), home.resolve("copy-before-the-reboot"));
    copy();
    assertEquals(whole, copied(SUMMARY));

    Files.writeString(home.resolve("confdir/puppet.conf"), "tags = notify\n");
    agent.run(REQUESTED);
    copy();
    assertNotEquals(whole, copied(SUMMARY), "these tags are part of every run");
    assertEquals("", copied("partial/" + SUMMARY));
  }

  @OnEachPuppet
  void runsThatAllHaveTagsAreWhole(PuppetVersion version) throws Exception {
    for (int i = 0; i < 2; i++) {
      runAndCopy(version, NOTIFY, REQUESTED, "--tags=notify");
      assertNotEquals("", copied(SUMMARY));
      assertEquals("", copied("partial/" + SUMMARY));
    }
  }

  @OnEachPuppet
  void changedFailedAndHeldResourcesAreListedWithoutSecrets(PuppetVersion version)
      throws Exception {
    String manifest =
        """
        class web {
          notify { "secret\\n    failed: true": }
          exec { '/bin/false secret': }
          file { '/nonexistent/a': content => 'secret', noop => true }
        }
        include web
        """;
    String output = runAndCopy(version, manifest, REQUESTED);
    assertEquals(
        List.of("Notify[...]\tWeb", "Exec[...]\tWeb\tfailed", "File[/nonexistent/a]\tWeb\theld"),
        Files.readAllLines(home.resolve("copy/changed_resources")),
        output);
  }

  @OnEachPuppet
  void aRunWithoutItsServerUsesTheCachedCatalog(PuppetVersion version) throws Exception {
    assertEquals(
        List.of(
            "report:",
            "status: changed",
            "transaction_completed: true",
            "cached_catalog_status: on_failure"),
        outcome(version, NOTIFY));
  }

  @OnEachPuppet
  void aFailedPostrunCommandIsOnlyInTheLog(PuppetVersion version) throws Exception {
    assertEquals(
        List.of(
            "report:",
            "status: changed",
            "transaction_completed: true",
            "postrun_command: failed",
            "cached_catalog_status: explicitly_requested"),
        outcome(version, NOTIFY, REQUESTED, "--postrun_command=/bin/false"));
  }

  @Test
  void aRunWithNoopUsesTheCachedCatalogToo() throws Exception {
    List<String> outcome = outcome(PuppetVersion.PUPPET_8, NOTIFY, "--noop");
    assertTrue(outcome.contains("noop: true"), outcome::toString);
    assertTrue(outcome.contains("cached_catalog_status: on_failure"), outcome::toString);
  }

  @Test
  void aDeferredValueThatFailsAbortsTheRun() throws Exception {
    String manifest = NOTIFY + " -> notify { 'b': message => Deferred('fail', ['no']) }";
    List<String> outcome = outcome(PuppetVersion.PUPPET_8, manifest, REQUESTED);
    assertTrue(outcome.contains("transaction_completed: false"), outcome::toString);
  }

  @Test
  void aRunWithoutAReportHasNoOutcome() throws Exception {
    assertEquals(List.of(), outcome(PuppetVersion.PUPPET_8, NOTIFY, "--no-report"));
  }
}
