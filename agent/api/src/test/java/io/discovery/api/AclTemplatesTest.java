package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.api.json.Json;
import io.discovery.api.model.AclJson.PolicyJson;
import io.discovery.api.model.AclJson.RoleJson;
import io.discovery.api.model.AclJson.TemplateJson;
import io.discovery.api.model.AclJson.TokenJson;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.type.TypeReference;

/** What Consul has added to ACLs after version 1.8. */
class AclTemplatesTest {
  private static final String ADMIN = AclApi.ADMIN;
  private static final String READ_ONLY = "policy/00000000-0000-0000-0000-000000000002";

  @AutoClose private final RunningApi api = AclApi.start();

  private HttpResponse<String> send(String token, String method, String path, String body) {
    String target = path.startsWith("/") ? path : "/v1/acl/" + path;
    return api.send(method, target, body.replace('\'', '"'), "X-Consul-Token", token);
  }

  private String manage(String method, String path, String body) {
    return expect(200, "", send(ADMIN, method, path, body));
  }

  private static String expect(int status, String text, HttpResponse<String> response) {
    assertStatus(status, response, text.replace('\'', '"'));
    return response.body();
  }

  private static <T> T as(Class<T> type, String json) {
    return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
  }

  private TokenJson token(String body) {
    return as(TokenJson.class, manage("PUT", "token", body));
  }

  private HttpResponse<String> register(TokenJson token, String node) {
    String body = "{'Node': '" + node + "', 'Address': '127.0.0.1'}";
    return send(token.secretId(), "PUT", "/v1/catalog/register", body);
  }

  @Test
  void theReadOnlyPolicyReadsEverythingAndWritesNothing() {
    manage("PUT", "/v1/kv/a", "1");
    String secret = token("{'Policies': [{'Name': 'builtin/global-read-only'}]}").secretId();
    expect(200, "MQ==", send(secret, "GET", "/v1/kv/a", ""));
    expect(200, "builtin/global-read-only", send(secret, "GET", "policies", ""));
    expect(403, "key:write", send(secret, "PUT", "/v1/kv/a", "2"));
    expect(403, "acl:write", send(secret, "PUT", "token", "{}"));
  }

