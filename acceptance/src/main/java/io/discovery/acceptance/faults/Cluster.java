package io.discovery.acceptance.faults;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Servers and client agents with methods that inject faults. Slots are counted from 1, servers
 * first.
 */
final class Cluster implements AutoCloseable {
  /** Bytes; more than a log reserves at a time, less than the maximum size of a value. */
  private static final int LARGE = 300_000;

  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

  private final int size;
  private final List<Integer> slots;
  private final Namespaces network;
  private final Servers servers;
  private final List<Agent> clients = new ArrayList<>();
  private final List<SmallDisk> disks = new ArrayList<>();
  private final Set<Integer> paused = new TreeSet<>();
  private final Set<Integer> dead = new TreeSet<>();

  /**
   * Creates a cluster without starting any agent.
   *
   * @param expect number of servers that form the cluster
   */
  Cluster(String name, int size, int expect) {
    this(name, size, expect, 0);
  }

  /**
   * Creates a cluster with client agents.
   *
   * @param clients maximum number of client agents
   */
  Cluster(String name, int size, int expect, int clients) {
    this.size = size;
    slots = IntStream.rangeClosed(1, size + clients).boxed().toList();
    network = new Namespaces(slots.size());
    // Client agents without certificates are admitted by their addresses.
    String trusted =
        IntStream.rangeClosed(size + 1, size + clients)
            .mapToObj(slot -> '"' + network.address(slot) + '"')
            .collect(Collectors.joining(", "));
    servers =
        new Servers(
                name, size, expect, _ -> "\"access\": {\"trusted_addresses\": [" + trusted + "]}")
            .on(network);
  }

  /** Starts all servers. */
  void start() {
    for (int slot = 1; slot <= size; slot++) {
      disks.add(new SmallDisk(servers.data(slot - 1)));
      servers.start();
    }
  }

  /** Starts the next client agent, with this node name. */
  Agent client(String node) {
    Agent started = servers.client(node);
    clients.add(started);
    return started;
  }

  /** Returns all servers in order. */
  List<Agent> servers() {
    return servers.all();
  }

  Agent at(int slot) {
    return slot > size ? clients.get(slot - size - 1) : servers.all().get(slot - 1);
  }

  /** Returns the slot of the leader; waits for an election. */
  int leader() {
    return servers.all().indexOf(servers.leader()) + 1;
  }

  /** Partitions the network: only agents of the same group reach each other. Groups may overlap. */
  void split(List<Integer> one, List<Integer> other) {
    network.lose(Losses.between(slots.size(), List.of(one, other)));
  }

  /** Partitions the servers at random into a majority and a minority. */
  void halve() {
    List<Integer> all = shuffled();
    int half = all.size() / 2;
    split(all.subList(0, half), all.subList(half, all.size()));
  }

  /** Partitions the servers at random into two halves that share one server. */
  void bridge() {
    List<Integer> all = shuffled();
    int half = all.size() / 2;
    split(all.subList(0, half + 1), all.subList(half, all.size()));
  }

  private List<Integer> shuffled() {
    List<Integer> all = new ArrayList<>(slots);
    Collections.shuffle(all);
    return all;
  }

  /** Drops all packets to and from a server. */
  void isolate(int slot) {
    split(List.of(slot), slots.stream().filter(each -> each != slot).toList());
  }

  /** Drops all packets to a server; its own packets arrive. */
  void dropInbound(int slot) {
    network.lose(Losses.to(slots.size(), slot));
  }

  /** Drops all packets from a server; it still receives. */
  void dropOutbound(int slot) {
    dropOutbound(slot, Losses.ALL);
  }

  /** Drops this percentage of the packets from a server; it receives everything. */
  void dropOutbound(int slot, int percent) {
    network.lose(Losses.from(slots.size(), slot, percent));
  }

  /** Drops this percentage of all packets. */
  void lose(int percent) {
    network.lose(Losses.of(slots.size(), percent));
  }

  /** Stops a process with SIGSTOP; the process cannot notice the pause. */
  void pause(int slot) {
    if (!dead.contains(slot)) {
      at(slot).signal("STOP");
      paused.add(slot);
    }
  }

  /** Kills an agent with SIGKILL. */
  void kill(int slot) {
    at(slot).kill();
    dead.add(slot);
    paused.remove(slot);
  }

  /** Kills all servers with SIGKILL. */
  void killAll() {
    slots.subList(0, size).forEach(this::kill);
  }

  /** Fills the disk of a server. */
  void fillDisk(int slot) {
    disks.get(slot - 1).fill();
    useUpReserve(new Http(at(slot).httpPort(), SHORT_TIMEOUT));
  }

  /**
   * A log reserves space in advance, so the leader notices a full disk only when the reserve is
   * used up.
   */
  private static void useUpReserve(Http server) {
    try {
      var _ = server.put("/v1/kv/large", "x".repeat(LARGE));
    } catch (IOException e) {
      // The result does not matter here; other clients check it.
    }
  }

  /** Ends all faults. */
  void heal() {
    network.lose(Losses.NONE);
    disks.forEach(SmallDisk::free);
    paused.forEach(slot -> at(slot).signal("CONT"));
    paused.clear();
    dead.forEach(slot -> at(slot).start());
    dead.clear();
  }

  @Override
  public void close() {
    // No other agent is left to receive a leave message, and sending one takes two seconds each.
    clients.forEach(Agent::kill);
    heal();
    servers.close();
    disks.forEach(SmallDisk::close);
    network.close();
  }
}
