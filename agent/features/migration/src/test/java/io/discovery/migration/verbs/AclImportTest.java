package io.discovery.migration.verbs;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;

import io.discovery.api.AclApi;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.command.ApiClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Imports ACLs in the form of a Consul that is newer than the one of the acceptance tests. */
class AclImportTest {
  private static final String SECRET = "33333333-3333-4333-8333-333333333333";
  private static final String POLICIES =
      """
      [{"ID": "00000000-0000-0000-0000-000000000002", "Name": "builtin/global-read-only"},
       {"ID": "p", "Name": "team/web", "Rules": "identity \\"w\\" { policy = \\"read\\" }"}]
      """;
  private static final String ROLES =
      """
      [{"ID": "r", "Name": "nodes", "Policies": [{"ID": "p"}], "TemplatedPolicies": [
        {"TemplateID": "4", "TemplateName": "builtin/node", "TemplateVariables": {"Name": "a"}}]},
       {"ID": "s", "Name": "mesh", "TemplatedPolicies": [{"TemplateName": "builtin/workload-identity"}]}]
      """;
  private static final String TOKENS =
      """
      [{"AccessorID": "22222222-2222-4222-8222-222222222222", "SecretID": "%s",
        "Policies": [{"ID": "00000000-0000-0000-0000-000000000002"}], "Roles": [{"ID": "r"}],
        "TemplatedPolicies": [{"TemplateName": "builtin/dns", "TemplateVariables": {}},
          {"TemplateName": "builtin/service", "TemplateVariables": {"name": "web"}}]}]
      """
          .formatted(SECRET);

  private static <T> List<T> list(String json, Class<T> type) {
    return Json.readList(json.getBytes(StandardCharsets.UTF_8), type);
  }

  private static String copy(RunningApi api) {
    ConsulState state = new ConsulState();
    state.policies.addAll(list(POLICIES, ConsulState.Policy.class));
    state.roles.addAll(list(ROLES, ConsulState.Grantee.class));
    state.tokens.addAll(list(TOKENS, ConsulState.Grantee.class));
    StringWriter report = new StringWriter();
    ApiClient client =
        new ApiClient("127.0.0.1:" + api.port(), AclApi.ADMIN, "", /* stale= */ false, null);
    ImportRun run =
        new ImportRun(
            client,
            /* dryRun= */ false,
            /* detailed= */ false,
            /* overwrite= */ true,
            new PrintWriter(report));
    new AclImport(run).copy(state, 0);
    run.print();
    return report.toString().replaceAll("\\s+", " ");
  }

  @Test
  void templatedPoliciesAndLinksToTheReadOnlyPolicyAreImportedOnce() {
    try (RunningApi api = AclApi.start()) {
      String first = copy(api);
      assertContains(first, "policies 1 0 0 0 roles 1 0 0 1 tokens 1 0 0 0", "is not a template");
      String body = "{\"Node\": \"a\", \"Address\": \"::1\", \"Service\": {\"Service\": \"web\"}}";
      assertStatus(200, api.put("/v1/catalog/register?token=" + SECRET, body));
      assertStatus(200, api.get("/v1/acl/roles?token=" + SECRET));
      assertContains(copy(api), "policies 0 0 1 0 roles 0 0 1 1 tokens 0 0 1 0");
    }
  }
}
