package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code puppet node clean} on a Puppet server, and the requests that the agent receives. */
@Tag("slow")
class CleanTest {
  private static final String NODE = "web1.example.lan";
  private static final String CALL = "/v1/agent/force-leave/" + NODE + "?prune=1";

  @TempDir private Path home;
  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private String clean(PuppetVersion version, int port) throws IOException {
    return clean(version, "127.0.0.1:" + port);
  }

  private String clean(PuppetVersion version, String address) throws IOException {
    Path configuration = Files.createDirectories(home.resolve("conf"));
    Files.writeString(
        configuration.resolve("puppet.conf"), "[server]\nreports = store,discovery\n");
    return Ruby.puppet(
            version, home, "node", "clean", NODE, "--modulepath=" + SpecPaths.modulePath())
        .with("DISCOVERY_HTTP_ADDR", address)
        .run()
        .expectSuccess()
        .output();
  }

  @OnEachPuppet
  void aCleanedNodeIsRemovedFromServiceDiscovery(PuppetVersion version) throws IOException {
    agent.with(CALL, "");
    String output = clean(version, agent.port());
    assertEquals(List.of(CALL), agent.requests(), output);
    assertLacks(output, "Warning");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:%d/", "HTTP://u:p@127.0.0.1:%d?x#y", " 127.1:%d "})
  void theAddressOfTheAgentMayBeAnyUrlThatCurlAccepts(String address) throws IOException {
    agent.with(CALL, "");
    String output = clean(PuppetVersion.oldest(), address.formatted(agent.port()));
    assertEquals(List.of(CALL), agent.requests(), output);
  }

  @Test
  void deniedAccessCausesAWarningWithThePolicyThatIsNeeded() throws IOException {
    agent.with(CALL, 403, "Permission denied");
    String output = clean(PuppetVersion.oldest(), agent.port());
    assertContains(output, "discovery::policy with operator => 'write'");
    assertEquals(List.of("local"), agent.tokens());
  }

  @Test
  void anHttpsAddressCausesAWarning() throws IOException {
    String output = clean(PuppetVersion.oldest(), "https://127.0.0.1:8501");
    assertContains(output, "HTTPS is not supported here: set DISCOVERY_HTTP_ADDR");
  }

  private String cleanUnknown(String... members) throws IOException {
    String unknown = "agent: No node found with name '" + NODE + "'";
    String names = String.join("\"}, {\"Name\": \"", members);
    agent.with(CALL, 500, unknown).with("/v1/agent/members", "[{\"Name\": \"" + names + "\"}]");
    String output = clean(PuppetVersion.oldest(), agent.port());
    assertEquals(List.of(CALL, "/v1/agent/members"), agent.requests(), output);
    return output;
  }

  @Test
  void anUnknownNodeCausesNoWarning() throws IOException {
    assertLacks(cleanUnknown("web10", "web1.example.test"), "Warning");
  }

  @Test
  void aNodeThatIsRegisteredWithoutItsDomainCausesAWarning() throws IOException {
    String output = cleanUnknown("db1", "web1");
    assertContains(output, "discovery force-leave -prune web1");
    assertLacks(output, "db1");
  }

  @Test
  void theCommandInAWarningIsQuotedForTheShell() throws IOException {
    assertContains(cleanUnknown(NODE + ".a;echo hi"), "-prune " + NODE + ".a\\;echo\\ hi");
  }

  @Test
  @Tag(OnEachPuppet.TAG)
  void anUnreachableAgentCausesAWarningAndTheNodeIsCleaned() throws IOException {
    String output = clean(PuppetVersion.oldest(), FakeAgent.closedPort());
    assertContains(output, "discovery force-leave -prune " + NODE, "did not answer");
  }
}
