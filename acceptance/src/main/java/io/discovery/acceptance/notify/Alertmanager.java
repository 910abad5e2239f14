package io.discovery.acceptance.notify;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A real Alertmanager on the loopback. Needs root. */
final class Alertmanager implements AutoCloseable {
  /** Includes the download of its package. */
  private static final Duration START = Duration.ofMinutes(5);

  private final int port = Ports.free();
  private final Http http = new Http(port, Eventually.TIMEOUT);
  private final Path home;
  private Process process;

  Alertmanager(Path home) throws IOException {
    this.home = home;
    process = launch();
  }

  private Process launch() throws IOException {
    Path output = home.resolve("output");
    Process started =
        new ProcessBuilder("src/main/sh/alertmanager", home.toString(), "" + port)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    Eventually.await(
        "Alertmanager has started",
        START,
        () -> {
          if (!started.isAlive()) {
            throw new AssertionError("Alertmanager has ended: " + Files.readString(output));
          }
          return http.get("/-/ready").status();
        },
        status -> status == 200);
    return started;
  }

  /** Starts it again after {@link #stop}. */
  void start() throws IOException {
    process = launch();
  }

  String url(String path) {
    return "http://127.0.0.1:" + port + path;
  }

  /** The alerts that fire. */
  List<Json> alerts() throws IOException {
    return http.json("/api/v2/alerts").elements();
  }

  void stop() {
    process.destroy();
    Object _ = process.onExit().join();
  }

  @Override
  public void close() {
    stop();
  }
}
