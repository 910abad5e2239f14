package io.discovery.acceptance.setup;

import static io.discovery.acceptance.setup.ScriptedHost.QUESTION;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.setup.ScriptedHost.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./run} and {@code ./test} ask and install on a host that lacks their tools. */
@Tag("main-job")
@Tag("slow")
class MissingToolsTest {
  private static final String UPDATE = "apt-get update -qq";
  private static final String APT = "apt-get install -y -qq --no-install-recommends ";
  private static final String DNF = "dnf install -y -q --setopt=install_weak_deps=False ";

  @Test
  void debian12GetsPackagesAndTheJdkAfterOneQuestionAndIsNotAskedAgain() throws IOException {
    try (var host = new ScriptedHost(Kind.DEBIAN_12)) {
      String out = host.answering("y", "./run --build").requireSuccess().out();
      assertEquals(1, questions(out), out);
      String plan = out.substring(0, out.indexOf(QUESTION));
      assertContains(plan, "binutils", "Maven 3.10", host.mirror().url());
      assertEquals(List.of(UPDATE, APT + "binutils"), host.calls());
      assertEquals(host.javaHome(), host.cached().getLast());
      assertContains(host.cached().getFirst().toString(), "/maven-3.10");

      assertLacks(host.run("./run --build").requireSuccess().err(), "Missing");
      assertEquals(2, host.calls().size());
      assertEquals(1, host.mirror().requests().size());
    }
  }

  @Test
  void debian13GetsItsOwnPackageOfTheJdk() throws IOException {
    try (var host = new ScriptedHost(Kind.DEBIAN_13)) {
      host.run("./run --yes --build").requireSuccess();
      assertEquals(List.of(UPDATE, APT + "binutils openjdk-99-jdk-headless"), host.calls());
      assertEquals(List.of(), host.mirror().requests());
      assertEquals(host.path("jdk").toRealPath(), host.javaHome());
    }
  }

  @Test
  void aHostWithDnfGetsPackagesAndTheJdk() throws IOException {
    try (var host = new ScriptedHost(Kind.FEDORA)) {
      host.run("./run --build --yes").requireSuccess();
      assertEquals(List.of(DNF + "binutils"), host.calls());
      assertEquals(host.javaHome(), host.cached().getLast());
    }
  }

  @Test
  void theToolsOfTheTestsHaveTheNamesOfDnfAndItsFailureEndsTheCommand() throws IOException {
    try (var host = new ScriptedHost(Kind.FEDORA)) {
      Files.createFile(host.path("broken"));
      Finished test = host.run("./test --yes");
      assertFailure(test, "dnf could not install");
      assertContains(test.err(), "No package of dnf is known for serf");
      List<String> words = List.of(host.calls().getFirst().split(" ", -1));
      assertTrue(words.containsAll(List.of("bind-utils", "puppet")), words.toString());
      assertFalse(words.contains("bind9-dnsutils") || words.contains("serf"), words.toString());
    }
  }

  @ParameterizedTest
  @CsvSource({"./test, bind9-dnsutils", "./run --package --rpm, rpm", "./run --demo, python3"})
  void oneQuestionNamesAllToolsAndNoInstallsNothing(String line, String tool) throws IOException {
    try (var host = new ScriptedHost(Kind.DEBIAN_12)) {
      Finished refused = host.answering("n", line);
      assertFailure(refused, "Nothing was installed");
      assertEquals(1, questions(refused.out()), refused.out());
      for (String each : List.of("Maven 3.10", " " + tool, "JDK 99")) {
        assertContains(refused.out(), each);
      }
      assertEquals(List.of(), host.calls());
      assertEquals(List.of(), host.mirror().requests());
    }
  }

  @Test
  void withoutATerminalNothingIsInstalledAndTheOptionIsNamed() throws IOException {
    try (var host = new ScriptedHost(Kind.DEBIAN_12)) {
      assertFailure(host.run("./run"), "with --yes");
      assertEquals(List.of(), host.calls());
      assertEquals(List.of(), host.mirror().requests());
    }
  }

  @Test
  void withoutSudoThePackagesAreNamedAndTheJdkAloneNeedsNone() throws IOException {
    try (var host = new ScriptedHost(Kind.FEDORA)) {
      Files.delete(host.path("bin/sudo"));
      Finished run = host.run("./run --build --yes");
      assertFailure(run, "sudo is not installed");
      assertContains(run.err(), "dnf install binutils");
      host.installBuildTools();
      host.run("./run --build --yes").requireSuccess();
    }
  }

  @Test
  void aHostWithAnotherPackageManagerIsToldWhatIsMissing() throws IOException {
    try (var host = new ScriptedHost(Kind.OTHER)) {
      Finished run = host.run("./run --build --yes");
      assertFailure(run, "neither apt nor dnf");
      assertContains(run.err(), "binutils");
      assertLacks(run.err(), "apt-get");
    }
  }

  private static int questions(String out) {
    return (out.length() - out.replace(QUESTION, "").length()) / QUESTION.length();
  }

  private static void assertFailure(Finished finished, String reason) {
    assertEquals(1, finished.status(), finished.output());
    assertContains(finished.output(), reason);
  }
}
