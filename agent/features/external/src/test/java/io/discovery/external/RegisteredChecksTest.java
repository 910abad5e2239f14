package io.discovery.external;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.api.RunningApi;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Which checks for consul-esm the servers take over, by docs/integrate/external.md. Nothing is run.
 */
@Timeout(120)
class RegisteredChecksTest {
  @AutoClose private final RunningApi api = new RunningApi();
  private final RegisteredChecks checks =
      new RegisteredChecks(new AllowedTargets(List.of("192.0.2.0/24", "*.dmz.example.lan")));

  private void register(String node, String id, String definition) {
    String body =
        "{'Node': '%s', 'Address': '192.0.2.1', 'Check': {'Name': '%s', 'Definition': {%s}}}"
            .formatted(node, id, definition);
    assertStatus(200, api.put("/v1/catalog/register", body.replace('\'', '"')));
  }

  private List<CheckDefinition> found() {
    return checks.in(api.catalog.published().snapshot().registry()).stream()
        .flatMap(each -> each.checks().stream())
        .toList();
  }

  private List<String> refused() {
    return checks.refused().stream().map(RegisteredChecks.Refused::id).toList();
  }

  @Test
  void eachKindOfNetworkCheckIsRunOnlyTowardsAListedTarget() {
    Map<String, String> targets =
        Map.of(
            "HTTP", "http://%s/", "TCP", "%s:1", "UDP", "%s:1", "GRPC", "%s:1", "H2PING", "%s:1");
    targets.forEach((kind, target) -> {
      register("a", kind, "'%s': '%s'".formatted(kind, target.formatted("db.dmz.example.lan")));
      register("b", kind, "'%s': '%s'".formatted(kind, target.formatted("db.example.lan")));
    });
    assertEquals(
        targets.keySet(), found().stream().map(CheckDefinition::id).collect(Collectors.toSet()));
    assertEquals(5, found().size());
    assertEquals(
        List.of("b", "b", "b", "b", "b"),
        checks.refused().stream().map(RegisteredChecks.Refused::node).toList());
  }

  @Test
  void onlyTheHostOfAUrlCounts_andOnlyOneTargetMayBeNamed() {
    register("a", "path", "'HTTP': 'http://db.example.lan/a.dmz.example.lan'");
    register("a", "two", "'HTTP': 'http://db.example.lan/', 'TCP': '192.0.2.1:1'");
    register("a", "user", "'HTTP': 'http://192.0.2.1@db.example.lan/'");
    assertEquals(List.of(), found());
    assertEquals(List.of("path", "two", "user"), refused());
  }

  @Test
  void aCheckFollowsNoRedirectAndDeregistersNothing() {
    register("a", "c", "'HTTP': 'http://192.0.2.1/', 'DeregisterCriticalServiceAfter': '1m'");
    CheckDefinition check = found().getFirst();
    assertFalse(assertInstanceOf(CheckKind.Http.class, check.kind()).followRedirects());
    assertEquals(Duration.ZERO, check.handling().deregisterAfter());
  }

  @Test
  void aProgramIsRefused_butACheckThatWaitsForReportsIsNoProblem() {
    register("a", "program", "'ScriptArgs': ['true'], 'Interval': '1s'");
    register("a", "ttl", "'TTL': '30s'");
    assertEquals(List.of(), found());
    assertEquals(List.of("program"), refused());
  }

  @Test
  void theChecksOfANodeWithAnAgentAreItsOwn() {
    register(RunningApi.NODE, "c", "'TCP': '192.0.2.1:1'");
    assertEquals(List.of(), found());
    assertEquals(List.of(), refused());
  }

  @Test
  void aChangedDefinitionIsDecidedAgain() {
    register("a", "c", "'TCP': '192.0.2.1:1', 'Interval': '7s'");
    assertEquals(Duration.ofSeconds(7), found().getFirst().interval());
    register("a", "c", "'TCP': '198.51.100.1:1', 'Interval': '7s'");
    assertEquals(List.of(), found());
    assertEquals(List.of("c"), refused());
    register("a", "c", "'TCP': '192.0.2.2:1'");
    assertEquals(1, found().size());
    assertEquals(List.of(), refused());
  }
}
