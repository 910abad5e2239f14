package io.discovery.acceptance.install;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.web.DemonstrationPages;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code ./run --demo} without root, in a copy of the built project that any user can read.
 */
@Tag("release")
class DemoTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final int CTRL_C = 3;

  @TempDir private Path home;
  private Shell shell;
  private int answeredPrompts;

  @BeforeEach
  void copyProject() {
    shell = new Shell(home);
    shell.run(
        """
        mkdir target tmp
        (cd "$1" && cp -R --parents run pom.xml LICENSE packaging examples/demo \\
          agent/dist/src/main/{sh,deb} agent/dist/target/discovery "$HOME")
        touch agent/dist/target/discovery.fingerprint
        [ "$(id -u)" != 0 ] || chown -R nobody .
        """,
        Published.PROJECT);
  }

  @AfterEach
  void killWhatAFailureHasLeft() {
    processes().forEach(ProcessHandle::destroyForcibly);
  }

  /** One run for all that needs the whole demonstration, because it takes more than a minute. */
  @Test
  void onATerminalItRunsStepByStepBesideATakenPortAndEndsAtCtrlC() throws IOException {
    Process demo;
    try (ServerSocket _ = new ServerSocket(9500, 1, InetAddress.ofLiteral("127.0.10.2"))) {
      demo = start("script", "-qec", "exec ./run --demo", "/dev/null");
      continueTo(demo, "for a rendered pool");
    }
    assertListensOnLoopback();
    assertLacks(output(), "== 3");
    String api = shell.run(". tmp/*/env; echo $DISCOVERY_HTTP_ADDR").strip();

    continueTo(demo, "for a look back");
    try (DemonstrationPages pages = new DemonstrationPages(api)) {
      pages.showTheStoppedCommit();
      whileTheBadCommitIsStopped(api);
      continueTo(demo, "to stop the cluster");
      pages.answerAfterTheRestart();
    }
    afterTheRestart(api);

    type(demo, CTRL_C);
    assertEndsCleanly(demo, 130);
  }

  @Test
  void withoutATerminalItRunsAllSteps() throws IOException {
    assertEndsCleanly(start("./run", "--demo"), 0);
    assertCount(8, "^== ", output());
  }

  private void whileTheBadCommitIsStopped(String api) throws IOException {
    String[] steps = output().split("\n== ", -1);
    assertEquals(8, steps.length, output());
    assertCount(1, "http://" + api + "/ui/", steps[1]);
    assertCount(3, "alive +server", steps[1]);
    assertCount(4, "alive +client", steps[1]);
    assertCount(1, "http://127.0.10.21:95(?!00)../ui/", steps[1]);
    assertCount(3, "^1 1 \\d+ web[123].node.demo.discovery.$", steps[2]);
    assertPool(steps[3], 1, 2, 3);
    assertCount(1, "^\\$ webctl stop web2$", steps[4]);
    assertCount(2, "^1 1 \\d+ web[13]", steps[4]);
    assertCount(0, "^1 1 \\d+ web2", steps[4]);
    assertPool(steps[4], 1, 3);
    assertCount(1, "Subject: .WARNING. web: 1 of 3 down .web2.", steps[5]);
    assertCount(1, "Subject: .OK. web has recovered", steps[5]);
    assertPool(steps[5], 1, 2, 3);
    assertCount(3, "web[123] runs version 2", steps[6]);
    assertCount(1, "^[1-9]\\d* requests answered, 0 failed. At least 2 instances", steps[6]);
    assertCount(1, "^web. runs version broken", steps[7]);
    assertCount(2, "^Postponed: ", steps[7]);
    assertPool(steps[7], 2, 3);
  }

  /** The questions of a night on call, each with one command. */
  private void afterTheRestart(String api) throws IOException {
    assertCount(6, "^\\$ discovery agent -config-file=server", output());
    assertCount(6, "\\?\n\\$ discovery ", output());
    assertAnswer(
        api,
        "timeline web -since 1h",
        "puppet +Puppet on web1 .*production 3c4d5e6f.*\n +.*File\\[/srv/web/version]",
        "turn +.*web1.* failed",
        "puppet +Puppet on web3 .*production 3c4d5e6f.*wait");
    assertAnswer(api, "why web", "change +.* before it left DNS: Puppet on web1 .*3c4d5e6f");
    assertAnswer(
        api, "timeline web -availability", "web was available for [1-9][\\d.]+ % of the known");
    assertAnswer(
        api, "timeline -node web2", "web on web2 left DNS: check service:web.*\n.*refused");
    assertAnswer(
        api, "fleet -all", "^web1 .*3c4d5e6f.* failed", "^web2 .*2b3c4d5e", "^web3 .*held");
    assertAnswer(api, "timeline -key web/release", "web/release written by .*balancer");
    assertAnswer(api, "consumers web", "^balancer ");
  }

  private void assertAnswer(String api, String command, String... patterns) {
    Eventually.await(
        command + " shows " + List.of(patterns),
        () -> shell.run(". tmp/*/env; discovery " + command + " -http-addr=$1 2>&1 || :", api),
        text -> Stream.of(patterns).allMatch(each -> count(each, text) > 0));
  }

  private void assertListensOnLoopback() {
    List<String> pids = processes().stream().map(each -> "pid=" + each.pid() + ",").toList();
    List<String> addresses =
        shell
            .run("\"$@\"", unprivileged("ss", "-Hltunp").toArray())
            .lines()
            .filter(line -> pids.stream().anyMatch(line::contains))
            .map(line -> line.split(" +", -1)[4].replace("[::ffff:", "").replace("]", ""))
            .distinct()
            .toList();
    assertEquals(3 * 4 + 4 * 3 + 3, addresses.size(), "servers, clients, web: " + addresses);
    addresses.forEach(each -> assertTrue(each.startsWith("127."), each));
    assertCount(7, "alive", shell.run(". tmp/*/env; discovery members"));
  }

  @Test
  void aSignalDuringTheStartLeavesNothingBehind() throws IOException {
    Process demo = start("./run", "--demo");
    Eventually.await("the first agent", this::output, text -> text.contains("$ discovery agent"));
    demo.destroy();
    assertEndsCleanly(demo, 143);
  }

  private static List<String> unprivileged(String... command) {
    List<String> words = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      words.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    words.addAll(List.of(command));
    return words;
  }

  private Process start(String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(unprivileged(command)).directory(home.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", "/usr/bin:/bin");
    builder.environment().put("TMPDIR", home.resolve("tmp").toString());
    // The user's settings for another cluster.
    builder.environment().put("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + Ports.free());
    builder.environment().put("CONSUL_HTTP_SSL", "true");
    return builder.redirectErrorStream(true).redirectOutput(home.resolve("out").toFile()).start();
  }

  /** Without the colours and carriage returns of a terminal. */
  private String output() throws IOException {
    return Files.readString(home.resolve("out")).replaceAll("\\e\\[\\d*m|\r", "");
  }

  /** Presses Enter at each prompt before that one. */
  private void continueTo(Process demo, String prompt) throws IOException {
    while (true) {
      Eventually.await(
          prompt,
          TIMEOUT,
          this::output,
          text -> count("Press Enter .*\\. ", text) > answeredPrompts || !demo.isAlive());
      assertTrue(demo.isAlive(), output());
      if (output().contains("Press Enter " + prompt)) {
        return;
      }
      type(demo, '\n');
      answeredPrompts++;
    }
  }

  private static void type(Process demo, int key) throws IOException {
    demo.getOutputStream().write(key);
    demo.getOutputStream().flush();
  }

  /** The programs of this test's copy; the web services are no descendants of the demonstration. */
  private List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses().filter(this::isOfTheCopy).toList();
  }

  private boolean isOfTheCopy(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid(), "cmdline")).contains(home + "/");
    } catch (IOException e) {
      return false;
    }
  }

  private void assertEndsCleanly(Process demo, int status) throws IOException {
    Eventually.await("the end", TIMEOUT, this::output, _ -> !demo.isAlive());
    assertEquals(status, demo.exitValue(), output());
    assertLacks(output(), "Traceback");
    assertEquals("", shell.run("ls -A tmp"));
    Eventually.await("no process is left", this::processes, List::isEmpty);
  }

  private static void assertPool(String step, int... machines) {
    assertCount(machines.length, "^ +server 127", step);
    for (int each : machines) {
      assertCount(1, "^ +server 127.0.10.1" + each + ":", step);
    }
  }

  private static void assertCount(int expected, String pattern, String text) {
    assertEquals(expected, count(pattern, text), pattern + " in " + text);
  }

  private static long count(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).results().count();
  }
}
