package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs of {@code puppet agent} whose summary shows no failure, and what the package's script {@code
 * puppet-state} copies of their reports.
 */
@Tag("slow")
class RunOutcomeTest {
  private static final Path SCRIPT =
      SpecPaths.MODULE.resolveSibling("agent/dist/src/main/deb/puppet-state");
  private static final String NOTIFY = "notify { 'a': }";
  private static final String REQUESTED = "--use_cached_catalog";

  @TempDir private Path home;

  /** Returns the lines of the section {@code report} of the copied summary. */
  private List<String> outcome(PuppetVersion version, String manifest, String... options)
      throws IOException, InterruptedException {
    String output = runAndCopy(version, manifest, options);
    String summary = Files.readString(home.resolve("copy/last_run_summary.yaml"));
    assertTrue(summary.contains("  failed: 0\n") && summary.contains("  failure: 0\n"), output);
    return summary.lines().dropWhile(line -> !line.equals("report:")).map(String::strip).toList();
  }

  private String runAndCopy(PuppetVersion version, String manifest, String... options)
      throws IOException, InterruptedException {
    OfflineAgent agent = new OfflineAgent(version, home);
    agent.cache(manifest);
    String output = agent.run(options);
    ProcessBuilder script = new ProcessBuilder(SCRIPT.toString()).inheritIO();
    script
        .environment()
        .putAll(
            Map.of(
                "DISCOVERY_PUPPET_DIRS", home + "/publicdir " + home + "/vardir/state",
                "DISCOVERY_PUPPET_OUT", home + "/copy",
                "DISCOVERY_GROUP",
                    Files.readAttributes(home, PosixFileAttributes.class).group().getName()));
    assertEquals(0, script.start().waitFor());
    return output;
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
            "cached_catalog_status: explicitly_requested",
            "postrun_command: failed"),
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
