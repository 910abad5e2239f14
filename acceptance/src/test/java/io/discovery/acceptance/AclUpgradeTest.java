package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Templated policies and the read-only policy in a cluster that is upgraded from 0.2.0. */
@Tag("released-builds")
@Tag("release")
class AclUpgradeTest {
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";
  private static final String TOKEN = "/v1/acl/token?token=" + ADMIN;
  private static final String ACL =
      """
      "acl": {"enabled": true, "default_policy": "deny",
              "tokens": {"initial_management": "%1$s", "agent": "%1$s"}}
      """
          .formatted(ADMIN);

  /** Tokens that may read all keys and write none. */
  private static final List<String> READERS =
      List.of(
          "{\"TemplatedPolicies\": [{\"TemplateName\": \"builtin/nomad-client\"}]}",
          "{\"Policies\": [{\"Name\": \"builtin/global-read-only\"}]}");

  private final Distribution installed = new Distribution(Distribution.directory("acl-upgrade"));

  @Test
  void theyAreGrantedOnceAllServersAreUpgradedAndOlderClientsEnforceThem() throws IOException {
    install(Distribution.released("0.2.0"));
    try (Servers servers =
        new Servers("acl-upgrade", 2, 2, _ -> ACL)
            .on(HostNetwork.loopback(installed))
            .withRaftMultiplier(3)) {
      List.of(servers.start(), servers.start()).forEach(Agent::ready);
      Http client = servers.client("client", ACL).ready().http();
      Eventually.awaitTrue(
          "a key is written", () -> client.put("/v1/kv/a?token=" + ADMIN, "1").status() == 200);
      install(Distribution.BUILT);
      Http first = restart(servers.all().getFirst());
      for (String body : READERS) {
        Eventually.awaitText(
            "the token is refused", () -> first.put(TOKEN, body).body(), "upgrade all servers");
      }
      restart(servers.all().getLast());
      for (String body : READERS) {
        Http.Reply created =
            Eventually.await(
                "the token exists", () -> client.put(TOKEN, body), each -> each.status() == 200);
        String key = "/v1/kv/a?token=" + created.json().get("SecretID").text();
        Eventually.awaitTrue("the token reads", () -> client.get(key).status() == 200);
        Http.Reply denied = client.put(key, "2");
        assertEquals(403, denied.status());
        assertContains(denied.body(), "key:write");
      }
    }
  }

  /** Agents that start from now on run this distribution. */
  private void install(Distribution version) throws IOException {
    Files.createDirectories(installed.launcher().getParent());
    Files.deleteIfExists(installed.launcher());
    Files.createSymbolicLink(installed.launcher(), version.launcher().toAbsolutePath());
  }

  private static Http restart(Agent agent) {
    agent.kill();
    return agent.start().ready().http();
  }
}
