package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A server and a client of Nomad that find each other, and a job, through discovery. */
@Tag("release")
class NomadTest extends Scenario {
  private static final String JOB = "src/test/resources/tools/shop.nomad";

  private static final String SERVER = "server { enabled = true, bootstrap_expect = 1 }";

  /** The other fingerprinters would ask the metadata addresses of clouds, and Vault. */
  private static final String CLIENT =
      """
      client {
        enabled                  = true
        network_interface        = "lo"
        network_speed            = 1000
        preferred_address_family = "ipv4"
        cpu_total_compute        = 2000
        options {
          "fingerprint.allowlist" = "arch,consul,cpu,host,memory,network,nomad,signal,storage"
          "driver.allowlist"      = "raw_exec"
        }
      }
      plugin "raw_exec" { config { enabled = true } }
      """;

  /** A warning about the agent, or a registration that Nomad repeats because it reads another. */
  private static final Pattern COMPLAINT =
      Pattern.compile("(?i)\\[(warn|error)\\].*(consul|\\(view\\))|registrations different");

  /** Not below the build directory, which the user nobody may be unable to enter. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path home;

  private final int api = Ports.free();
  private final int one = Ports.free();
  private final int two = Ports.free();
  private SecuredAgent agent;
  private Http http;
  private Tool server;
  private Tool client;

  /** As root, Nomad would create control groups and mounts. */
  private Tool nomad(SecuredAgent agent, String name, int port, String role) throws IOException {
    String config =
        """
        name                 = "%1$s"
        data_dir             = "%2$s/%1$s"
        log_level            = "trace"
        disable_update_check = true
        bind_addr            = "127.0.0.1"
        ports { http = %3$d, rpc = %4$d, serf = %5$d }
        advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }
        consul {
          address   = "127.0.0.1:%6$d"
          timeout   = "1m"
          ssl       = true
          ca_file   = "%2$s/ca.pem"
          cert_file = "%2$s/client.pem"
          key_file  = "%2$s/client.key"
        }
        """
            .formatted(name, home, port, Ports.free(), Ports.free(), agent.httpsPort());
    return Tool.unprivileged(
        "nobody",
        home,
        // Templates get the token only from the environment.
        "CONSUL_HTTP_TOKEN=" + agent.token("nomad"),
        // The driver looks for containers even if it is not allowed.
        "DOCKER_HOST=unix://" + home.resolve("no-docker"),
        home.resolve("nomad").toString(),
        "agent",
        "-config=" + Files.writeString(home.resolve(name + ".hcl"), config + role));
  }

  private void run(String... words) {
    Command.of(home.resolve("nomad"), words).with("NOMAD_ADDR", "http://127.0.0.1:" + api).check();
  }

  /** Nomad calls a deployment successful when it has read that all checks pass. */
  private void deploy(SecuredAgent agent, Tool client, int version, int port) throws IOException {
    run("run", "-detach", "-var=tag=v" + version, "-var=port=" + port, JOB);
    Http server = Http.at("127.0.0.1", api);
    client.await(
        "the deployment is successful",
        () -> server.get("/v1/job/shop/deployment").json(),
        it ->
            it.get("Status").text().equals("successful")
                && it.get("JobVersion").number() == version);
    client.await(
        "the new version is in DNS",
        () -> agent.ports("v" + version + ".shop.service.consul"),
        List.of(port)::equals);
    assertEquals(List.of(port), agent.ports("shop.service.consul"));
    Json checks = agent.management().get("/v1/health/checks/shop").json();
    assertEquals(
        List.of("http passing", "tcp passing", "ttl passing"),
        checks.elements().stream()
            .map(each -> each.get("Type").text() + " " + each.get("Status").text())
            .sorted()
            .toList());
  }

  private static void awaitPage(Tool client, int port, String greeting) {
    Http task = Http.at("127.0.0.1", port);
    client.await(
        "the template is rendered", () -> task.get("/").body(), (greeting + " " + port)::equals);
  }

  private static void awaitInDns(SecuredAgent agent, Tool nomad, String name, int instances) {
    nomad.await(
        name + " has " + instances + " instances in DNS",
        () -> agent.ports(name + ".service.consul").size(),
        count -> count == instances);
  }

  @BeforeAll
  void start() throws IOException {
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    Files.copy(Path.of(Conda.program("nomad=1.11.3", "nomad")), home.resolve("nomad"));
    agent = closeAtEnd(new SecuredAgent("nomad", home, ClientCertificate.REQUIRED));
    server = closeAtEnd(nomad(agent, "server", api, SERVER));
    http = agent.management();
    http.put("/v1/kv/shop/greeting", "hello").requireSuccess();
    awaitInDns(agent, server, "rpc.nomad", 1);
    client = closeAtEnd(nomad(agent, "client", Ports.free(), CLIENT));
  }

  @Test
  @Order(1)
  @Prerequisite
  void aDeployedJobIsInDns() throws IOException {
    deploy(agent, client, 0, one);
  }

  @Test
  @Order(2)
  @Prerequisite
  void itsTemplateFollowsAKey() throws IOException {
    awaitPage(client, one, "hello");
    http.put("/v1/kv/shop/greeting", "welcome").requireSuccess();
    awaitPage(client, one, "welcome");
  }

  @Test
  @Order(3)
  @Prerequisite
  void aNewVersionReplacesTheOldOne() throws IOException {
    deploy(agent, client, 1, two);
    awaitPage(client, two, "welcome");
  }

  @Test
  @Order(4)
  @Prerequisite
  void aStoppedJobIsDeregistered() throws IOException {
    run("stop", "-detach", "shop");
    awaitInDns(agent, client, "shop", 0);
    assertEquals(List.of(), http.get("/v1/health/checks/shop").json().elements());
  }

  @Test
  @Order(5)
  void nomadStopsWithoutAWarningAndLeavesNoService() throws IOException {
    awaitInDns(agent, client, "nomad-client", 1);
    for (Tool each : List.of(client, server)) {
      each.stop();
      assertEquals(List.of(), each.logged().stream().filter(COMPLAINT.asPredicate()).toList());
    }
    assertEquals(List.of(), http.get("/v1/agent/services").json().names());
  }
}
