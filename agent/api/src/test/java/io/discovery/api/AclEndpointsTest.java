package io.discovery.api;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.CertificateSelector;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AclEndpointsTest {
  private static final String ADMIN = AclApi.ADMIN;
  private static final String ACCESSOR = "22222222-2222-4222-8222-222222222222";
  private static final String SECRET = "33333333-3333-4333-8333-333333333333";
  private static final String TOKEN = "token/" + ACCESSOR;

  @AutoClose private final RunningApi api = AclApi.start();

  @BeforeEach
  void aTokenMayReadAcls() {
    expect(200, "reader", put("policy", "{'Name': 'reader', 'Rules': 'acl = \\'read\\''}"));
    expect(
        200,
        SECRET,
        put(
            "token",
            "{'AccessorID': '%s', 'SecretID': '%s', 'Policies': [{'Name': 'reader'}]}"
                .formatted(ACCESSOR, SECRET)));
  }

  private HttpResponse<String> send(String token, String method, String path, String body) {
    return api.send(method, "/v1/acl/" + path, body.replace('\'', '"'), "X-Consul-Token", token);
  }

  private HttpResponse<String> put(String path, String body) {
    return send(ADMIN, "PUT", path, body);
  }

  private HttpResponse<String> get(String token, String path) {
    return send(token, "GET", path, "");
  }

  /** Also checks that the response has no secret other than the expected text. */
  private static void expect(int status, String text, HttpResponse<String> response) {
    String body = response.body();
    assertEquals(status, response.statusCode(), body);
    assertContains(body, text);
    for (String secret : List.of(ADMIN, SECRET)) {
      assertEquals(secret.equals(text), body.contains(secret), body);
    }
  }

  @Test
  void onlyItsHolderSeesASecretAgain() {
    expect(200, ADMIN, get(ADMIN, "token/self"));
    expect(200, SECRET, get(SECRET, "token/self"));
    expect(200, "hidden", get(ADMIN, TOKEN));
    expect(200, ACCESSOR, get(ADMIN, "tokens"));
    expect(200, "reader", put(TOKEN, get(ADMIN, TOKEN).body()));
    expect(200, SECRET, get(SECRET, "token/self"));
  }

  @Test
  void theDefaultTokenOfAnAgentIsNotRevealed() {
    expect(
        200,
        "",
        api.put("/v1/agent/token/default?token=" + ADMIN, "{\"Token\": \"" + SECRET + "\"}"));
    expect(200, ACCESSOR, api.get("/v1/acl/token/self"));
  }

  @Test
  void readingAndWritingNeedTheirPermissions() {
    expect(200, ACCESSOR, get(SECRET, "tokens"));
    expect(403, "Permission denied", api.get("/v1/acl/tokens"));
    expect(403, "Permission denied", send(SECRET, "PUT", TOKEN + "/clone", "{}"));
    long index = api.catalog.published().snapshot().index();
    expect(403, "no longer allowed", api.put("/v1/acl/bootstrap", ""));
    assertEquals(index, api.catalog.published().snapshot().index());
  }

  @Test
  void invalidRequestsAreRefusedWithoutQuotingSecrets() {
    expect(400, "reserved", put("token", "{'SecretID': 'local'}"));
    expect(400, "not a valid UUID", put("token", "{'SecretID': '" + SECRET + "x'}"));
    expect(400, "invalid JSON", put("token", "{'SecretID': " + SECRET + "}"));
    expect(400, "SecretID", put("token", "{'SecretI': '" + SECRET + "'}"));
    expect(400, "AccessorIDs are public", put("token", "{'AccessorID': '" + SECRET + "'}"));
    expect(500, "already in use", put("token", "{'SecretID': '" + SECRET + "'}"));
    expect(400, "ExpirationTTL", put("token", "{'ExpirationTL': '1h'}"));
    expect(400, "ten years", put("token", "{'ExpirationTime': '1970-01-01T00:00:00Z'}"));
    expect(400, "No such ACL role", put("token", "{'Roles': [{'Name': 'none'}]}"));
    expect(400, "cannot be changed", put(TOKEN, "{'SecretID': '" + ADMIN + "'}"));
    expect(400, "cannot be changed", put(TOKEN, "{'ExpirationTTL': '1h'}"));
    expect(400, "cannot be changed", put(TOKEN + "/clone", "{'ExpirationTTL': '1h'}"));
    expect(200, "reader", put(TOKEN + "/clone", "{'ExpirationTTL': 0, 'NodeIdentities': null}"));
    expect(400, "Rules:2:1: kee", put("policy", "{'Name': 'p', 'Rules': '\\nkee a {}'}"));
    expect(400, "is a SecretID", send(ADMIN, "DELETE", "token/" + SECRET, ""));
    expect(403, "ACL not found", get(ADMIN, "token/" + SECRET));
    expect(404, "", get(ADMIN, "role/name/none"));
  }

  @Test
  void anExpiredTokenIsRefusedAndRemovedByTheNextCreation() {
    String id = UUID.randomUUID().toString();
    api.catalog.submit(
        new Command.TokenCreate(
            new AclToken(id, AclToken.hash("old"), "", AclGrants.NONE, false, 1, 2)));
    expect(403, "ACL not found", get("old", "token/self"));
    expect(403, "ACL not found", put("token/" + id + "/clone", ""));
    expect(500, "expired", put("token/" + id, ""));
    expect(200, "ExpirationTime", put("token", "{'ExpirationTTL': 3600000000000}"));
    expect(403, "ACL not found", get(ADMIN, "token/" + id));
  }

  @Test
  void aPolicyOfAFileIsReadLinkedAndDeletedButNotUpdated() {
    AclPolicy policy =
        AclPolicy.ofFile(
            "web",
            "",
            "",
            List.of(),
            new CertificateSelector(List.of("web*"), List.of(), List.of()),
            "web.json");
    api.catalog.submit(new Command.DeclarePolicies("a", List.of(policy), List.of()));
    HttpResponse<String> read = get(ADMIN, "policy/name/web");
    expect(200, "\"Certnames\":[\"web*\"]", read);
    expect(500, "declared in web.json", put("policy/" + policy.id(), read.body()));
    expect(200, "[]", get(ADMIN, "tokens?policy=" + policy.id()));
    expect(200, policy.id(), put(TOKEN, "{'Policies': [{'Name': 'web'}]}"));
    expect(200, ACCESSOR, get(ADMIN, "tokens?policy=" + policy.id()));
    expect(200, "true", send(ADMIN, "DELETE", "policy/" + policy.id(), ""));
    expect(200, "\"\",\"Local\"", put(TOKEN + "/clone", ""));
  }

  @Test
  void blockingQueriesEndWithAChangeAndUseThePermissionsAfterIt() throws InterruptedException {
    String wait =
        "?index="
            + get(ADMIN, "tokens").headers().firstValue("X-Consul-Index").orElseThrow()
            + "&token=";
    api.catalog.watched.drainPermits();
    var list = api.sendAsync("GET", "/v1/acl/tokens" + wait + ADMIN, "");
    var self = api.sendAsync("GET", "/v1/acl/token/self" + wait + SECRET, "");
    var revoked = api.sendAsync("GET", "/v1/acl/tokens" + wait + SECRET, "");
    assertTrue(api.catalog.watched.tryAcquire(3, 50, TimeUnit.SECONDS));
    put(TOKEN, "{'Description': 'changed'}");
    expect(200, "changed", list.join());
    assertTrue(self.join().body().contains("changed"));
    expect(403, "Permission denied", revoked.join());
  }

  @Test
  void unsupportedEndpointsNameTheAlternative() {
    expect(404, "needs no login", send(ADMIN, "POST", "login", "{}"));
    expect(404, "/v1/acl/token", put("create", "{}"));
    expect(200, "[]", get(ADMIN, "auth-methods"));
    expect(200, "\"Enabled\":false", get(ADMIN, "replication"));
  }
}
