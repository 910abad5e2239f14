package io.discovery.server;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.backend.CommandFailure;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OldAgentsTest {
  private final OldAgents agents = new OldAgents();

  @Test
  void anOldAgentIsToldTheRemedyUntilItIsUpgraded() {
    agents.found(Map.of("Web", "0.5.0"));
    String why = assertThrows(CommandFailure.class, () -> agents.check("web")).toString();
    assertContains(why, "web is too old", "runs 0.5.0", "upgrade it to 0.6.0");
    agents.check("db");
    agents.found(Map.of("Web", "0.6.0"));
    agents.check("web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.6.0", "0.7.0", "0.10.0", "1.2.0", "10.5.0", ""})
  void laterAndUnknownVersionsMayWrite(String version) {
    agents.found(Map.of("web", version));
    agents.check("web");
  }
}
