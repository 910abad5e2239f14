package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A client agent with ACLs that has lost its servers can still be examined. */
class AclOutageTest {
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";
  private static final String ACL =
      """
      "acl": {"enabled": true, "default_policy": "deny",
              "tokens": {"initial_management": "%1$s", "agent": "%1$s"}}
      """
          .formatted(ADMIN);

  @Test
  void aTokenThatCannotBeCheckedGetsARemedy() throws IOException {
    try (Servers servers = new Servers("acl-outage", 1, 1, _ -> ACL)) {
      Agent server = servers.start().ready();
      Agent client = servers.client("client", ACL).ready();
      Eventually.awaitTrue(
          "a key is written",
          () -> client.http().put("/v1/kv/a?token=" + ADMIN, "1").status() == 200);
      server.kill();

      String why = client.command("why", "-token=unseen", "web").run().err();
      assertContains(why, "No known Consul servers", "-token=local");
      assertEquals(200, client.http().get("/v1/agent/self?token=local").status());
    }
  }
}
