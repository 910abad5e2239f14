package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertEndsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.http.PercentEncoding;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Filters have Consul's selectors on every route, and see only what the client may read. */
class FilteredReadsTest {
  private static final String TOKEN = "X-Consul-Token";
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";

  @AutoClose private final RunningApi api = new RunningApi(RunningApi.DENYING);

  @BeforeEach
  void fill() {
    api.put("/v1/acl/bootstrap", "{\"BootstrapSecret\": \"" + ADMIN + "\"}");
    register("a", "prod", "{'Service': 'web', 'Tags': ['metrics', 'v1']}");
    register("b", "test", "{'Service': 'web', 'Tags': ['v2']}");
    register("b", "test", "{'Service': 'db', 'Tags': ['metrics'], 'Meta': {'role': 'primary'}}");
    put(
        "catalog/register",
        """
        {'Node': 'a', 'Address': '192.0.2.1', 'SkipNodeUpdate': true,
         'Check': {'CheckID': 'c', 'ServiceID': 'web', 'Definition':
           {'HTTP': 'http://a/', 'Interval': '10s', 'Header': {'Authorization': ['s3cr3t']}}}}
        """);
    put("agent/service/register", "{'Name': 'local', 'Check': {'TTL': '1h'}}");
  }

  private void register(String node, String stage, String service) {
    put(
        "catalog/register",
        "{'Node': '%s', 'Address': '192.0.2.1', 'NodeMeta': {'stage': '%s'}, 'Service': %s}"
            .formatted(node, stage, service));
  }

  private void put(String path, String body) {
    HttpResponse<String> answer =
        api.send("PUT", "/v1/" + path, body.replace('\'', '"'), TOKEN, ADMIN);
    assertStatus(200, answer);
  }

  private String tokenWith(String rules) {
    String secret = UUID.randomUUID().toString();
    put("acl/policy", "{'Name': '%s', 'Rules': '%s'}".formatted(secret, rules.replace("'", "\\'")));
    put("acl/token", "{'SecretID': '%1$s', 'Policies': [{'Name': '%1$s'}]}".formatted(secret));
    return secret;
  }

  private HttpResponse<String> get(String token, String path, String filter) {
    HttpResponse<String> answer = api.send("GET", target(path, filter), "", TOKEN, token);
    assertStatus(200, answer);
    return answer;
  }

  private static String target(String path, String filter) {
    return "/v1/" + path + "?stale&filter=" + PercentEncoding.encode(filter);
  }

  private String services(String token, String filter) {
    return get(token, "catalog/services", filter).body().replace('"', '\'');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          health/service/web      | Service.Kind != "connect-proxy"
          health/service/web      | Service.Kind == "" and Service.Connect.Native == false
          health/service/web      | Service.Proxy.Upstreams is empty and Service.Proxy.LocalServicePort == 0
          health/service/web      | not Service.Proxy.Upstreams.DestinationPeer != paris
          health/service/web      | Service.Proxy.MeshGateway.Mode == "" and Service.Proxy.Expose.Checks == false
          health/service/web      | Service.PeerName == "" and Node.PeerName == "" and Node.Partition == ""
          catalog/nodes           | PeerName == "" and Partition matches `^$`
          catalog/services        | ServiceKind == "" and ServiceConnect.Native != true
          catalog/service/web     | ServiceProxy.TransparentProxy.DialedDirectly == false and ServiceSocketPath == ""
          catalog/node/b          | Kind == "" and Proxy.DestinationServiceName == "" and Namespace == ""
          catalog/node-services/b | Proxy.EnvoyExtensions is empty and Proxy.AccessLogs.Enabled == false
          health/checks/web       | Definition.HTTP == "http://a/" and Definition.Interval == "10s"
          health/node/a           | Definition.TCP == "" and s3cr3t in Definition.Header.Authorization
          health/state/any        | ExposedPort == 0 and Interval == "" and Definition.TLSSkipVerify == false
          agent/services          | Kind == "" and Proxy.Mode == "" and Connect.Native == false
          agent/members           | Status == 1 and Name != x
          agent/checks            | PeerName == "" and Definition.ScriptArgs is empty
          """)
  void selectorsThatAnswersOmitHaveTheirZeroValue(String path, String filter) {
    String all = get(ADMIN, path, "").body();
    assertEquals(all, get(ADMIN, path, filter).body());
    assertTrue(get(ADMIN, path, "not (" + filter + ")").body().length() < all.length());
  }

  @Test
  void theSelectorOfAnotherRouteIsRefusedWithItsSpelling() {
    HttpResponse<String> refused =
        api.send("GET", target("health/service/web", "metrics in ServiceTags"), "", TOKEN, ADMIN);
    assertStatus(400, refused);
    assertEndsWith(refused.body(), "on this endpoint it is spelled Service.Tags");
  }

  @Test
  void servicesHaveTheTagsOfTheirMatchingInstances() {
    assertEquals(
        "{'db':['metrics'],'web':['metrics','v1']}", services(ADMIN, "\"metrics\" in ServiceTags"));
    assertEquals("{'db':['metrics'],'web':['v2']}", services(ADMIN, "NodeMeta.stage == test"));
    assertEquals("{'db':['metrics']}", services(ADMIN, "ServiceMeta.role == primary"));
    assertEquals("{}", services(ADMIN, "ServicePort == 1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ServiceMeta.role == replica | 1 | test | replica
          NodeMeta.stage == retired   | 2 | retired | primary
          """)
  void aBlockingQueryForServicesWakesWhenTheSelectedFieldChanges(
      String filter, int watches, String stage, String role) throws Exception {
    String index =
        get(ADMIN, "catalog/services", filter).headers().firstValue("X-Consul-Index").orElseThrow();
    CompletableFuture<HttpResponse<String>> blocked =
        api.sendAsync(
            "GET", target("catalog/services", filter) + "&index=" + index, "", TOKEN, ADMIN);
    assertTrue(api.catalog.watched.tryAcquire(watches, 50, TimeUnit.SECONDS));
    register(
        "b", stage, "{'Service': 'db', 'Tags': ['metrics'], 'Meta': {'role': '" + role + "'}}");
    assertTrue(blocked.get(50, TimeUnit.SECONDS).body().contains("\"db\":[\"metrics\"]"));
  }

  @Test
  void aFilterOfServicesRevealsNothingOfHiddenNodesAndServices() {
    String token = tokenWith("service 'web' { policy = 'read' } node 'a' { policy = 'read' }");
    assertEquals("{'web':['v2']}", services(token, "v2 in ServiceTags"));
    assertEquals("{}", services(token, "ServiceMeta.role == primary"));
    assertEquals("{'web':['metrics','v1']}", services(token, "NodeMeta.stage == prod"));
    for (String probe :
        List.of("NodeMeta.stage == test", "Node == b", "v2 in ServiceTags and Address != x")) {
      assertEquals("{}", services(token, probe), probe);
    }
  }

  @Test
  void onlyAWriterOfTheNodeReadsAndSelectsTheSecretsOfADefinition() {
    String reader = tokenWith("service 'web' { policy = 'read' } node 'a' { policy = 'read' }");
    String probe = "s3cr3t in Definition.Header.Authorization";
    for (String path : List.of("health/checks/web", "health/node/a", "health/state/any")) {
      assertTrue(get(ADMIN, path, "").body().contains("s3cr3t"), path);
      assertFalse(get(reader, path, "").body().contains("s3cr3t"), path);
      assertTrue(get(ADMIN, path, probe).body().contains("s3cr3t"), path);
      assertEquals("[]", get(reader, path, probe).body(), path);
    }
  }
}
