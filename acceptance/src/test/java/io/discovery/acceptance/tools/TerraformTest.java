package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Terraform's provider for Consul. It reads every object back, plans a change for any value that
 * differs, and recognises a deleted object by the text of the error.
 */
@Tag("release")
class TerraformTest {
  private final Path home = Distribution.directory("terraform");
  private final Path program = Path.of(Conda.program("terraform=1.15.5", "terraform"));

  private String terraform(SecuredAgent agent, String... words) {
    return Command.of(program, words)
        .in(home)
        .with("CHECKPOINT_DISABLE", "1")
        .with("TF_CLI_CONFIG_FILE", agent.file("empty.tfrc"))
        .with("TF_CLI_ARGS", "-no-color")
        .with("CONSUL_ADDRESS", "127.0.0.1:" + agent.httpsPort())
        .with("CONSUL_SCHEME", "https")
        .with("CONSUL_TOKEN", agent.managementToken())
        .with("CONSUL_CA_FILE", agent.file("ca.pem"))
        .with("CONSUL_CERT_FILE", agent.file("client.pem"))
        .with("CONSUL_KEY_FILE", agent.file("client.key"))
        .text();
  }

  /** Returns the outputs. */
  private Json apply(SecuredAgent agent, int port) throws IOException {
    terraform(agent, "apply", "-auto-approve", "-var=port=" + port);
    // The exit status is 0 only if nothing would change.
    terraform(agent, "plan", "-detailed-exitcode", "-var=port=" + port);
    Json outputs = Json.of(Files.readString(home.resolve("terraform.tfstate"))).get("outputs");
    assertEquals(
        "nodea home nodea printer color " + port, outputs.get("found").get("value").text());
    assertEquals(List.of(port), agent.ports("print-color.query.consul"));
    assertEquals("" + port, agent.agent().http().get("/v1/kv/print/port?raw").body());
    return outputs;
  }

  @Test
  void objectsAreCreatedChangedRepairedAndDestroyedWithAnEmptyPlanAfterEachStep()
      throws IOException {
    Files.copy(Path.of("src/test/resources/tools/main.tf"), home.resolve("main.tf"));
    Files.createFile(home.resolve("empty.tfrc"));
    Path plugins = Conda.prefix("terraform-provider-consul=2.23.0").resolve("plugins");
    try (SecuredAgent agent = new SecuredAgent("terraform", home, ClientCertificate.REQUIRED)) {
      Http http = agent.management();
      // With this option Terraform asks no registry.
      terraform(agent, "init", "-plugin-dir=" + plugins);
      apply(agent, 631);
      for (Json path : apply(agent, 632).get("paths").get("value").elements()) {
        http.delete("/v1/" + path.text()).requireSuccess();
      }
      http.put("/v1/catalog/deregister", "{\"Node\": \"printer\"}").requireSuccess();
      apply(agent, 632);

      terraform(agent, "destroy", "-auto-approve", "-var=port=632");
      assertNull(http.get("/v1/catalog/node/printer").json().value());
      assertEquals(Json.of("[]"), http.get("/v1/kv/?keys").json());
      assertEquals(Json.of("[]"), http.get("/v1/query").json());
      assertEquals(Json.of("[]"), http.get("/v1/acl/roles").json());
      assertNull(http.get("/v1/acl/policies").json().where("Name", "print").value());
      assertNull(http.get("/v1/acl/tokens").json().where("Description", "632").value());
    }
  }
}
