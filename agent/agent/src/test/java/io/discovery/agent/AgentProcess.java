package io.discovery.agent;

import io.discovery.config.AgentOptions;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.freeports.Ports;
import io.discovery.telemetry.log.Logging;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A development agent in a separate process, whose log is read. */
final class AgentProcess implements AutoCloseable {
  private final Process process;
  private final BufferedReader log;
  private final List<String> lines = new ArrayList<>();
  private final int httpPort = Ports.free();

  AgentProcess(Path definitions, Map<String, String> environment) throws IOException {
    this(AgentProcess.class, definitions, environment, Ports.free());
  }

  /** Runs another main class with the same arguments. */
  AgentProcess(Class<?> main, Path definitions, Map<String, String> environment, int dnsPort)
      throws IOException {
    String path = System.getProperty("surefire.test.class.path");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            path == null ? System.getProperty("java.class.path") : path,
            main.getName(),
            definitions.toString(),
            Integer.toString(httpPort),
            Integer.toString(dnsPort));
    builder.environment().remove("NOTIFY_SOCKET");
    builder.environment().putAll(environment);
    process = builder.redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
    log = process.errorReader();
  }

  /** Runs the agent. Arguments: directory of definitions, HTTP port, DNS port. */
  public static void main(String[] args) {
    Logging.outliveShutdown();
    AgentOptions options = new AgentOptions();
    options.dev = true;
    options.configFiles.add(Path.of(args[0]));
    options.set(ListenerKeys.PORT, Integer.valueOf(args[1]));
    options.set(DnsKeys.PORT, Integer.valueOf(args[2]));
    options.set(NetworkKeys.SERVER_PORT, 1);
    options.set(NetworkKeys.GOSSIP_PORT, -1);
    System.exit(Agent.run(options, new PrintWriter(System.err, true, StandardCharsets.UTF_8)));
  }

  /** Sends a GET request and returns the response; fails for an error status. */
  String get(String target) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + httpPort + target);
    try (InputStream answer = uri.toURL().openStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Sends a PUT request and returns the response, also for an error status. */
  String put(String target) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + httpPort + target);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setRequestMethod("PUT");
    boolean done = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
    try (InputStream answer = done ? connection.getInputStream() : connection.getErrorStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Repeats a GET request until the response contains a text. */
  void awaitAnswer(String target, String text) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    String answer = get(target);
    while (!answer.contains(text)) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("no \"" + text + "\" in " + answer);
      }
      Thread.onSpinWait();
      answer = get(target);
    }
  }

  /** Waits for a line of the log that contains a text. */
  void awaitLog(String text) throws IOException {
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      lines.add(line);
      if (line.contains(text)) {
        return;
      }
    }
    throw new AssertionError("no \"" + text + "\" in " + lines);
  }

  /** Sends a signal, by its name without SIG. */
  void signal(String name) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).inheritIO().start();
    if (kill.waitFor() != 0) {
      throw new AssertionError("the agent has ended: " + lines);
    }
  }

  /** Sends SIGTERM and waits until the process has ended; returns all lines of the log. */
  List<String> terminate() throws IOException, InterruptedException {
    // Process.destroy() would close the pipe before the log is read completely.
    boolean _ = process.toHandle().destroy();
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      lines.add(line);
    }
    if (!process.waitFor(30, TimeUnit.SECONDS)) {
      throw new AssertionError("the agent still runs: " + lines);
    }
    return List.copyOf(lines);
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly();
    log.close();
  }
}
