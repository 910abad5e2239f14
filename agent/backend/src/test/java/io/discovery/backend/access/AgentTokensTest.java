package io.discovery.backend.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of the configured token and the one set over HTTP an agent uses. */
class AgentTokensTest {
  @TempDir private Path data;

  private AgentTokens start(String configured) throws IOException {
    return new AgentTokens(
        new AccessConfig.Acl(
            true, false, false, true, "", Map.of(AgentTokens.Kind.AGENT, configured), false),
        data);
  }

  private void assertStoredTokenReplacesOnlyTheFirst() throws IOException {
    assertEquals("set", start("first").get(AgentTokens.Kind.AGENT));
    assertEquals("second", start("second").get(AgentTokens.Kind.AGENT));
    assertEquals("set", start("first").get(AgentTokens.Kind.AGENT));
  }

  @Test
  void aChangedTokenOverridesAStoredOneUntilItsRevert() throws IOException {
    start("first").set(AgentTokens.Kind.AGENT, "set");
    assertStoredTokenReplacesOnlyTheFirst();
  }

  @Test
  void theTokenOfAnOlderVersionStaysUntilTheConfigurationChanges() throws IOException {
    Files.writeString(data.resolve("acl-tokens"), "AGENT set\n");
    assertStoredTokenReplacesOnlyTheFirst();
  }

  @Test
  void aReloadAppliesOnlyTheChangedTokens() throws IOException {
    AgentTokens tokens = start("first");
    tokens.set(AgentTokens.Kind.AGENT, "set");
    List<String> used = new ArrayList<>();
    tokens.onChange(() -> used.add(tokens.forCalls()));
    tokens.configure(Map.of(AgentTokens.Kind.AGENT, "first"));
    tokens.configure(Map.of(AgentTokens.Kind.AGENT, "first", AgentTokens.Kind.DNS, "dns"));
    tokens.configure(Map.of(AgentTokens.Kind.AGENT, "second"));
    assertEquals(List.of("set\ndns\n", "second\n\n"), used);
  }
}
