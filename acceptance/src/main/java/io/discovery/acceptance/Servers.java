package io.discovery.acceptance;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The servers of one cluster, each with its own address: 127.0.0.1, 127.0.0.2 … */
public final class Servers implements AutoCloseable {
  private final Path directory;
  private final int slots;
  private final int expect;
  private final IntFunction<String> more;
  private final List<String> options;
  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();
  private final List<Agent> running = new ArrayList<>();
  private final List<Agent> clients = new ArrayList<>();
  private HostNetwork network = HostNetwork.LOOPBACK;
  private String timing = "\"session_ttl_min\": \"500ms\",";
  private boolean withoutJoin;
  private boolean units;
  private String javaOptions = "";

  /**
   * Creates a cluster without starting any server.
   *
   * @param slots maximum number of servers; each server is configured with the addresses of all
   * @param expect number of servers that form the cluster
   */
  public Servers(String name, int slots, int expect) {
    this(name, slots, expect, _ -> "\"log_level\": \"info\"");
  }

  /**
   * Creates a cluster with further configuration.
   *
   * @param more further configuration keys by slot, from 1 on
   * @param options command-line options of each agent
   */
  public Servers(String name, int slots, int expect, IntFunction<String> more, String... options) {
    this.more = more;
    this.options = List.of(options);
    this.directory = Distribution.directory(name);
    this.slots = slots;
    this.expect = expect;
  }

  /** Runs the servers on another network than the loopback; call before the first start. */
  public Servers on(HostNetwork another) {
    network = another;
    return this;
  }

  /** Omits the other servers' addresses from the configurations; call before the first start. */
  public Servers withoutJoin() {
    withoutJoin = true;
    return this;
  }

  /** Starts the servers as a service manager does; call before the first start. */
  public Servers asUnits() {
    units = true;
    return this;
  }

  /** Gives the servers options for the Java runtime; call before the first start. */
  public Servers withJavaOptions(String given) {
    javaOptions = given;
    return this;
  }

  /** Multiplies the timeouts between servers; call before the first start. */
  public Servers withRaftMultiplier(int times) {
    timing += "\"performance\": {\"raft_multiplier\": " + times + "},";
    return this;
  }

  /** Leaves all timeouts at the defaults of the product; call before the first start. */
  public Servers withDefaultTiming() {
    timing = "";
    return this;
  }

  /** Starts the next server, configured by its file alone. */
  public Agent start() {
    int slot = running.size() + 1;
    int http = Ports.free();
    int dns = Ports.free();
    Path own = directory.resolve("server" + slot);
    String keys =
        "\"server\": true, \"bootstrap_expect\": %d, \"advertise_addr\": \"%s\", %s %s"
            .formatted(expect, network.address(slot), timing, more.apply(slot));
    configure(own, slot, http, dns, keys);
    Distribution there = network.distribution(slot);
    List<String> arguments = new ArrayList<>(options);
    arguments.add("-config-file=" + own.resolve("agent.json"));
    String[] line = arguments.toArray(String[]::new);
    Agent started =
        units
            ? Agent.ofUnit(own, own, http, dns, line)
            : javaOptions.isEmpty()
                ? Agent.of(there, own, http, dns, line)
                : Agent.withJavaOptions(javaOptions, own, http, dns, line);
    running.add(started);
    return started;
  }

  /** Starts this many servers, and waits until all have a leader. */
  public void formCluster(int count) {
    for (int i = 0; i < count; i++) {
      start();
    }
    running.forEach(Agent::ready);
  }

  /** Starts a client agent of these servers, with this node name. */
  public Agent client(String node) {
    return client(node, "\"log_level\": \"info\"");
  }

  /** Starts a client agent with further configuration keys. */
  public Agent client(String node, String keys) {
    int slot = slots + clients.size() + 1;
    int http = Ports.free();
    int dns = Ports.free();
    Path own = directory.resolve(node);
    configure(own, slot, http, dns, keys);
    Agent started =
        Agent.of(
            network.distribution(slot),
            own,
            http,
            dns,
            "-config-file=" + own.resolve("agent.json"),
            "-config-dir=" + own.resolve("conf.d"));
    clients.add(started);
    return started;
  }

  private String addresses() {
    return IntStream.rangeClosed(1, withoutJoin ? 0 : slots)
        .mapToObj(slot -> '"' + network.address(slot) + '"')
        .collect(Collectors.joining(", "));
  }

  /** Writes agent.json into a directory, whose name is that of the node. */
  private void configure(Path own, int slot, int http, int dns, String keys) {
    String text =
        """
        {
          "retry_join": [%s], "bind_addr": "%s", "node_name": "%s", "datacenter": "home",
          "data_dir": "%s/data",
          "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d},
          %s
        }
        """
            .formatted(
                addresses(),
                network.address(slot),
                own.getFileName(),
                own,
                http,
                dns,
                serverPort,
                gossipPort,
                keys);
    TextFiles.directory(own.resolve("conf.d"));
    TextFiles.write(own.resolve("agent.json"), text);
    network.open(slot, http, dns);
  }

  /** Returns the gossip port. */
  public int gossipPort() {
    return gossipPort;
  }

  /** Returns all started servers in order. */
  public List<Agent> all() {
    return List.copyOf(running);
  }

  /** Returns the port for connections between servers. */
  public int serverPort() {
    return serverPort;
  }

  /** Returns the data directory of the server at that slot, counted from 0. */
  public Path data(int slot) {
    return directory.resolve("server" + (slot + 1)).resolve("data");
  }

  /** Deletes all data of the stopped server at that slot. */
  public void wipe(int slot) {
    Command.of("rm", "-r", data(slot).toString()).check();
  }

  /** Returns the leader, as reported by the first server that has one; waits for an election. */
  public Agent leader() {
    return running.get(Eventually.await("a leader", this::leaderSlot, found -> found >= 0));
  }

  private int leaderSlot() throws IOException {
    for (Agent each : running) {
      if (each.process().isAlive()) {
        String address = each.http().json("/v1/status/leader").text();
        for (int slot = 1; slot <= running.size(); slot++) {
          if (address.equals(network.address(slot) + ":" + serverPort)) {
            return slot - 1;
          }
        }
      }
    }
    return -1;
  }

  @Override
  public void close() {
    clients.forEach(Agent::close);
    running.forEach(Agent::close);
  }
}
