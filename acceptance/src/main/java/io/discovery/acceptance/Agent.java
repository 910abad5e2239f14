package io.discovery.acceptance;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An agent process with its directory and ports. */
public final class Agent implements AutoCloseable {
  /** In production an unusable cache only slows the start; here it fails a test that needs one. */
  private static final String CACHE_MODE =
      "false".equals(System.getProperty("start.caches")) ? "" : " -XX:AOTMode=on";

  private final Distribution distribution;
  private final Path directory;
  private final List<String> arguments;
  private final Map<String, String> environment;
  private final int httpPort;
  private final int dnsPort;
  private final Http http;
  private final Dig dig;
  private Process process;

  private Agent(
      Distribution distribution,
      Path directory,
      List<String> arguments,
      Map<String, String> environment,
      int httpPort,
      int dnsPort) {
    this.distribution = distribution;
    this.directory = directory;
    this.arguments = arguments;
    this.environment = environment;
    this.httpPort = httpPort;
    this.dnsPort = dnsPort;
    this.http = new Http(httpPort);
    this.dig = new Dig(dnsPort);
    this.process = launch();
  }

  /** Starts a single server in the datacenter {@code home} and waits until it is ready. */
  public static Agent server(String name) {
    return server(Distribution.directory(name)).ready();
  }

  /** Starts a single server in this directory, with further options. */
  public static Agent server(Path directory, String... more) {
    return server(Distribution.BUILT, directory, List.of(more));
  }

  /** The same from any distribution. */
  public static Agent server(Distribution distribution, Path directory, List<String> more) {
    return server(distribution, directory, more, Map.of());
  }

  /** The same, with further variables in its environment. */
  public static Agent server(
      Distribution distribution,
      Path directory,
      List<String> more,
      Map<String, String> environment) {
    int http = Ports.free();
    int dns = Ports.free();
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-server", "-bootstrap-expect=1", "-bind=127.0.0.1"));
    arguments.addAll(List.of("-node=nodea", "-datacenter=home"));
    arguments.addAll(List.of("-data-dir=" + directory.resolve("data")));
    arguments.addAll(List.of("-config-dir=" + directory.resolve("conf.d")));
    arguments.addAll(List.of("-http-port=" + http, "-dns-port=" + dns));
    arguments.add("-server-port=" + Ports.free());
    arguments.add("-serf-lan-port=" + Ports.free());
    arguments.addAll(more);
    TextFiles.directory(directory.resolve("conf.d"));
    return new Agent(distribution, directory, arguments, environment, http, dns);
  }

  /** Starts an agent with these options, and with free ports for HTTP and DNS. */
  public static Agent withOptions(Path directory, int serverPort, int gossipPort, String... more) {
    int http = Ports.free();
    int dns = Ports.free();
    List<String> arguments = new ArrayList<>(List.of(more));
    arguments.addAll(List.of("-http-port=" + http, "-dns-port=" + dns));
    arguments.addAll(List.of("-server-port=" + serverPort, "-serf-lan-port=" + gossipPort));
    return new Agent(Distribution.BUILT, directory, arguments, Map.of(), http, dns);
  }

  /** Starts an agent whose {@code agent.json} has these keys, a data directory and its ports. */
  public static Agent withKeys(Path directory, int serverPort, int gossipPort, String keys) {
    int http = Ports.free();
    int dns = Ports.free();
    Path definitions = TextFiles.directory(directory.resolve("conf.d"));
    String text =
        """
        {"data_dir": "%s", "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d},
         %s}
        """
            .formatted(directory.resolve("data"), http, dns, serverPort, gossipPort, keys);
    Path file = TextFiles.write(directory.resolve("agent.json"), text);
    return of(directory, http, dns, "-config-file=" + file, "-config-dir=" + definitions);
  }

  /** Starts an agent whose arguments, or the files they name, configure these ports. */
  public static Agent of(Path directory, int httpPort, int dnsPort, String... arguments) {
    return of(Distribution.BUILT, directory, httpPort, dnsPort, arguments);
  }

  /** Starts such an agent from another copy of the distribution. */
  public static Agent of(
      Distribution distribution, Path directory, int httpPort, int dnsPort, String... arguments) {
    return new Agent(distribution, directory, List.of(arguments), Map.of(), httpPort, dnsPort);
  }

