package io.discovery.agent.routes;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.LoginLimit;
import io.discovery.api.RunningApi;
import io.discovery.api.http.Route;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.document.Problems;
import io.discovery.localstate.policy.RuleReader;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What a token may not read is absent from every answer, cached or not. Every hidden name contains
 * "hidden".
 */
class FilteringTest {
  private static final String TOKEN = "X-Consul-Token";
  private static final String FILTERED = "X-Consul-Results-Filtered-By-ACLs";
  private static final String POLICY = UUID.randomUUID().toString();
  private static final String ACCESSOR = UUID.randomUUID().toString();
  private static final String RULES =
      """
      node_prefix "" { policy = "read" }
      node "hidden-node" { policy = "deny" }
      service "web" { policy = "write" }
      key_prefix "web" { policy = "write" }
      key_prefix "web/hidden" { policy = "deny" }
      session "web" { policy = "write" }
      """;

  @AutoClose private final RunningApi api = WholeApi.start(RunningApi.DENYING);

  @BeforeEach
  void fill() {
    var _ = api.catalog.submit(Command.initialManagement(UUID.randomUUID().toString(), "root", 0));
    var _ =
        api.catalog.submit(
            new Command.PolicySet(
                new AclPolicy(
                    POLICY,
                    "web",
                    "",
                    RULES,
                    RuleReader.read(RULES, new Problems("rules")),
                    List.of(),
                    CertificateSelector.NONE,
                    ""),
                true));
    var _ =
        api.catalog.submit(
            new Command.TokenCreate(
                new AclToken(
                    ACCESSOR,
                    AclToken.hash("web"),
                    "",
                    AclGrants.ofPolicies(POLICY),
                    false,
                    0,
                    0)));
    for (String node : List.of("web", "hidden-node")) {
      for (String service : List.of("web", "hidden-service")) {
        asRoot(
            "/v1/catalog/register",
            "{'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': '%s'}, 'Check': {'Name': '%2$s', 'ServiceID': '%2$s'}}"
                .formatted(node, service));
        asRoot(
            "/v1/agent/service/register",
            "{'Name': '%s', 'Check': {'TTL': '1h'}}".formatted(service));
      }
      asRoot("/v1/session/create", "{'Node': '%s', 'NodeChecks': []}".formatted(node));
    }
    asRoot("/v1/agent/service/maintenance/hidden-service?enable=true", "");
    asRoot("/v1/kv/web/shown", "1");
    asRoot("/v1/kv/web/hidden", "hidden");
  }

  private HttpResponse<String> send(String token, String method, String target, String body) {
    return api.send(method, target, body.replace('\'', '"'), TOKEN, token);
  }

  private HttpResponse<String> get(String token, String target) {
    return send(token, "GET", target, "");
  }

  private void asRoot(String target, String body) {
    assertStatus(200, send("root", "PUT", target, body));
  }

  @Test
  void noRouteShowsAHiddenEntry() {
    Set<String> filtered = new TreeSet<>();
    for (Route row : api.rows()) {
      if (!row.method().equals("GET") || row.pattern().endsWith("/monitor")) {
        continue;
      }
      for (String tail :
          row.isPrefix()
              ? List.of(
                  "web",
                  "any",
                  "web?recurse",
                  "?keys",
                  "hidden-node",
                  "hidden-service",
                  "web/hidden?raw")
              : List.of("", "?filter=Node!=x")) {
        String target = row.pattern() + tail;
        // Twice, so that each client finds the other's answer in the cache.
        for (int round = 0; round < 2; round++) {
          HttpResponse<String> whole = get("root", target);
          HttpResponse<String> shown = get("web", target);
          assertEquals(Optional.empty(), whole.headers().firstValue(FILTERED), target);
          if (shown.statusCode() == 200 && whole.body().contains("hidden")) {
            assertFalse(shown.body().contains("hidden"), target + ": " + shown.body());
            assertEquals(Optional.of("true"), shown.headers().firstValue(FILTERED), target);
            filtered.add(row.pattern());
          }
        }
      }
    }
    assertTrue(filtered.size() >= 15, filtered::toString);
    assertTrue(get("web", "/v1/health/service/web").body().contains("\"Node\":\"web\""));
    assertEquals("[\"web/shown\"]", get("web", "/v1/kv/?keys").body());
    assertStatus(403, get("web", "/v1/snapshot"));
  }

  @Test
  void anInterventionOnAnotherNodeNeedsThePermissionForItsObject() {
    List<String> relayed = new CopyOnWriteArrayList<>();
    api.remoteAgents =
        request -> {
          relayed.add(request.about() + " " + request.method() + " " + request.target());
          return CompletableFuture.completedFuture(
              new ForwardedResponse(200, List.of(), ResponsePart.END, request.about()));
        };
    asRoot(
        "/v1/catalog/register",
        "{'Node': 'web', 'Address': '192.0.2.1', 'Check': {'Name': 'serfHealth'}}");
    for (String denied :
        List.of(
            "maintenance/web?",
            "maintenance/web?service=hidden-service",
            "weight/web?service=none")) {
      assertEquals(
          403,
          send("web", "PUT", "/v1/operator/" + denied + "&enable=true", "").statusCode(),
          denied);
    }
    String drain =
        "/v1/operator/weight/web?service=web&enable=true&weight=0&reason=a%26b&token=web";
    assertStatus(200, send("web", "PUT", drain, ""));
    assertEquals(
        List.of(
            "web PUT /v1/agent/service/weight/web?enable=true&reason=a%26b&author=&for=&weight=0&"),
        relayed);
    assertStatus(404, send("root", "PUT", "/v1/operator/maintenance/none", ""));
    assertStatus(400, send("root", "PUT", "/v1/operator/maintenance/hidden-node", ""));
  }

