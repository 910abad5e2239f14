package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Ansible's modules for Consul. They come from conda-forge: Debian 12 has none for today's ACLs,
 * and its module for services sends no token when it lists or removes one.
 */
@Tag("release")
class AnsibleTest {
  private static final List<String> OBJECTS =
      List.of("policy", "role", "token", "service", "check", "key");

  /** Each task starts Python, on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Path home = Distribution.directory("ansible");
  private final Path program = Path.of(Conda.program("ansible=13.4.0", "ansible-playbook"));
  private final String accessor = UUID.randomUUID().toString();

  /** Runs the playbook and returns the tasks that have changed something. */
  private List<String> play(String variables) {
    String report =
        Command.of(
                program,
                "-ilocalhost,",
                "-clocal",
                "-e@agent.yml",
                "-e{" + variables + "}",
                "playbook.yml")
            .in(home)
            .within(TIMEOUT)
            .with("LC_ALL", "C.UTF-8")
            .with("ANSIBLE_HOME", home.toString())
            .with("ANSIBLE_PIPELINING", "true")
            .with("ANSIBLE_STDOUT_CALLBACK", "ansible.posix.json")
            .text();
    return Json.of(report).get("plays").get(0).get("tasks").elements().stream()
        .filter(each -> each.get("hosts").get("localhost").get("changed").text().equals("true"))
        .map(each -> each.get("task").get("name").text())
        .toList();
  }

  private void prepare(SecuredAgent agent) throws IOException {
    Files.copy(Path.of("src/test/resources/tools/playbook.yml"), home.resolve("playbook.yml"));
    Files.writeString(
        home.resolve("agent.yml"),
        """
        # consul_kv needs Debian's python3-consul.
        ansible_python_interpreter: /usr/bin/python3
        https_port: %d
        token: %s
        management_token: %s
        accessor: %s
        """
            .formatted(
                agent.httpsPort(), agent.token("ansible"), agent.managementToken(), accessor));
  }

  @Test
  void aPlaybookCreatesChangesAndRemovesObjectsAndASecondRunLeavesThemAlone() throws IOException {
    // The modules have no option for a client certificate.
    try (SecuredAgent agent = new SecuredAgent("ansible", home, ClientCertificate.OPTIONAL)) {
      Http http = agent.management();
      prepare(agent);
      assertEquals(OBJECTS, play("state: present, port: 80"));
      assertEquals(OBJECTS, play("state: present, port: 81"));
      // The module looks for the TTL in the list of checks, which lacks it in Consul, too.
      assertEquals(
          List.of("check", "session", "lock", "unlock"),
          play("state: present, port: 81, lock: true"));

      http.put("/v1/agent/check/pass/heartbeat", "").requireSuccess();
      Eventually.awaitEqual(List.of(81), () -> agent.ports("v1.shop.service.consul"));
      assertEquals(Json.of("[\"shop/port\"]"), http.get("/v1/kv/?keys").json());
      assertEquals("81", http.get("/v1/kv/shop/port?raw").body());
      Json token = http.get("/v1/acl/token/" + accessor).json();
      assertEquals("port 81", token.get("Description").text());
      assertEquals("shop", token.get("Roles").get(0).get("Name").text());

      // The check is removed with its service.
      assertEquals(
          List.of("policy", "role", "token", "service", "key"), play("state: absent, port: 81"));
      assertEquals(List.of(), http.get("/v1/agent/services").json().names());
      assertEquals(Json.of("[]"), http.get("/v1/kv/?keys").json());
      assertEquals(Json.of("[]"), http.get("/v1/acl/roles").json());
      assertNull(http.get("/v1/acl/policies").json().where("Name", "shop").value());
      assertNull(http.get("/v1/acl/tokens").json().where("AccessorID", accessor).value());
    }
  }
}
