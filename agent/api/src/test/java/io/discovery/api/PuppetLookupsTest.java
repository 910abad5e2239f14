package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The parameters and headers that the Puppet modules use for their lookups. */
class PuppetLookupsTest {
  private static final String TOKEN = "X-Consul-Token";

  @AutoClose private final RunningApi api = AclApi.start();

  private void put(String path, String body) {
    assertStatus(200, api.send("PUT", "/v1/" + path, body.replace('\'', '"'), TOKEN, AclApi.ADMIN));
  }

  private HttpResponse<String> get(String token, String path) {
    return api.send("GET", "/v1/" + path, "", TOKEN, token);
  }

  private HttpResponse<String> get(String path) {
    return get(AclApi.ADMIN, path);
  }

  private void register(String service, String status) {
    put(
        "catalog/register",
        """
        {'Node': 'a', 'Address': '192.0.2.1', 'Service': {'Service': '%1$s', 'Port': 80, 'Tags': ['v1']},
         'Check': {'Name': '%1$s', 'ServiceID': '%1$s', 'Status': '%2$s', 'Output': 'a long page'}}
        """
            .formatted(service, status));
  }

  @Test
  void aBriefAnswerHasOnlyTheEndpoints_andInDnsKeepsAWarning() {
    register("web", "warning");
    assertEquals(
        "[{'Node':{'Node':'a','Address':'192.0.2.1','Datacenter':'home'},"
            + "'Service':{'ID':'web','Tags':['v1'],'Address':'','Port':80}}]",
        assertStatus(200, get("health/service/web?passing&in-dns&brief"))
            .strip()
            .replace('"', '\''));
    for (String strict : List.of("passing", "in-dns&dns-only-passing=true")) {
      assertEquals("[]", assertStatus(200, get("health/service/web?brief&" + strict)).strip());
    }
    assertStatus(400, get("health/service/web?in-dns&include-absent"), "omit ?in-dns");
  }

  @Test
  void anUnknownServiceHasTheNearestNamesThatItsClientMayRead() {
    register("shop", "critical");
    assertStatus(404, get("health/service/shob?brief"), "did you mean shop?");
    assertStatus(404, get("health/service/shop.service.consul?brief"), "did you mean shop?");
    assertStatus(200, get("health/service/SHOP?in-dns&brief"), "[]");
    assertStatus(200, get("health/service/shob"), "[]");

    String secret = UUID.randomUUID().toString();
    String rules = "node_prefix '' { policy = 'read' } service 'shob' { policy = 'read' }";
    put("acl/policy", "{'Name': 'one', 'Rules': '%s'}".formatted(rules.replace("'", "\\'")));
    put("acl/token", "{'SecretID': '%s', 'Policies': [{'Name': 'one'}]}".formatted(secret));
    assertEquals(
        "No service \"shob\" is registered now.",
        assertStatus(404, get(secret, "health/service/shob?brief")));
  }

  @Test
  void anIncompleteCatalogGivesNoBriefAnswer() {
    register("web", "passing");
    api.rebuilt.set(true);
    for (String service : List.of("web", "db")) {
      assertStatus(503, get("health/service/" + service + "?brief"), "still registering");
      assertStatus(200, get("health/service/" + service));
    }
    api.rebuilt.set(false);
    assertStatus(200, get("health/service/web?brief"), "192.0.2.1");
  }

  @Test
  void answersAboutKeysNameTheirCluster_alsoIfTheyAreMissingOrRepeated() {
    put("kv/a/b", "x");
    for (String path : List.of("a/b?raw", "a/?recurse", "c?raw", "c?raw", "c?raw", "c?raw")) {
      assertEquals(
          List.of(ThreeServers.CLUSTER),
          get("kv/" + path).headers().allValues("X-Discovery-Cluster"));
    }
  }
}
