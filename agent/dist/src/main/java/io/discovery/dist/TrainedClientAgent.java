package io.discovery.dist;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client agent of the trained server. Nearly all hosts run a client agent, and it needs less
 * code than a server, so it has a process and a start cache of its own.
 */
final class TrainedClientAgent implements AutoCloseable {
  private static final int ROUNDS = 50;

  private static final List<String> READS =
      List.of(
          "/v1/agent/self",
          "/v1/agent/cluster",
          "/v1/agent/definitions",
          "/v1/agent/members",
          "/v1/agent/services",
          "/v1/catalog/services",
          "/v1/health/service/web?passing",
          "/v1/health/service/web?cached",
          "/v1/agent/why/web?node=training",
          "/v1/kv/companion",
          "/v1/status/leader");

  private final Path configuration;
  private final PrivateDefinitions definitions = new PrivateDefinitions();
  private final int httpPort = Ports.free();
  private final int dnsPort = Ports.free();
  private @Nullable Process process;

  /**
   * Writes the configuration of the agent.
   *
   * @param directory for the configuration and the data of the agent; is created
   * @param serverPort port of the server on 127.0.0.1
   * @param gossipPort of both agents, which have different addresses
   * @param tls from {@link TrainingCertificates}, or empty
   */
  TrainedClientAgent(Path directory, int serverPort, int gossipPort, String tls)
      throws IOException {
    Files.createDirectories(directory);
    definitions.write(
        "near.json",
        """
        {"service": {"name": "near", "port": %1$d, "checks": [
          {"args": ["/bin/true"], "interval": "1s"},
          {"http": "http://127.0.0.1:%1$d/v1/status/leader", "interval": "1s"},
          {"tcp": "127.0.0.1:%1$d", "interval": "1s"}]}}
        """
            .formatted(httpPort));
    configuration =
        Files.writeString(
            directory.resolve("agent.json"),
            """
            {%s
              "node_name": "companion", "bind_addr": "127.0.0.2", "retry_join": ["127.0.0.1"],
              "data_dir": "%s",
              "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d}
            }
            """
                .formatted(
                    tls, directory.resolve("data"), httpPort, dnsPort, serverPort, gossipPort));
  }

  List<String> arguments() {
    return List.of(
        "agent", "-config-file=" + configuration, "-config-dir=" + definitions.directory());
  }

  /** Sets the process of the agent. */
  void started(Process newProcess) {
    process = newProcess;
  }

  /** Sends SIGTERM. The agent then writes its cache and ends. */
  void terminate() {
    Process started = process;
    if (started != null) {
      started.destroy();
    }
  }

  @Override
  public void close() throws IOException {
    terminate();
    Process started = process;
    try (definitions) {
      if (started != null && !TrainedAgent.ended(started)) {
        started.destroyForcibly();
        throw new IOException("the client agent of the training did not stop on SIGTERM");
      }
    }
  }

  int dnsPort() {
    return dnsPort;
  }

  /** Sends the requests whose code the cache should contain. */
  void train(TrainedAgent agent) throws IOException {
    agent.awaitBody(httpPort, "/v1/status/leader", ":");
    agent.http(
        httpPort,
        "PUT",
        "/v1/agent/service/register",
        """
        {"Name": "far", "Port": 9001, "Check": {"TCP": "127.0.0.1:%d", "Interval": "1s"}}
        """
            .formatted(httpPort));
    agent.awaitBody(httpPort, "/v1/health/service/far?passing", "\"far\"");
    agent.awaitBody(httpPort, "/v1/health/service/near?passing", "\"near\"");
    for (int round = 0; round < ROUNDS; round++) {
      agent.http(httpPort, "PUT", "/v1/kv/companion", "value " + round);
      for (String path : READS) {
        agent.http(httpPort, "GET", path, "");
      }
    }
    agent.http(httpPort, "GET", "/v1/health/service/far?index=1000000&wait=100ms", "");
    for (int round = 0; round < ROUNDS; round++) {
      agent.http("GET", "/v1/agent/why/none?node=companion", "");
      agent.http("GET", "/v1/agent/check/service:far/history?node=companion", "");
    }
  }
}
