package io.discovery.dist;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A real server agent on free ports of 127.0.0.1, whose start cache is recorded. {@link #close}
 * stops it with SIGTERM.
 */
final class TrainedAgent implements AutoCloseable {
  /** Request timeout; long because a training run interprets cold code on a busy build host. */
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

  /** File names of the caches, which the launcher uses, too. */
  static final String SERVER_CACHE = "agent.aot";

  static final String CLIENT_CACHE = "client.aot";

  /**
   * Timeout for the end of a process. A recording process first writes its cache, which takes ten
   * seconds of CPU time.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

  /**
   * A server records the profiles of its methods, but does not optimise any. Each start would
   * otherwise repeat these compilations at once, and delay the first requests.
   */
  private static final String PROFILE_ONLY = " -XX:TieredStopAtLevel=3";

  /**
   * A client agent gets as many requests within seconds of training as otherwise in days. With this
   * option, only the hottest methods are marked for compilation at each start.
   */
  private static final String HOTTEST_ONLY = " -XX:CompileThresholdScaling=10";

  private final Path launcher;
  private final Path directory;
  private final PrivateDefinitions definitions = new PrivateDefinitions();
  private final int httpPort = Ports.free();
  private final int dnsPort = Ports.free();
  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();
  private final TrainedClientAgent clientAgent;
  private final SecondServer second;
  private final HttpClient client = HttpClient.newHttpClient();
  private final Process process;

  /**
   * Starts the agent.
   *
   * @param home of the distribution
   * @param directory for the data and the logs of the agent; is created
   * @param recorded directory for the caches that are recorded from this agent and its client
   *     agent; null to start this agent alone and record nothing
   */
  TrainedAgent(Path home, Path directory, @Nullable Path recorded) throws IOException {
    this.launcher = home.toAbsolutePath().resolve("bin").resolve("discovery");
    this.directory = directory.toAbsolutePath();
    Files.createDirectories(directory);
    // Every agent that Puppet installs loads certificates, unless its site opts out.
    TrainingCertificates issuer =
        recorded == null ? null : new TrainingCertificates(directory.resolve("certificates"));
    Path configuration =
        Files.writeString(
            this.directory.resolve("agent.json"),
            "{" + tls(issuer, "training") + "\"node_name\": \"training\"}");
    List<String> arguments =
        List.of(
            "agent",
            "-server",
            "-bootstrap-expect=1",
            "-config-file=" + configuration,
            "-bind=127.0.0.1",
            "-data-dir=" + directory.toAbsolutePath().resolve("data"),
            "-config-dir=" + definitions.directory(),
            "-http-port=" + httpPort,
            "-dns-port=" + dnsPort,
            "-server-port=" + serverPort,
            "-serf-lan-port=" + gossipPort);
    clientAgent =
        new TrainedClientAgent(
            this.directory.resolve("companion"), serverPort, gossipPort, tls(issuer, "companion"));
    second =
        new SecondServer(
            this.directory.resolve("second"), serverPort, gossipPort, tls(issuer, "second"));
    Map<String, String> environment =
        recorded == null
            ? Map.of()
            : Training.recording(
                relative(recorded.resolve(SERVER_CACHE)), PROFILE_ONLY + trainingMain());
    this.process = start(arguments, environment, directory.resolve("agent.log"));
    if (recorded != null) {
      Map<String, String> clientEnvironment =
          Training.recording(relative(recorded.resolve(CLIENT_CACHE)), HOTTEST_ONLY);
      clientAgent.started(
          start(clientAgent.arguments(), clientEnvironment, directory.resolve("companion.log")));
    }
  }

  private static String tls(@Nullable TrainingCertificates issuer, String node) throws IOException {
    return issuer == null ? "" : issuer.configuration(node);
  }

  /** Runtime options that start both servers instead of this one alone. */
  private String trainingMain() {
    return " -m discovery/io.discovery.cli.TrainingCluster " + relative(second.configuration());
  }

  /** The path from the working directory of the processes, without the blanks of the clone's. */
  Path relative(Path file) {
    return directory.relativize(file.toAbsolutePath());
  }

  Path directory() {
    return directory;
  }

  PrivateDefinitions definitions() {
    return definitions;
  }

  int httpPort() {
    return httpPort;
  }

  int dnsPort() {
    return dnsPort;
  }

  /** The client agent of this server, if the caches are recorded. */
  TrainedClientAgent clientAgent() {
    return clientAgent;
  }

  /** The second server in this process, if the caches are recorded. */
  SecondServer second() {
    return second;
  }

  /** Sends a request and returns the body of the response, whatever its status. */
  String http(String method, String path, String body) throws IOException {
    return http(httpPort, method, path, body);
  }

  /** The same for the agent that listens on a port. */
  String http(int port, String method, String path, String body) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(REQUEST_TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Waits until the agent answers and is the leader. */
  void awaitLeader() throws IOException {
    awaitBody("/v1/status/leader", ":");
  }

  /** Repeats a GET request until the body of the response contains a text. */
  void awaitBody(String path, String text) throws IOException {
    awaitBody(httpPort, path, text);
  }

  /** The same for the agent that listens on a port. */
  void awaitBody(int port, String path, String text) throws IOException {
    long deadline = System.nanoTime() + REQUEST_TIMEOUT.toNanos();
    String last = "no answer";
    while (System.nanoTime() < deadline && process.isAlive()) {
      try {
        last = http(port, "GET", path, "");
        if (last.contains(text)) {
          return;
        }
      } catch (IOException e) {
        last = e.toString();
      }
      pause();
    }
    throw new IOException(
        "the training agent did not return \""
            + text
            + "\" for "
            + path
            + ", but: "
            + last
            + "\n"
            + log());
  }

  /** Runs another command with this agent and waits for its end. */
  void command(List<String> arguments, Map<String, String> environment) throws IOException {
    command(arguments, "", environment);
  }

  /** The same for a command with a file as its argument. */
  void command(List<String> arguments, String file) throws IOException {
    command(arguments, file, Map.of());
  }

  private void command(List<String> arguments, String file, Map<String, String> environment)
      throws IOException {
    List<String> all = new ArrayList<>(arguments);
    all.add("-http-addr=127.0.0.1:" + httpPort);
    if (!file.isEmpty()) {
      all.add(file);
    }
    Path log = directory.resolve(arguments.getFirst() + ".log");
    Process command = start(all, environment, log);
    if (!ended(command) || command.exitValue() != 0) {
      command.destroyForcibly();
      throw new IOException("discovery " + all + " failed:\n" + Files.readString(log));
    }
  }

  @Override
  public void close() throws IOException {
    try (definitions) {
      clientAgent.close();
      process.destroy();
      if (!ended(process)) {
        process.destroyForcibly();
        throw new IOException("the training agent did not stop on SIGTERM\n" + log());
      }
    }
  }

  private Process start(List<String> arguments, Map<String, String> environment, Path log)
      throws IOException {
    List<String> line = new ArrayList<>();
    line.add(launcher.toString());
    line.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.directory(directory.toFile()).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    return builder.start();
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("agent.log"));
  }

  static boolean ended(Process process) throws IOException {
    try {
      return process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(Duration.ofMillis(50));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