  @Test
  void theReadOnlyPolicyHasConsulsIdAndCannotBeChanged() {
    String policy = manage("GET", READ_ONLY, "");
    for (String slash : List.of("/", "%2F", "%252F")) {
      assertEquals(policy, manage("GET", "policy/name/builtin" + slash + "global-read-only", ""));
    }
    expect(500, "cannot be changed", send(ADMIN, "PUT", READ_ONLY, policy));
    expect(500, "cannot be deleted", send(ADMIN, "DELETE", READ_ONLY, ""));
    expect(400, "Name", send(ADMIN, "PUT", "policy", "{'Name': 'Builtin/global-read-only'}"));
    expect(400, "Name", send(ADMIN, "PUT", "policy", "{'Name': 'a/b/c'}"));
    manage("PUT", "policy", "{'Name': 'team/web'}");
    manage("GET", "policy/name/team/web", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          api-gateway  | {'name': 'w'} | node_prefix read service_prefix read service w write
          dns          | null          | node_prefix read service_prefix read query_prefix read
          node         | {'Name': 'w'} | node w write service_prefix read
          nomad-client | {}            | agent_prefix read node_prefix read service_prefix write key_prefix read
          nomad-server | ''            | acl write agent_prefix read node_prefix read service_prefix write
          service      | {'name': 'w'} | service w write service w-sidecar-proxy write service_prefix read node_prefix read
          """)
  void aTemplateHasConsulsRules(String name, String variables, String words) {
    String preview = manage("POST", "templated-policy/preview/builtin/" + name, variables);
    String rules = as(PolicyJson.class, preview).rules().orElseThrow();
    assertEquals(words, rules.replace("policy", "").replaceAll("[^\\w-]+", " ").strip());
    TemplateJson template =
        as(TemplateJson.class, manage("GET", "templated-policy/name/builtin/" + name, ""));
    assertEquals(rules, template.template().replace("{{.Name}}", "w"));
    assertEquals(variables.contains("w"), template.schema().contains("required"));
    byte[] list = manage("GET", "templated-policies", "").getBytes(StandardCharsets.UTF_8);
    Map<String, TemplateJson> all =
        Json.read(list, new TypeReference<Map<String, TemplateJson>>() {});
    assertEquals(6, all.size());
    assertEquals(template, all.get("builtin/" + name));
  }

  @Test
  void templatesNeedThePermissionToReadAcls() {
    String secret = token("{}").secretId();
    expect(403, "acl:read", send(secret, "GET", "templated-policies", ""));
    expect(403, "acl:read", send(secret, "GET", "templated-policy/name/builtin/dns", ""));
    expect(403, "acl:read", send(secret, "POST", "templated-policy/preview/builtin/dns", ""));
    expect(400, "templated-policy list", send(ADMIN, "GET", "templated-policy/name/x", ""));
  }

  @Test
  void aTemplatedPolicyGrantsItsRulesInItsDatacenters() {
    String list =
        "'TemplatedPolicies':[{'TemplateName':'builtin/node','TemplateVariables':{'name':'a.lan'}},"
            + "{'TemplateName':'builtin/node','TemplateVariables':{'name':'b'},'Datacenters':['far']}]";
    TokenJson direct = token("{" + list + "}");
    expect(200, list, send(ADMIN, "PUT", "role", "{'Name': 'r', " + list + "}"));
    String path = "token/" + direct.accessorId();
    expect(200, list, send(ADMIN, "PUT", path, manage("GET", path, "")));
    TokenJson clone = as(TokenJson.class, manage("PUT", path + "/clone", ""));
    for (TokenJson each : List.of(direct, clone, token("{'Roles': [{'Name': 'r'}]}"))) {
      expect(200, "true", register(each, "a.lan"));
      expect(403, "node:write", register(each, "b"));
    }
    manage("PUT", path, "{}");
    expect(403, "Permission denied", register(direct, "a.lan"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          builtin/other   | {}                              | is not a template
          builtin/service | null                            | is missing for builtin/service
          builtin/node    | {'name': 'a', 'nmae': 'b'}      | unknown key
          builtin/node    | {'name': 'a\\' {} acl = \\'write'} | is invalid
          """)
  void anInvalidTemplatedPolicyIsRefused(String template, String variables, String reason) {
    String body =
        "{'TemplatedPolicies': [{'TemplateName': '%s', 'TemplateVariables': %s}]}"
            .formatted(template, variables);
    expect(400, reason, send(ADMIN, "PUT", "token", body));
    expect(400, "", send(ADMIN, "POST", "templated-policy/preview/" + template, variables));
  }

  @Test
  void anExpandedTokenHasEachPolicyOnceAndNoSecret() {
    manage("PUT", "policy", "{'Name': 'p', 'Rules': 'operator = \\'read\\''}");
    String grants = "'Policies': [{'Name': 'p'}], 'ServiceIdentities': [{'ServiceName': 'web'}]";
    manage(
        "PUT",
        "role",
        "{'Name': 'r', 'TemplatedPolicies': [{'TemplateName': 'builtin/dns'}], " + grants + "}");
    TokenJson token = token("{'Roles': [{'Name': 'r'}], " + grants + "}");
    String path = "token/" + token.accessorId();
    String json = manage("GET", path + "?expanded", "");
    assertFalse(json.contains(token.secretId()));
    assertContains(
        json,
        "\"NamespaceDefaultPolicyIDs\":null",
        "\"AgentACLDefaultPolicy\":\"deny\",\"AgentACLDownPolicy\":\"extend-cache\"");
    TokenJson expanded = as(TokenJson.class, json);
    assertEquals(RunningApi.NODE, expanded.resolvedByAgent());
    assertEquals(
        List.of("r"), expanded.expandedRoles().orElseThrow().stream().map(RoleJson::name).toList());
    assertEquals(
        List.of("operator = \"read\"", "service \"web\" {", "node_prefix \"\" {"),
        expanded.expandedPolicies().orElseThrow().stream()
            .map(each -> each.rules().orElseThrow().lines().findFirst().orElseThrow())
            .toList());
    assertFalse(manage("GET", path, "").contains("Expanded"));
    expect(403, "acl:read", send(token.secretId(), "GET", path + "?expanded", ""));
  }

  @Test
  void serviceIdentitiesOfOneNameAreMerged() {
    String body =
        "{'ServiceIdentities': [{'ServiceName': 'b', 'Datacenters': ['y']}, {'ServiceName': 'a'},"
            + " {'ServiceName': 'b', 'Datacenters': ['x']}, {'ServiceName': 'a', 'Datacenters':"
            + " ['x']}]}";
    expect(
        200,
        "[{'ServiceName':'a'},{'ServiceName':'b','Datacenters':['x','y']}]",
        send(ADMIN, "PUT", "token", body));
  }
}
