package io.discovery.agent;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes of the configuration of a running agent. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReloadTest {
  private static final String RELOAD = "/v1/agent/reload";
  private static final String METRICS = "/v1/agent/metrics?format=prometheus";

  @TempDir private Path directory;

  @Test
  void watchesNeedNoReloadAndAnInvalidWatchDoesNotBlockOthers() throws Exception {
    try (AgentProcess agent = new AgentProcess(directory, Map.of())) {
      agent.awaitLog("agent started");
      Path bad = directory.resolve("a.json");
      Files.writeString(bad, "{\"watches\": [{\"type\": \"nodles\", \"args\": [\"/bin/true\"]}]}");
      Files.writeString(
          directory.resolve("b.json"),
          "{\"watches\": [{\"type\": \"services\", \"args\": [\"/bin/true\"]}]}");
      agent.awaitAnswer(METRICS, "watch=\"services /v1/catalog/services\"");
      String sentence = "watches[0]: Unsupported watch type: nodles; write one of key, keyprefix";
      agent.awaitAnswer("/v1/agent/definitions", sentence);
      assertTrue(agent.put(RELOAD).contains(sentence));
      Files.writeString(bad, "{\"watches\": [{\"type\": \"nodes\", \"args\": [\"/bin/true\"]}]}");
      agent.awaitAnswer(METRICS, "watch=\"nodes /v1/catalog/nodes\"");
      agent.awaitAnswer("/v1/agent/definitions", "{\"Quarantined\":[],");
    }
  }

  @Test
  void aReloadChangesTheLogLevelAndReportsOtherChanges() throws Exception {
    Path file = directory.resolve("more.json");
    try (AgentProcess agent = new AgentProcess(directory, Map.of())) {
      agent.awaitLog("agent started");
      assertEquals("", agent.put(RELOAD));

      Files.writeString(
          file, "{\"acl\": {\"tokens\": {\"dns\": \"a\"}}, \"acl_agent_token\": \"b\"}");
      assertTrue(agent.put(RELOAD + "?restarting").contains("acl, acl_agent_token: the change"));
      assertEquals("", agent.put(RELOAD));
      Files.writeString(file, "{\"acl\": {\"tokens\": {\"dns\": \"a\", \"master\": \"c\"}}}");
      assertTrue(agent.put(RELOAD).contains("acl: the change takes effect after a restart"));
      Files.writeString(
          file,
          """
          {"log_level": "debug", "datacenter": "other", "watches": [
            {"type": "services", "args": ["/bin/true"]}]}
          """);
      assertContains(agent.put(RELOAD), "\ndatacenter: the change takes effect after a restart");
      agent.awaitLog("[DEBUG] watches: watch handled watch=services /v1/catalog/services");
      Files.writeString(file, "{\"log_level\": \"loud\"}");
      assertTrue(
          agent
              .put(RELOAD)
              .contains("keeps its current configuration: " + file + ":1:15: log_level \"loud\""));
      String refused = agent.put("/v1/agent/restart");
      assertTrue(
          refused.startsWith(
              "the agent was not restarted, because it would fail to start: "
                  + file
                  + ":1:15: log_level"));
      Files.delete(file);
      assertEquals("", agent.put(RELOAD));
    }
  }
}
