package io.discovery.acceptance.faults;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Agents whose host gives them no threads, or no writable disk. */
class ShortagesTest {
  /**
   * The limit of processes does not apply to root. The capability lets this user read the build.
   */
  private static final String AS_USER =
      "setpriv --reuid=65534 --securebits=+no_setuid_fixup --inh-caps=+dac_override"
          + " --ambient-caps=+dac_override";

  @BeforeAll
  static void requireRoot() {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "only root changes users and mounts disks");
  }

  @Test
  void withoutThreadsChecksThatNeedOneKeepTheirStatus_aDeadPortIsNoticed_andTheAgentRecovers()
      throws IOException {
    Path directory = Distribution.directory("no-threads");
    Path up = Files.createFile(directory.resolve("up"));
    try (Agent agent = Agent.server(unprivileged(directory), directory, List.of()).ready()) {
      try (ServerSocket port = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
        agent.drop(
            "services.json",
            """
            {"services": [
              {"name": "script", "check": {"args": ["/bin/ls", "%s"], "interval": "1s", "timeout": "2s"}},
              {"name": "port", "check": {"tcp": "127.0.0.1:%d", "interval": "1s"}}],
             "external_services": [{"name": "named", "node": "appliance", "address": "127.0.0.1",
              "checks": [{"tcp": "localhost:%d", "interval": "1s", "timeout": "2s"}]}]}
            """
                .formatted(up, port.getLocalPort(), agent.httpPort()));
        awaitAnswers(agent, "script", 1);
        awaitAnswers(agent, "port", 1);
        awaitAnswers(agent, "named", 1);
        limitProcesses(agent, "1");
        Eventually.awaitText(
            "the risk",
            () -> agent.http().get("/v1/health/checks/discovery-risks").body(),
            "TasksMax");
      }
      awaitAnswers(agent, "port", 0);
      // The agent tries once a second, so runs of both checks have timed out by then.
      Eventually.awaitTrue(
          "five refused threads",
          () ->
              agent.logged().lines().filter(it -> it.contains("pthread_create failed")).count()
                  >= 5);
      assertEquals(1, agent.dig().brief("script.service.consul", "A").size());
      assertEquals(1, agent.dig().brief("named.service.consul", "A").size());

      limitProcesses(agent, "$(ulimit -u)");
      Files.delete(up);
      awaitAnswers(agent, "script", 0);
      Files.createFile(up);
      awaitAnswers(agent, "script", 1);
      Eventually.awaitText("the log goes on", agent::logged, "cannot start threads");
    }
  }

  @Test
  void aClientAgentStartsOnAReadOnlyDisk() throws IOException {
    try (Servers servers = new Servers("read-only", 1, 1)) {
      Agent server = servers.start().ready();
      Agent client = servers.client("web1").ready();
      client.drop("web.json", "{\"service\": {\"name\": \"web\", \"check\": {\"ttl\": \"1h\"}}}");
      client.kill();
      String data = client.definitions().resolveSibling("data").toString();
      Command.of("mount", "--bind", "-o", "ro", data, data).check();
      try {
        client.start().ready();
        Eventually.awaitTrue(
            "the check takes a report",
            () -> client.http().put("/v1/agent/check/pass/service:web", "").status() == 200);
        awaitAnswers(server, "web", 1);
        awaitAnswers(client, "web", 1);
        assertContains(client.logged(), "the data directory cannot be written");
      } finally {
        Command.of("umount", "--lazy", data).check();
      }
    }
  }

  private static void awaitAnswers(Agent at, String service, int count) {
    Eventually.await(
        count + " of " + service,
        () -> at.dig().brief(service + ".service.consul", "A"),
        it -> it.size() == count);
  }

  private static Distribution unprivileged(Path directory) throws IOException {
    Distribution wrapper = new Distribution(directory);
    Files.createDirectories(directory.resolve("bin"));
    Files.writeString(
        wrapper.launcher(),
        "#!/bin/sh\nexec %s '%s' \"$@\"\n".formatted(AS_USER, Distribution.BUILT.launcher()));
    Files.setPosixFilePermissions(wrapper.launcher(), PosixFilePermissions.fromString("rwxr-xr-x"));
    return wrapper;
  }

  private static void limitProcesses(Agent agent, String limit) {
    Command.of(
            "bash",
            "-c",
            "%s prlimit --pid %d --nproc=%s:".formatted(AS_USER, agent.process().pid(), limit))
        .check();
  }
}