  @Test
  void aClientLearnsWhatItMayWrite() {
    assertTrue(
        get("web", "/v1/agent/caller?key=web/a&service=web")
            .body()
            .contains("{\"Key\":true,\"Node\":false,\"Service\":true,\"Operator\":false}"));
    assertTrue(
        get("web", "/v1/agent/caller?key=other&service=other")
            .body()
            .contains("{\"Key\":false,\"Node\":false,\"Service\":false"));
    assertStatus(403, get("web", "/v1/audit/key/web/hidden"));
  }

  @Test
  void aTransactionIsFilteredAndRefusedAsAWhole() {
    HttpResponse<String> tree =
        send("web", "PUT", "/v1/txn", "[{'KV': {'Verb': 'get-tree', 'Key': 'web'}}]");
    assertTrue(tree.body().contains("web/shown") && !tree.body().contains("hidden"), tree::body);
    assertTrue(tree.headers().firstValue(FILTERED).isPresent());
    HttpResponse<String> denied =
        send(
            "web",
            "PUT",
            "/v1/txn",
            "[{'KV': {'Verb': 'delete', 'Key': 'web/shown'}}, {'KV': {'Verb': 'get', 'Key':"
                + " 'web/hidden'}}]");
    assertStatus(409, denied, "\"OpIndex\":1,\"What\":\"Permission denied");
    assertStatus(200, get("web", "/v1/kv/web/shown"));
  }

  @Test
  void aWriteCannotReplaceWhatTheTokenMayNotWrite() {
    assertStatus(403, send("web", "DELETE", "/v1/kv/web?recurse", ""));
    String register = "/v1/agent/service/register";
    assertStatus(200, send("web", "PUT", register, "{'Name': 'web', 'ID': 'web2'}"));
    assertStatus(403, send("web", "PUT", register, "{'Name': 'web', 'ID': 'hidden-service'}"));
    assertStatus(
        403,
        send(
            "web",
            "PUT",
            register,
            "{'Name': 'web', 'Check': {'CheckID': 'service:hidden-service', 'TTL': '1h'}}"));
    assertStatus(403, send("web", "PUT", "/v1/agent/check/pass/service:hidden-service", ""));
    assertStatus(
        403, send("web", "PUT", "/v1/agent/check/register", "{'Name': 'of-node', 'TTL': '1h'}"));
    assertStatus(
        403,
        send(
            "web",
            "PUT",
            "/v1/catalog/register",
            "{'Node': 'web', 'Address': '192.0.2.1', 'Service': {'Service': 'web', 'ID':"
                + " 'hidden-service'}}"));
  }

  @Test
  void aBlockingQueryIsAnsweredWithThePermissionsAtItsEnd() throws InterruptedException {
    String index =
        get("web", "/v1/kv/web/shown").headers().firstValue("X-Consul-Index").orElseThrow();
    CompletableFuture<HttpResponse<String>> waiting =
        api.sendAsync("GET", "/v1/kv/web/shown?token=web&index=" + index, "");
    api.catalog.watched.acquire();
    var _ = api.catalog.submit(new Command.TokenDelete(ACCESSOR));
    asRoot("/v1/kv/web/shown", "2");
    assertEquals("ACL not found", waiting.join().body());
  }

  @Test
  void theIndexOfAHiddenNameDoesNotTellWhetherItExists() {
    for (String route : List.of("health/service", "catalog/service", "catalog/node")) {
      for (String name : List.of("hidden-service", "hidden-node", "absent")) {
        HttpResponse<String> answer = api.get("/v1/" + route + "/" + name);
        assertEquals(Optional.of("1"), answer.headers().firstValue("X-Consul-Index"), route + name);
      }
    }
  }

  @Test
  void aChangeOfAHiddenServiceEndsABlockingQueryOnlyOnceItMayBeRead() throws InterruptedException {
    String register = "{'Node': '%s', 'Address': '192.0.2.2', 'Service': {'Service': 'later'}}";
    CompletableFuture<HttpResponse<String>> waiting =
        api.sendAsync("GET", "/v1/health/service/later?token=web&index=1", "");
    api.catalog.watched.acquire();
    asRoot("/v1/catalog/register", register.formatted("first"));
    api.catalog.watched.acquire();
    assertFalse(waiting.isDone());

    asRoot("/v1/acl/token/" + ACCESSOR, "{'Policies': [{'Name': 'global-management'}]}");
    asRoot("/v1/catalog/register", register.formatted("second"));
    assertTrue(waiting.join().body().contains("second"));
  }

  @Test
  void withoutALeaderTokensHoldForTheStatedTime() {
    String target = "/v1/kv/web/shown?stale";
    api.catalog.lastContactMillis = AccessConfig.MAX_STALE.toMillis();
    assertStatus(200, api.send("GET", target, "", "Authorization", "Bearer web"));
    api.catalog.lastContactMillis = AccessConfig.MAX_STALE.toMillis() + 1;
    assertTrue(get("web", target).body().contains("access.max_stale"));
    assertStatus(200, get(AclToken.LOCAL_SECRET, target));
  }

  @Test
  void guessingTokensIsLimited() {
    for (int i = 0; i < LoginLimit.MAX_FAILURES; i++) {
      assertStatus(403, get("guess" + i, "/v1/catalog/nodes"));
    }
    assertStatus(429, get("web", "/v1/catalog/nodes"));
    assertStatus(200, get("root", "/v1/catalog/nodes"));
  }
}
