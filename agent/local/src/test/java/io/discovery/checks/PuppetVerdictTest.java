package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Evaluates summaries that Puppet 7.23, Puppet 8.10 and OpenVox 9 wrote in real runs: of a catalog
 * that changed something, of one with a failed {@code exec} and a file in a missing directory, of a
 * refresh that failed, of a run with {@code --noop}, of a catalog that could not be compiled, and
 * of a failed {@code prerun_command}. Only the time of the run was set to the same value in all of
 * them. Unless a test says otherwise, they have the section of a report without a failure.
 */
class PuppetVerdictTest {
  private static final long RUN = 1795386800;
  private static final String WHEN = "last run 2026-11-22T22:33:20Z";
  private static final Duration HOUR = Duration.ofHours(1);

  private static String text(String name) throws IOException {
    try (InputStream in = PuppetVerdictTest.class.getResourceAsStream("puppet/" + name + ".yaml")) {
      return new String(present(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static <T> T present(@Nullable T value, String name) {
    if (value == null) {
      throw new AssertionError("no " + name);
    }
    return value;
  }

  private static PuppetVerdict.State state(
      String name, @Nullable String disabled, boolean inProgress) throws Exception {
    RunSummary run = RunSummary.read(text(name) + "report: {cached_catalog_status: not_used}\n");
    return new PuppetVerdict.State("/d", new PuppetVerdict.Found.Run(run), disabled, inProgress);
  }

  private static CheckResult evaluate(String name, long age) throws Exception {
    return PuppetVerdict.evaluate(state(name, null, false), HOUR, RUN + age);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "changed       | PASSING  | : 9 resources, 2 changed",
        "agent-ok      | PASSING  | : 7 resources, 0 changed",
        "noop          | PASSING  | : 8 resources, 0 changed, 1 change skipped by noop",
        "failed        | CRITICAL | ' failed: 2 of 10 resources failed; see the log of that run, or"
            + " run \"puppet agent -t\"'",
        "restart       | CRITICAL | ' failed: 1 of 9 resources failed, 1 failed to restart; see the"
            + " log of that run, or run \"puppet agent -t\"'",
        "prerun        | CRITICAL | ' failed: no catalog was applied; see the log of that run, or"
            + " run \"puppet agent -t\"'",
        "agent-compile | CRITICAL | ' failed: no catalog was applied; see the log of that run, or"
            + " run \"puppet agent -t\"'",
      })
  void theSummariesOfAllVersionsAreEvaluatedAlike(String run, CheckStatus status, String rest)
      throws Exception {
    for (String version : new String[] {"7.23", "8.10", "openvox-9"}) {
      assertEquals(
          new CheckResult(status, WHEN + rest), evaluate(version + "-" + run, 720), version);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3600  | PASSING  | : 9 resources, 2 changed",
        "3601  | CRITICAL | ' is older than max_age 1h0m0s; see \"systemctl status puppet\", or run"
            + " \"puppet agent -t\"'",
        "-300  | PASSING  | : 9 resources, 2 changed",
        "-301  | WARNING  | ' is in the future, so its age is unknown;"
            + " correct this machine''s clock'",
      })
  void aRunIsValidUntilItsMaxAgeAndSmallClockDifferencesAreTolerated(
      long age, CheckStatus status, String rest) throws Exception {
    assertEquals(new CheckResult(status, WHEN + rest), evaluate("7.23-changed", age));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          agent-ok      | cached_catalog_status: on_failure            | CRITICAL | failed: the Puppet server was unreachable or sent no catalog, so the cached one was used; see
          noop          | cached_catalog_status: on_failure            | CRITICAL | so the cached one was used; see
          failed        | cached_catalog_status: on_failure            | CRITICAL | so the cached one was used, 2 of 10 resources failed; see
          agent-ok      | cached_catalog_status: explicitly_requested  | PASSING  | 0 changed; the cached catalog was used, because use_cached_catalog is set
          agent-ok      | status: failed, transaction_completed: false | CRITICAL | failed: it was aborted before the end of the catalog; see
          agent-compile | status: failed, transaction_completed: false | CRITICAL | failed: no catalog was applied; see
          agent-ok      | status: failed, transaction_completed: true  | CRITICAL | failed: its report has the status \"failed\"; see
          failed        | status: failed, transaction_completed: true  | CRITICAL | failed: 2 of 10 resources failed; see
          agent-ok      | status: unchanged}\\ndiscovery: {held: 1      | PASSING  | guarded resources are held until this machine's turn
          agent-ok      | status: unchanged, postrun_command: failed   | CRITICAL | failed: postrun_command failed; see
          agent-ok      |                                              | PASSING  | 0 changed; there is no report, so this check cannot tell whether Puppet used a cached catalog
          """)
  void theReportShowsFailuresThatTheSummaryDoesNot(
      String run, @Nullable String report, CheckStatus status, String part) throws Exception {
    String text =
        text("8.10-" + run)
            + (report == null ? "" : "report: {" + report.translateEscapes() + "}\n");
    PuppetVerdict.Found found = new PuppetVerdict.Found.Run(RunSummary.read(text));
    CheckResult result =
        PuppetVerdict.evaluate(new PuppetVerdict.State("/d", found, null, false), HOUR, RUN);
    assertEquals(status, result.status(), result.output());
    assertContains(result.output(), part);
  }

  @Test
  void aFailedRunIsCriticalWhateverItsTime() throws Exception {
    assertEquals(CheckStatus.CRITICAL, evaluate("7.23-failed", -99_999).status());
    assertEquals(
        WHEN
            + " is older than max_age 1h0m0s and failed: 2 of 10 resources failed; see the log of"
            + " that run, or run \"puppet agent -t\"",
        evaluate("7.23-failed", 4000).output());
  }

  @Test
  void aDisabledAgentIsAWarningUntilItsLastRunIsTooOld() throws Exception {
    PuppetVerdict.State disabled = state("7.23-changed", "RAID repair", false);
    assertEquals(
        new CheckResult(
            CheckStatus.WARNING,
            "the Puppet agent is disabled (RAID repair); enable it with \"puppet agent --enable\"; "
                + WHEN
                + ": 9 resources, 2 changed"),
        PuppetVerdict.evaluate(disabled, HOUR, RUN + 60));
    assertEquals(
        CheckResult.critical(
            WHEN
                + " is older than max_age 1h0m0s; see \"systemctl status puppet\", or run \"puppet"
                + " agent -t\"; the Puppet agent is disabled (RAID repair); enable it with \"puppet"
                + " agent --enable\""),
        PuppetVerdict.evaluate(disabled, HOUR, RUN + 4000));
    assertEquals(
        CheckStatus.CRITICAL,
        PuppetVerdict.evaluate(state("7.23-failed", "", false), HOUR, RUN + 60).status());
  }

  @Test
  void aRunInProgressDoesNotChangeTheResultOfTheLastRun() throws Exception {
    assertEquals(
        evaluate("8.10-changed", 60),
        PuppetVerdict.evaluate(state("8.10-changed", null, true), HOUR, RUN + 60));
    assertEquals(
        evaluate("8.10-failed", 60),
        PuppetVerdict.evaluate(state("8.10-failed", null, true), HOUR, RUN + 60));
    assertEquals(
        CheckStatus.CRITICAL,
        PuppetVerdict.evaluate(state("8.10-changed", null, true), HOUR, RUN + 4000).status());
  }

  @Test
  void aMissingSummaryIsCritical() {
    PuppetVerdict.Found none = new PuppetVerdict.Found.Missing();
    assertEquals(
        CheckResult.critical(
            "no Puppet run has been seen: there is no /d/last_run_summary.yaml; run \"puppet agent"
                + " -t\"; if the file is still missing, check \"systemctl status"
                + " discovery-puppet.path\" and the check's state_dir"),
        PuppetVerdict.evaluate(new PuppetVerdict.State("/d", none, null, false), HOUR, RUN));
    assertEquals(
        CheckResult.critical(
            "the first Puppet run is in progress: there is no /d/last_run_summary.yaml; wait for"
                + " the run to end; if the file is still missing, check \"systemctl status"
                + " discovery-puppet.path\" and the check's state_dir"),
        PuppetVerdict.evaluate(new PuppetVerdict.State("/d", none, null, true), HOUR, RUN));
  }

  @Test
  void aSummaryThatCannotBeReadIsCriticalAndNamesTheFile() {
    assertEquals(
        CheckResult.critical(
            "the result of the last Puppet run is unknown, because /d/last_run_summary.yaml is"
                + " unusable (it is empty); run \"puppet agent -t\" to write the file again, and"
                + " see \"systemctl status discovery-puppet.service\""),
        PuppetVerdict.evaluate(
            new PuppetVerdict.State(
                "/d", new PuppetVerdict.Found.Unusable("it is empty"), null, false),
            HOUR,
            RUN));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``                               | it is empty",
        "`---\n`                          | it has no sections",
        "`- a\n- b\n`                     | it has no sections",
        "`time:\n  total: 1\n`            | it lacks the time of the run (time.last_run)",
        "`time:\n  last_run: soon\n`      | time.last_run is not a whole number",
        "`time:\n  last_run: 1.5e3\n`     | time.last_run is not a whole number",
        "`time: {last_run: 1}\ntime: {}\n`| a section occurs twice",
        "`a: 1\na: 2\n`                   | a key occurs twice",
        "`time: {last_run: 1}\n---\nx: 1` | it contains more than one YAML document",
        "`x: [1, 2]\n`                    | a section contains a value that is not a scalar",
        "`{a: {b: {c: {d: {e: {f: {g: {h: {i: 1}}}}}}}}}` | a section contains a value that is not"
            + " a scalar",
        "`? [a]\n: 1\n`                   | a key is not a scalar",
        "`a: &x 1\nb: *x\n`               | it has YAML tags, anchors or aliases",
        "`a: !!java.net.URL [x]\n`        | a section contains a value that is not a scalar",
        "`a: !ruby/object:Gem {}\n`        | it has YAML tags, anchors or aliases",
        "`time:\n  last_run: 1\n bad: [`  | it is not YAML",
        "`a: \u0007\n`                    | it is not YAML",
      })
  void aMalformedSummaryIsRefusedWithoutQuotingIt(String text, String why) {
    String message =
        String.valueOf(
            assertThrows(RunSummary.Malformed.class, () -> RunSummary.read(text)).getMessage());
    assertTrue(message.startsWith(why), message);
  }

  @Test
  void aSummaryWithoutAllSectionsIsThatOfARunWithoutACatalog() throws Exception {
    assertEquals(0, RunSummary.read("time: {last_run: 5}\n").resources());
    assertEquals(0, RunSummary.read("time: {last_run: 5}\nresources: {total: 9}\n").resources());
  }

  /** Changes a real summary at random: it is either read or refused, without another exception. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aDamagedSummaryIsReadOrRefused(long seed) throws Exception {
    Random random = new Random(seed);
    String whole = text("8.10-failed");
    for (int i = 0; i < 2_000; i++) {
      StringBuilder text = new StringBuilder(whole);
      for (int n = random.nextInt(4); n >= 0; n--) {
        int at = random.nextInt(text.length());
        switch (random.nextInt(3)) {
          case 0 -> text.setCharAt(at, (char) random.nextInt(128));
          case 1 -> text.insert(at, "\n-:&*!|>'\"%@`{}[],# ".charAt(random.nextInt(20)));
          default -> text.setLength(at + 1);
        }
      }
      try {
        RunSummary read = RunSummary.read(text.toString());
        assertEquals(read, RunSummary.read(text.toString()));
      } catch (RunSummary.Malformed e) {
        assertFalse(present(e.getMessage(), "why").isEmpty());
      }
    }
  }
}
