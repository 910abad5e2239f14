package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The distribution works in any directory. */
class DistributionTest {
  private static final String IN_USE = "AOT cache  in use";

  @Test
  void theBuiltDistributionStartsFromItsCache() {
    String output = Distribution.BUILT.command("version", "-v").run().requireSuccess().out();
    assertTrue(output.contains(IN_USE), output);
  }

  @Test
  void aCopyInAnotherDirectoryStartsFromItsCache() {
    Distribution copy = copy("copy of it");
    String output = copy.command("version", "-v").run().requireSuccess().out();
    assertTrue(output.contains(IN_USE), output);
    try (Agent agent = Agent.server(copy, Distribution.directory("copied"), List.of()).ready()) {
      assertEquals(List.of("127.0.0.1"), agent.dig().brief("nodea.node.home.discovery.", "A"));
      assertTrue(isMapped(agent, "agent.aot"), "the agent's own cache is not in use");
    }
  }

  @Test
  void aClientAgentStartsFromItsOwnCache() {
    Path directory = Distribution.directory("client");
    int http = Ports.free();
    int dns = Ports.free();
    try (Agent agent =
        Agent.of(
            directory,
            http,
            dns,
            "-bind=127.0.0.1",
            "-data-dir=" + directory.resolve("data"),
            "-http-port=" + http,
            "-dns-port=" + dns,
            "-serf-lan-port=" + Ports.free())) {
      Eventually.awaitTrue("its cache is in use", () -> isMapped(agent, "client.aot"));
    }
  }

  @Test
  void theCommandWorksThroughSymbolicLinks() throws IOException {
    Path directory = Distribution.directory("links");
    Path absolute = directory.resolve("absolute");
    Files.createSymbolicLink(absolute, Distribution.BUILT.launcher());
    Path relative = directory.resolve("relative");
    Files.createSymbolicLink(relative, Path.of("absolute"));
    assertTrue(
        Command.of(relative, "version").run().requireSuccess().out().startsWith("discovery v"));
    String byName =
        Command.of("sh", "-c", "PATH=" + directory + ":$PATH; relative version")
            .run()
            .requireSuccess()
            .out();
    assertTrue(byName.startsWith("discovery v"), byName);
  }

  @Test
  void aDamagedOrMissingCacheOnlySlowsTheStart() throws IOException {
    Distribution copy = copy("damaged");
    for (String cache : List.of("agent.aot", "verbs.aot")) {
      Files.writeString(copy.home().resolve("lib").resolve(cache), "no cache");
    }
    Command.Finished damaged = copy.command("version", "-v").run().requireSuccess();
    assertFalse(damaged.out().contains(IN_USE), damaged.out());
    assertTrue(damaged.out().startsWith("discovery v"), damaged.out());
    Files.delete(copy.home().resolve("lib").resolve("verbs.aot"));
    Command.Finished missing = copy.command("version", "-v").run().requireSuccess();
    assertFalse(missing.out().contains(IN_USE), missing.out());
  }

  @Test
  void optionsOfOtherJavaProgramsAreIgnored() {
    Command.Finished version =
        Distribution.BUILT
            .command("version")
            .with("JAVA_TOOL_OPTIONS", "-Xmx1k")
            .run()
            .requireSuccess();
    assertEquals("", version.err());
  }

  @Test
  void nonAsciiFileNamesAreReadWithoutALocale() throws IOException {
    Path directory = Distribution.directory("locale");
    Path file = directory.resolve("prüfung.json");
    Files.writeString(file, "{\"service\": {\"name\": \"web\", \"port\": 99999}}");
    Command.Finished validate =
        Distribution.BUILT
            .command("validate", directory.toString())
            .with("LC_ALL", "C")
            .with("LANG", "C")
            .run();
    assertEquals(1, validate.status());
    assertTrue(validate.output().contains("prüfung.json"), validate.output());
  }

  private static Distribution copy(String name) {
    Path to = Distribution.directory("moved").resolve(name);
    Command.of("cp", "-r", Distribution.BUILT.home().toString(), to.toString())
        .run()
        .requireSuccess();
    return new Distribution(to);
  }

  private static boolean isMapped(Agent agent, String cache) {
    try {
      return Files.readString(Path.of("/proc", "" + agent.process().pid(), "maps")).contains(cache);
    } catch (IOException e) {
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({"-Xmx256m, G1 Young Generation", "-XX:+UseSerialGC, MarkSweepCompact"})
  void aServerCollectsConcurrentlyUnlessItsOptionsSayOtherwise(String options, String collector)
      throws IOException {
    try (Servers servers =
        new Servers("collector-" + collector.charAt(0), 1, 1).withJavaOptions(options)) {
      servers.start();
      String metrics = servers.leader().http().get("/v1/agent/metrics").body();
      assertTrue(metrics.contains(collector), metrics);
    }
  }
}
