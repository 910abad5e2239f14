package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code discovery::forwarder} with unbound 1.13.1 of Debian 11; Ubuntu 22.04 has it, too. */
@Tag("extended")
class OldUnboundTest {
  private static final String FILE = "/etc/unbound/unbound.conf.d/discovery.conf";
  private static final String FACT = "discovery_resolvers";

  private final Path tree = SpecPaths.puppetTree("bullseye");

  @TempDir private Path home;

  private static Catalog catalog(Map<?, ?> fact) {
    return Puppet.any()
        .catalog("class { 'discovery::forwarder': resolver => 'unbound' }", FACT, fact);
  }

  private String libraries() {
    return SpecPaths.files(tree, "/libssl.so.1.1").getFirst().resolveSibling(".").toString();
  }

  /** Returns the fact of a machine that has the programs of the tree. */
  private Map<?, ?> fact() throws IOException {
    return Ruby.fact(PuppetVersion.PUPPET_8, home, tree, FACT, "missing")
        .with("LD_LIBRARY_PATH", libraries())
        .json();
  }

  /** Runs a command on the catalog's file, as Puppet runs a {@code validate_cmd}. */
  private Ruby.Finished run(String command, Catalog catalog) throws Exception {
    Path file = Files.writeString(home.resolve("discovery.conf"), catalog.content(FILE));
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command.replace("%", file.toString()));
    shell.environment().put("PATH", tree + "/usr/sbin:/usr/bin:/bin");
    shell.environment().put("LD_LIBRARY_PATH", libraries());
    Process process = shell.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Ruby.Finished(process.waitFor(), output);
  }

  private Ruby.Finished validate(Catalog catalog) throws Exception {
    Object command = catalog.resource("File", FILE).parameters().get("validate_cmd");
    return run(Objects.requireNonNull(command, "the file is not validated").toString(), catalog);
  }

  @Test
  void itGetsOnlyOptionsThatItKnows() throws Exception {
    Catalog catalog = catalog(fact());
    assertEquals("yes\n", run("unbound-checkconf -o infra-keep-probing %", catalog).output());
    assertContains(validate(catalog).expectSuccess().output(), "no errors");
  }

  @Test
  void itsCheckerRefusesTheFileForANewerVersion() throws Exception {
    Ruby.Finished refused = validate(catalog(Map.of("unbound", "1.16.2")));
    assertNotEquals(0, refused.status());
    assertContains(refused.output(), "infra-cache-max-rtt");
  }

  @Test
  void aVersionThatIsNotKnownYetGetsNoRecentOption() {
    assertFalse(catalog(Map.of()).content(FILE).contains("infra-"));
  }

  @ParameterizedTest
  @CsvSource({"1.9.4, 0", "1.12.0, 0", "1.13.0, 1", "1.16.1, 1", "1.16.2, 2", "1.22.0, 2"})
  void eachOptionBeginsWithItsVersion(String version, int options) {
    List<String> lines = catalog(Map.of("unbound", version)).content(FILE).lines().toList();
    assertEquals(options, lines.stream().filter(line -> line.contains("infra-")).count());
  }
}
