package io.discovery.agent.risks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.http.EmptyAnswers;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryTemplate;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who learns that permissions empty an answer. */
class AccessRiskTest {
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";
  private static final String UNKNOWN = "22222222-2222-4222-8222-222222222222";

  @AutoClose
  private final RunningApi api =
      new RunningApi(
          new AccessConfig(
              true,
              Set.of(),
              List.of(),
              Set.of(),
              Set.of(),
              Set.of(),
              AccessConfig.MAX_STALE,
              new AccessConfig.Acl(true, false, false, false, "", Map.of()),
              null));

  @BeforeEach
  void aService() {
    assertEquals(
        200, api.put("/v1/acl/bootstrap", "{\"BootstrapSecret\": \"" + ADMIN + "\"}").statusCode());
    put("catalog/register", "{'Node': 'n', 'Address': '10.0.0.9', 'Service': {'Service': 'db'}}");
  }

  private void put(String path, String body) {
    HttpResponse<String> answer =
        api.send("PUT", "/v1/" + path, body.replace('\'', '"'), "X-Consul-Token", ADMIN);
    assertEquals(200, answer.statusCode(), answer::body);
  }

  private void anonymousHas(String rules) {
    put("acl/policy", "{'Name': 'p', 'Rules': '" + rules.replace("'", "\\'") + "'}");
    put("acl/token/" + AclToken.ANONYMOUS_ID, "{'Policies': [{'Name': 'p'}]}");
  }

  private void lookUp() {
    api.access.recordDnsRead(
        new Topic.OfService("db"),
        Objects.requireNonNull(api.access.identities().dns()).withAcls());
  }

  private boolean isRisk() {
    return !AgentFaults.access(api.access, api.catalog.published().snapshot().queries())
        .names()
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      textBlock =
          """
          operator = 'read', true, true
          service_prefix '' { policy = 'read' }, true, true
          node_prefix '' { policy = 'read' }, true, true
          service_prefix '' { policy = 'deny' }, true, false
          node_prefix '' { policy = 'read' } service 'web' { policy = 'read' }, true, false
          node_prefix '' { policy = 'read' } service_prefix 'd' { policy = 'read' }, false, false
          """)
  void theClientLearnsOnlyItsPermissions_andOnlyAnOmissionIsARisk(
      String rules, boolean hidden, boolean risk) {
    anonymousHas(rules);
    for (String name : List.of("db", "db", "does-not-exist")) {
      HttpResponse<String> answer = api.get("/v1/health/service/" + name);
      assertEquals(200, answer.statusCode());
      assertEquals(hidden, answer.headers().firstValue(EmptyAnswers.HEADER).isPresent());
    }
    assertFalse(isRisk(), "DNS is not in use");
    lookUp();
    assertEquals(risk, isRisk());
  }

  @Test
  void anUnknownDnsTokenIsARiskUntilItIsReplaced() throws IOException {
    api.access.tokens().set(AgentTokens.Kind.DNS, UNKNOWN);
    lookUp();
    assertTrue(isRisk());
    api.access.tokens().set(AgentTokens.Kind.DNS, ADMIN);
    assertFalse(isRisk());
  }

  @Test
  void theUnknownTokenOfAQueryIsARisk() {
    PreparedQuery query =
        new PreparedQuery(
            "id",
            "q",
            "",
            "",
            new QueryTemplate(false, "", false),
            QuerySelection.ofHealth("db", false, List.of()),
            "",
            0,
            "");
    var _ =
        CommandFailure.await(
            api.catalog.submit(
                new QueryCommands.Create(query.withTokenHash(AclToken.hash(UNKNOWN)))));
    assertTrue(isRisk());
    put("acl/token", "{'SecretID': '" + UNKNOWN + "'}");
    assertFalse(isRisk());
  }
}
