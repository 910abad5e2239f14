package io.discovery.acceptance.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The verbs for templated policies, through a client agent. */
class AclTemplateVerbsTest {
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";
  private static final String ACCESSOR = "22222222-2222-4222-8222-222222222222";
  private static final String SECRET = "33333333-3333-4333-8333-333333333333";
  private static final String UPDATE = "token update -id=" + ACCESSOR;
  private static final String ACL =
      """
      "acl": {"enabled": true, "default_policy": "deny", "down_policy": "deny",
              "tokens": {"initial_management": "%1$s", "agent": "%1$s"}}
      """
          .formatted(ADMIN);

  private final Path directory = Distribution.directory("acl-templates-files");

  @Test
  void templatedPoliciesAreShownGrantedAndReplaced() throws IOException {
    try (Servers servers = new Servers("acl-templates", 1, 1, _ -> ACL)) {
      servers.start().ready();
      Agent agent = servers.client("web", ACL).ready();
      Eventually.awaitTrue(
          "the management token is valid",
          () -> agent.http().get("/v1/acl/tokens?token=" + ADMIN).status() == 200);
      show(agent);
      grant(agent);
      replace(agent);
    }
  }

  private void show(Agent agent) {
    assertTrue(
        acl(agent, "templated-policy list").startsWith("builtin/api-gateway\nbuiltin/dns\n"));
    String template = acl(agent, "templated-policy read -meta -name=builtin/node");
    assertContains(template, "Raw Template:\nnode \"{{.Name}}\" {");
    String preview = acl(agent, "templated-policy preview -name=builtin/node -var=name:db");
    assertContains(preview, "Rules:\nnode \"db\" {");
    assertContains(run(agent, "token create -var=name:db").err(), "-var needs a template");
  }

  private void grant(Agent agent) throws IOException {
    Files.writeString(
        directory.resolve("role.hcl"),
        """
        TemplatedPolicy "builtin/node" { Name = "a" }
        TemplatedPolicy "builtin/node" { Name = "b" }
        """);
    acl(agent, "role create -name=nodes -templated-policy-file=role.hcl");
    Json role =
        Json.of(
            acl(
                agent,
                "role update -format=json -name=nodes -append-templated-policy=builtin/dns"));
    assertEquals(3, role.get("TemplatedPolicies").elements().size());
    String create = "token create -role-name=nodes -templated-policy=builtin/service -var=name:web";
    String token = acl(agent, create + " -accessor=" + ACCESSOR + " -secret=" + SECRET);
    assertContains(
        token,
        "Templated Policies:\n   builtin/service\n      Name: web\n      Datacenters: all\n");
    assertEquals(200, register(agent, "web"));
    assertEquals(403, register(agent, "db"));
    acl(agent, UPDATE + " -append-policy-name=builtin/global-read-only");
    String expanded = acl(agent, "token read -expanded -id=" + ACCESSOR);
    for (String part :
        new String[] {
          "Policies:\n\tPolicy Name: builtin/global-read-only\n",
          "\t\tRules:\n\t\t\tservice \"web\" {\n",
          "Roles:\n\tRole Name: nodes\n",
          "\t\t\t\t\tnode \"b\" {\n",
          "Resolved By Agent: \"server1\"\n\nDefault Policy: deny\nDown Policy: deny\n"
        }) {
      assertContains(expanded, part);
    }
  }

  private void replace(Agent agent) throws IOException {
    String token = acl(agent, UPDATE + " -replace-templated-policy=builtin/service -var=name:db");
    assertContains(token, " - nodes", " - builtin/global-read-only");
    Eventually.awaitTrue("the old template is gone", () -> register(agent, "web") == 403);
    assertEquals(200, register(agent, "db"));
    Files.writeString(directory.resolve("none.hcl"), "");
    assertFalse(
        acl(agent, UPDATE + " -replace-templated-policy-file=none.hcl").contains("Templated"));
    assertFalse(acl(agent, UPDATE + " -node-identity=a:home").contains("Roles"));
  }

  private static int register(Agent agent, String service) throws IOException {
    String body = "{\"Name\": \"" + service + "\"}";
    return agent.http().put("/v1/agent/service/register?token=" + SECRET, body).status();
  }

  private String acl(Agent agent, String words) {
    return run(agent, words).requireSuccess().out();
  }

  private Command.Finished run(Agent agent, String words) {
    return agent.command(("acl " + words + " -token=" + ADMIN).split(" ")).in(directory).run();
  }
}
