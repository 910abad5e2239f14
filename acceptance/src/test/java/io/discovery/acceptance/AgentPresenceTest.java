package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No check takes the agent for the program that it looks for. */
class AgentPresenceTest {
  /** These are what pidof, pgrep, killall and check_procs compare. */
  @Test
  void theProcessIsNotCalledJava() throws IOException {
    try (Agent agent = Agent.server("name")) {
      Path process = Path.of("/proc", "" + agent.process().pid());
      assertEquals("discovery\n", Files.readString(process.resolve("comm")));
      assertEquals("discovery", process.resolve("exe").toRealPath().getFileName().toString());
      String project = Path.of("..").toRealPath().toString();
      String line = Files.readString(process.resolve("cmdline")).replace(project, "");
      assertFalse(line.contains("java"), line);
    }
  }

  /** In this network, the only source port is the port of the dead program. */
  @Test
  void aSocketThatIsConnectedToItselfHasFoundNoProgram() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "unshare needs root");
    Path home = Distribution.directory("itself");
    Files.writeString(
        home.resolve("agent.json"),
        """
        {"addresses": {"http": "unix://%s/http"}, "checks": [
          {"name": "tcp", "tcp": "127.0.0.1:40000", "interval": "2s"},
          {"name": "udp", "udp": "127.0.0.1:40000", "interval": "2s"}]}
        """
            .formatted(home));
    String script =
        """
        ip link set lo up && echo 40000 40000 >/proc/sys/net/ipv4/ip_local_port_range &&
          exec "$0" agent -dev -config-file agent.json
        """;
    Process agent =
        new ProcessBuilder("unshare", "-n", "sh", "-c", script, "" + Distribution.BUILT.launcher())
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("log").toFile())
            .start();
    try {
      Command checks =
          Command.of("curl", "-qs", "--unix-socket", "http", "http://localhost/v1/agent/checks")
              .in(home);
      for (String name : List.of("tcp", "udp")) {
        String output =
            Eventually.await(
                "the check has run; the log is in " + home,
                () -> checks.run().out(),
                all -> !all.isEmpty() && hasRun(Json.of(all), name));
        assertContains(Json.of(output).get(name).get("Output").text(), "connection refused");
      }
    } finally {
      agent.destroyForcibly();
    }
  }

  private static boolean hasRun(Json checks, String name) {
    return checks.names().contains(name) && !checks.get(name).get("Output").text().isEmpty();
  }
}
