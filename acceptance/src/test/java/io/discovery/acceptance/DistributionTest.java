package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
    assertContains(Distribution.BUILT.command("version", "-v").text(), IN_USE);
  }

  @Test
  void aCopyInAnotherDirectoryStartsFromItsCache() {
    Distribution copy = copy("copy of it");
    assertContains(copy.command("version", "-v").text(), IN_USE);
    try (Agent agent = Agent.server(copy, Distribution.directory("copied"), List.of()).ready()) {
      Eventually.awaitEqual(
          List.of("127.0.0.1"), () -> agent.dig().brief("nodea.node.home.discovery.", "A"));
      assertTrue(isMapped(agent, "agent.aot"), "the agent's own cache is not in use");
    }
  }

  @Test
  void aClientAgentStartsFromItsOwnCache() {
    Path directory = Distribution.directory("client");
    String[] options = {"-bind=127.0.0.1", "-data-dir=" + directory.resolve("data")};
    try (Agent agent = Agent.withOptions(directory, Ports.free(), Ports.free(), options)) {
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
    assertTrue(Command.of(relative, "version").text().startsWith("discovery v"));
    String byName = Command.of("sh", "-c", "PATH=" + directory + ":$PATH; relative version").text();
    assertTrue(byName.startsWith("discovery v"), byName);
  }

  @Test
  void aDamagedOrMissingCacheOnlySlowsTheStart() throws IOException {
    Distribution copy = copy("damaged");
    for (String cache : List.of("agent.aot", "verbs.aot")) {
      Files.writeString(copy.home().resolve("lib").resolve(cache), "no cache");
    }
    Command.Finished damaged = copy.command("version", "-v").check();
    assertLacks(damaged.out(), IN_USE);
    assertTrue(damaged.out().startsWith("discovery v"), damaged.out());
    Files.delete(copy.home().resolve("lib").resolve("verbs.aot"));
    Command.Finished missing = copy.command("version", "-v").check();
    assertLacks(missing.out(), IN_USE);
  }

  @Test
  void optionsOfOtherJavaProgramsAreIgnored() {
    Command.Finished version =
        Distribution.BUILT.command("version").with("JAVA_TOOL_OPTIONS", "-Xmx1k").check();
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
    assertContains(validate.output(), "prüfung.json");
  }

  private static Distribution copy(String name) {
    Path to = Distribution.directory("moved").resolve(name);
    Command.of("cp", "-r", Distribution.BUILT.home().toString(), to.toString()).check();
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
      assertContains(servers.leader().http().get("/v1/agent/metrics").body(), collector);
    }
  }
}
