package io.discovery.reservations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Caller;
import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.command.VerbRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two machines with an instance of {@code web}: one of the role web, one of the role lab. */
@Timeout(120)
class ReservationsFeatureTest {
  private static final long DELAY = Removals.DELAY.toNanos();

  @AutoClose private final FeatureAgent agent;
  private final Removals removals = new Removals();

  ReservationsFeatureTest(@TempDir Path data) {
    agent = new FeatureAgent(new ReservationsFeature(), data);
    Stream.of("web", "lab", "silent").forEach(node -> register(node, "passing"));
  }

  private void register(String node, String status) {
    agent.put(
        "/v1/catalog/register",
        "{'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': 'web'}, 'Check': {'Name': 'c', 'Status': '%s'}}"
            .formatted(node, status));
  }

  private List<Survey.Finding> findings(String role) {
    Stream.of("web", "lab")
        .map(name -> new Caller.Certificate(name, name, "", "192.0.2.1"))
        .forEach(agent.parts().backend().access().reservations()::called);
    String answer = agent.get(Survey.PATH + "?service=web&pp-role=" + role);
    return Json.read(answer.getBytes(StandardCharsets.UTF_8), Survey.Result.class).instances();
  }

  private List<String> removed(String role, long now) {
    return removals.due(findings(role), agent.parts().state().registry(), now).stream()
        .map(Survey.Finding::node)
        .toList();
  }

  @Test
  void aNodeWithoutAConnectedAgentIsNotJudged() {
    assertEquals(
        List.of("lab REFUSED", "silent UNKNOWN", "web ALLOWED"),
        findings("web").stream().map(each -> each.node() + " " + each.verdict()).toList());
  }

  @Test
  void anInstanceIsRemovedOnceItHasBeenRefusedWithoutInterruption() {
    assertEquals(List.of(), removed("web", 0));
    assertEquals(List.of(), removed("lab", 1));
    assertEquals(List.of(), removed("web", DELAY));
    assertEquals(List.of("lab"), removed("web", 2 * DELAY));
  }

  @Test
  void aServiceWithoutAHealthyAllowedInstanceLosesNone() {
    assertEquals(List.of(), removed("wbe", 0));
    assertEquals(List.of(), removed("wbe", DELAY));
    register("web", "critical");
    assertEquals(List.of(), removed("web", 2 * DELAY));
  }

  @Test
  void aMisspelledRoleRemovesNothingAlthoughAServerHasAnInstance() {
    register(agent.parts().node(), "passing");
    assertEquals(List.of(), removed("wbe", 0));
    assertEquals(List.of(), removed("wbe", DELAY));
    assertEquals(List.of("lab"), removed("web", 2 * DELAY));
  }

  @Test
  void theCommandListsTheInstancesOfAPlannedReservation() {
    String table =
        VerbRun.of(
                new ReservationsFeature(), "reservations " + agent.addressOption(), "-service=w*")
            .succeeds();
    assertTrue(table.matches("(?s).*web +silent +web +unknown +[^\\n]*because no agent.*"), table);
  }
}
