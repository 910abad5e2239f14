package io.discovery.cli.operator;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restarts of an agent that does not answer at the given address, with a fake systemctl. */
class AgentProcessTest {
  @TempDir private Path directory;

  private AgentProcess unreachable(String state, String status) throws IOException {
    ApiClient client = new ApiClient("127.0.0.1:1", "", "", /* stale= */ false, null);
    return new AgentProcess(client, "discovery", systemd(state, status));
  }

  /** Returns a systemd whose unit runs this process. */
  private Systemd systemd(String state, String status) throws IOException {
    Path systemctl = directory.resolve("systemctl");
    Files.writeString(
        systemctl,
        """
        #!/bin/sh
        case "$*" in
        *ActiveState*) echo '%s' ;;
        *StatusText*) echo '%s' ;;
        *MainPID*) echo %d ;;
        restart*) touch '%s' ;;
        esac
        """
            .formatted(state, status, ProcessHandle.current().pid(), restarted()));
    assertTrue(systemctl.toFile().setExecutable(true));
    return new Systemd(directory, systemctl.toString());
  }

  private Path restarted() {
    return directory.resolve("restarted");
  }

  @Test
  void aRunningServerThatDoesNotAnswerIsNotRestartedSafely() throws IOException {
    AgentProcess agent = unreachable("active", "server, led by 10.0.0.2:8300; 1 service, 0 checks");
    ApiException refused = assertThrows(ApiException.class, () -> agent.start(/* safe= */ true));
    assertContains(refused.getMessage(), "127.0.0.1:1");
    assertFalse(Files.exists(restarted()));
    agent.start(/* safe= */ false);
    assertTrue(Files.exists(restarted()));
  }

  /** This happens after a change of the agent's ports. */
  @Test
  void anAgentIsFoundAtAnotherPortOfItsProcess() throws IOException {
    HttpServer otherPort =
        Exchanges.serve(
            "/v1/agent/self",
            exchange ->
                Exchanges.respond(
                    exchange, 200, "{\"Stats\": {\"runtime\": {\"started\": \"today\"}}}"));
    try {
      ApiClient client = new ApiClient("127.0.0.1:1", "", "", /* stale= */ false, null);
      AgentProcess agent = new AgentProcess(client, "discovery", systemd("active", "server"));
      assertTrue(agent.answers());
      assertEquals("http://127.0.0.1:" + otherPort.getAddress().getPort(), client.address());
      assertEquals("today", agent.run());
    } finally {
      otherPort.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "failed, 'server, no leader; 0 services, 0 checks'",
    "activating, ''",
    "active, 'client, led by 10.0.0.2:8300; 1 service, 0 checks'",
  })
  void stoppedServersAndClientAgentsAreRestarted(String state, String status) throws IOException {
    unreachable(state, status).start(/* safe= */ true);
    assertTrue(Files.exists(restarted()));
  }
}