  /**
   * Starts such an agent as a service manager does.
   *
   * @param state the unit's StateDirectory=
   */
  public static Agent ofUnit(
      Path directory, Path state, int httpPort, int dnsPort, String... arguments) {
    // Nothing listens there; the agent must tolerate that.
    String socket = directory.resolve("notify").toString();
    Map<String, String> environment =
        Map.of("NOTIFY_SOCKET", socket, "STATE_DIRECTORY", state.toString());
    return new Agent(
        Distribution.BUILT, directory, List.of(arguments), environment, httpPort, dnsPort);
  }

  /** Starts such an agent with options for the Java runtime. */
  public static Agent withJavaOptions(
      String options, Path directory, int httpPort, int dnsPort, String... arguments) {
    Map<String, String> environment = Map.of("DISCOVERY_JAVA_OPTS", CACHE_MODE + " " + options);
    return new Agent(
        Distribution.BUILT, directory, List.of(arguments), environment, httpPort, dnsPort);
  }

  /** Waits until the agent answers and has a leader. */
  public Agent ready() {
    Eventually.awaitTrue(
        "the agent answers and has a leader; its log is in " + log(),
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("the agent ended: " + logged());
          }
          return http.get("/v1/status/leader").body().contains(":");
        });
    return this;
  }

  /** Starts the agent again after its process has ended. */
  public Agent start() {
    process = launch();
    return this;
  }

  /** Returns a client of the agent's HTTP API. */
  public Http http() {
    return http;
  }

  /** Returns a client of the agent's DNS. */
  public Dig dig() {
    return dig;
  }

  /** Returns the port of the HTTP API. */
  public int httpPort() {
    return httpPort;
  }

  /** Returns the port of the DNS server. */
  public int dnsPort() {
    return dnsPort;
  }

  /** Returns the id of its node. */
  public String id() throws IOException {
    return http.json("/v1/agent/self").get("Config").get("NodeID").text();
  }

  /** Returns the ids of the servers that vote. */
  public List<String> voters() throws IOException {
    Json servers = http.json("/v1/operator/raft/configuration").get("Servers");
    return servers.select("Voter", "true").texts("ID");
  }

  /** Returns the process, which is the Java runtime itself. */
  public Process process() {
    return process;
  }

  /** Returns another verb of the command, addressed to this agent. */
  public Command command(String... words) {
    return distribution.command(words).with("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + httpPort);
  }

  /** Returns the directory of the service definitions. */
  public Path definitions() {
    return directory.resolve("conf.d");
  }

  /** Writes a definition as tools do: to a temporary file that is then renamed. */
  public Path drop(String name, String text) {
    Path aside = TextFiles.write(definitions().resolve("." + name + ".new"), text);
    Path file = definitions().resolve(name);
    return Unchecked.get(() -> Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE));
  }

  /** Deletes a definition. */
  public void remove(String name) {
    Unchecked.run(() -> Files.delete(definitions().resolve(name)));
  }

  /** Returns the complete log. */
  public String logged() {
    return TextFiles.read(log());
  }

  /** Sends the process a signal, named without SIG. */
  public void signal(String name) {
    Command.of("kill", "-" + name, "" + process.pid()).check();
  }

  /** Kills the process with SIGKILL, as a power failure would. */
  public void kill() {
    process.destroyForcibly();
    awaitEnd();
  }

  /** Waits until the process has ended and returns how long that took. */
  public Duration awaitEnd() {
    long begun = System.nanoTime();
    if (!Unchecked.get(() -> process.waitFor(Eventually.TIMEOUT))) {
      process.destroyForcibly();
      throw new AssertionError("the agent does not end: " + logged());
    }
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      process.destroy();
      awaitEnd();
    }
  }

  private Path log() {
    return directory.resolve("agent.log");
  }

  private Process launch() {
    List<String> line = new ArrayList<>();
    line.add(distribution.launcher().toString());
    line.add("agent");
    line.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.directory(directory.toFile());
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    builder.environment().merge("DISCOVERY_JAVA_OPTS", CACHE_MODE, String::concat);
    builder.environment().putAll(environment);
    return Unchecked.get(builder::start);
  }
}
