package io.discovery.dist;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A second server in the process of the trained server. Both form a cluster, so that the start
 * cache contains the code of leaders and of followers.
 */
final class SecondServer {
  private final Path configuration;
  private final int httpPort = Ports.free();

  /**
   * Writes the configuration of the server.
   *
   * @param directory for all files of the server; is created
   * @param serverPort of both servers, which have different addresses
   * @param gossipPort of both servers
   * @param tls from {@link TrainingCertificates}, or empty
   */
  SecondServer(Path directory, int serverPort, int gossipPort, String tls) throws IOException {
    Files.createDirectories(directory);
    configuration =
        Files.writeString(
            directory.resolve("agent.json"),
            """
            {%s
              "node_name": "second", "server": true, "bootstrap_expect": 2, "bind_addr": "127.0.0.3",
              "retry_join": ["127.0.0.1"], "data_dir": "%s",
              "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d}
            }
            """
                .formatted(
                    tls,
                    directory.resolve("data"),
                    httpPort,
                    Ports.free(),
                    serverPort,
                    gossipPort));
  }

  Path configuration() {
    return configuration;
  }

  /** Waits until the second server is a voter, then writes and reads through both servers. */
  void train(TrainedAgent agent) throws IOException {
    agent.http(
        "PUT",
        "/v1/operator/autopilot/configuration",
        "{\"ServerStabilizationTime\": \"0s\", \"LastContactThreshold\": \"10s\"}");
    agent.awaitBody(httpPort, "/v1/status/peers", "127.0.0.3:");
    new TrainingLoad(agent.httpPort()).send();
    new TrainingLoad(httpPort).send();
  }
}
