package io.discovery.acceptance.setup;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the user sees while Maven builds. */
@Tag("main-job")
class BuildProgressTest {
  private static final String DOWNLOADING =
      "Maven is downloading plugins and dependencies; it keeps them for later builds.";

  private static final String OUTPUT =
      """
      [INFO] Building discovery: consensus 0.4.0-SNAPSHOT                      [3/41]
      [INFO] Downloading from central: a.jar
      [INFO] Downloaded from central: a.jar (1 kB at 9 kB/s)
      [INFO] --- maven-compiler-plugin:3.14.1:compile (default-compile) @ discovery-raft ---
      [WARNING] a warning
      [INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0
      the last line\
      """;

  @Test
  void modulesAndDownloadsBecomeProgressAndProblemsStayInTheOutput() {
    Finished shown = shell("printf %s \"$0\" | show_progress 0 1000");
    assertEquals(
        List.of(
            "module 3 of 41 (consensus)",
            DOWNLOADING,
            "module 3 of 41 (consensus), downloaded files: 0",
            "module 3 of 41 (consensus), downloaded files: 1"),
        states(shown));
    assertEquals(OUTPUT.substring(OUTPUT.indexOf("[WARNING]")), shown.out());
  }

  @Test
  void quickChangesAreNotShownOneByOne() {
    assertEquals(List.of(DOWNLOADING), states(shell("printf %s \"$0\" | show_progress 1000 1000")));
  }

  @Test
  void progressGoesOnWhileMavenIsSilentEvenWithinALine() {
    // The second half of the line is written only after a line of progress.
    Finished shown =
        shell(
            """
            exec 4<> <(:)
            { printf '[ERROR] one '; read -r line <&4; echo "$line" >&2; echo line; } |
                PROGRESS_FD=4 show_progress 1000 1
            """);
    assertEquals(List.of("reading the modules"), states(shown));
    assertEquals("[ERROR] one line\n", shown.out());
  }

  @Test
  void theRealMavenReportsItsModules() {
    Finished shown =
        shell(
            """
            JAVA25_HOME=%s
            PROGRESS_MIN_SECONDS=0
            maven --offline validate -pl .,agent
            """
                .formatted(System.getProperty("java.home")));
    assertTrue(states(shown).getLast().startsWith("module 2 of 2 ("), shown.err());
  }

  @Test
  void runShowsProgressAndAFailureAndKeepsTheOutputInItsLog() throws IOException {
    try (var host = new ScriptedHost(ScriptedHost.Kind.OTHER)) {
      host.installBuildTools();
      Files.createFile(host.path("broken"));
      Finished run = host.run("./run --build --yes");
      assertEquals(1, run.status());
      assertContains(run.err(), DOWNLOADING, "a compiler error\nThe build failed");
      assertEquals(
          List.of("[WARNING] a warning", "[ERROR] a compiler error"),
          Files.readAllLines(host.path("project/target/build.log")));
    }
  }

  private static Finished shell(String script) {
    String start =
        "set -euo pipefail; unset PROGRESS_FD; . agent/dist/src/main/sh/prerequisites.bash; ";
    return Command.of("bash", "-c", start + script, OUTPUT).in(ScriptedHost.PROJECT).check();
  }

  private static List<String> states(Finished shown) {
    return shown.err().lines().map(line -> line.replaceFirst("Building for \\d+ s: ", "")).toList();
  }
}
