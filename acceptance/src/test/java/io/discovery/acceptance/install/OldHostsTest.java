package io.discovery.acceptance.install;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.tools.Conda;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The distribution on the C libraries of RHEL 8 and 9, with the system calls of Linux 4.18. */
@Tag("release")
class OldHostsTest {
  /** For the downloads on a busy machine. */
  private static final Duration SETUP = Duration.ofMinutes(20);

  @TempDir private Path home;

  @BeforeEach
  void needsAmd64() {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "the C libraries are for amd64");
  }

  @Test
  void glibc228HasEveryFunctionThatTheSourcesRequire() {
    Path sysroot = Conda.prefix("sysroot_linux-64=2.28").resolve("x86_64-conda-linux-gnu/sysroot");
    String script =
        """
        readelf --wide --dyn-syms "$1/lib64/libc.so.6" | grep -oP ' \\K\\w+(?=@@)' >exported
        find "$2" -path '*/src/main/*.java' -exec cat {} + | grep -oP 'new CFunction\\("\\K\\w+' >used
        grep -qx posix_spawn used
        grep -vxFf exported used || :
        """;
    assertEquals(
        "",
        new Shell(home).run(script, sysroot, Path.of("../agent").toAbsolutePath()),
        "look these up with CFunction.find, and do without them if they are missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.28", "2.34"})
  void theAgentRunsItsChecksAndRestartsAndStops(String glibc) throws IOException {
    Path directory = Distribution.directory("glibc-" + glibc);
    Distribution old = new Distribution(directory.resolve("distribution"));
    Command setup =
        Command.of(
            "src/main/sh/old-host",
            glibc,
            Distribution.BUILT.home().toString(),
            old.home().toString());
    String libraries = setup.within(SETUP).text().strip();
    Command.Finished version = old.command("version").run();
    assumeFalse(version.err().contains("version `GLIBC_"), "this JDK needs a newer C library");
    version.requireSuccess();
    startLikeABackgroundJob(old);

    try (Agent agent = Agent.server(old, directory, List.of()).ready()) {
      assertMapped(agent, libraries);
      checksPassAndAreAnswered(agent);
      aTimeoutKillsAndCollectsTheWholeSession(agent);
      theCommandWorks(agent);
      aRestartKeepsNoDescriptor(agent);
      assertMapped(agent, libraries);
      agent.signal("INT");
      agent.awaitEnd();
      assertLacks(agent.logged(), "Exception");
    }
  }

  /**
   * Such a job ignores SIGINT. It also gets a descriptor without close-on-exec, and a limit of open
   * files that the closing of descriptors reaches.
   */
  private static void startLikeABackgroundJob(Distribution old) {
    String firstStart =
        "[ \"$1\" != agent ] || [ -e started ] || { : >started; exec 300<started; }";
    String always = "ulimit -n 400; trap '' INT";
    Command.of("sed", "-i", "-e", "1a " + always, "-e", "1a " + firstStart, "" + old.launcher())
        .check();
  }

  private static void assertMapped(Agent agent, String libraries) throws IOException {
    List<String> mapped =
        Files.readAllLines(Path.of("/proc", "" + agent.process().pid(), "maps")).stream()
            .filter(line -> line.matches(".*/(ld|libc|libm|libdl|libpthread|librt)[-.][^/]*"))
            .toList();
    assertTrue(mapped.stream().anyMatch(line -> line.contains("/libc")), mapped.toString());
    mapped.forEach(line -> assertTrue(line.contains(libraries + "/"), line));
  }

  private static void define(Agent agent, String name, String timeout, String script)
      throws IOException {
    Path file = Files.writeString(agent.definitions().resolveSibling(name + ".sh"), script);
    agent.drop(
        name + ".json",
        """
        {"service": {"name": "%s", "port": 80,
          "check": {"args": ["/bin/sh", "%s"], "interval": "1s", "timeout": "%s"}}}
        """
            .formatted(name, file, timeout));
  }

  private static Json result(Agent agent, String name, Predicate<String> output) {
    return Eventually.await(
        "the check of " + name + " has run",
        () -> agent.http().get("/v1/agent/checks").json().get("service:" + name),
        check -> check.value() != null && output.test(check.get("Output").text()));
  }

  private static void checksPassAndAreAnswered(Agent agent) throws IOException {
    // 436 is close_range, whose answer shows that the kernel seems old.
    define(
        agent,
        "web",
        "60s",
        """
        echo $(ls /proc/self/fd)
        [ "$(cut -d' ' -f5,6 /proc/$$/stat)" = "$$ $$" ] && echo own session
        perl -e 'syscall(436, 99, 99, 0); print $!{ENOSYS} ? "old kernel" : "new kernel"'
        """);
    Json check = result(agent, "web", output -> !output.isEmpty());
    // ls opens the last descriptor itself.
    assertEquals("0 1 2 3\nown session\nold kernel", check.get("Output").text());
    assertEquals("passing", check.get("Status").text());
    Eventually.awaitEqual(
        List.of("1 1 80 nodea.node.home.discovery."),
        () -> agent.dig().brief("web.service.discovery", "SRV"));
  }

  private static void aTimeoutKillsAndCollectsTheWholeSession(Agent agent) throws IOException {
    // timeout(1) has a process group of its own, and its parent is killed first.
    define(agent, "slow", "1s", "timeout 1000 sleep 1000 & echo $$ $!; wait");
    Json check = result(agent, "slow", output -> output.contains("\n\n"));
    agent.remove("slow.json");
    String[] parts = check.get("Output").text().strip().split("\n\n", 2);
    assertEquals("Timed out (1s) running check", parts[0]);
    assertEquals("critical", check.get("Status").text());
    for (String pid : parts[1].split(" ", 2)) {
      // A zombie would still have its directory.
      Eventually.awaitTrue(pid + " is collected", () -> !Files.exists(Path.of("/proc", pid)));
    }
  }

  private static void theCommandWorks(Agent agent) {
    agent.command("kv", "put", "host", "old").check();
    assertEquals("old\n", agent.command("kv", "get", "host").text());
    assertContains(agent.command("lock", "jobs", "echo locked").text(), "locked\n");
  }

  private static void aRestartKeepsNoDescriptor(Agent agent) {
    Command descriptors = Command.of("ls", "-l", "/proc/" + agent.process().pid() + "/fd");
    assertContains(descriptors.run().out(), "/started\n");
    agent.command("restart").check();
    agent.ready();
    String after = descriptors.run().out();
    assertTrue(after.contains("socket:") && !after.contains("/started\n"), after);
  }
}
