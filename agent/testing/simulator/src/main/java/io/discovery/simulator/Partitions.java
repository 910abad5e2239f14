package io.discovery.simulator;

import io.discovery.raft.Message;
import io.discovery.world.Network;
import io.discovery.world.NetworkConditions;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Network faults between servers, one at a time, and between clients and servers. */
final class Partitions {
  private static final int MAX_BAD_FACTOR = 4;

  private final Cluster cluster;
  private final World world;
  private final RandomSource random;
  private final Network<Message> network;
  private long made;

  Partitions(Cluster cluster) {
    this.cluster = cluster;
    world = cluster.world;
    random = world.random();
    network = cluster.network;
  }

  /** Ends all faults between servers. */
  void heal() {
    made++;
    network.heal();
    network.conditions(NetworkConditions.GOOD);
  }

  /** Ends the current fault and begins another one for this time. */
  private void begin(String what, long nanos) {
    heal();
    cluster.coverage.add(Coverage.Counter.PARTITIONS);
    world.log(() -> "network: %s for %d ms".formatted(what, nanos / 1_000_000));
    long mine = made;
    world.after(
        nanos,
        () -> {
          if (made == mine) {
            world.log(() -> "network: repaired");
            heal();
          }
        });
  }

  /** Cuts a server off from all others, in both directions. */
  void isolate(Server server, long nanos) {
    begin("s" + server.slot + " isolated", nanos);
    if (server.leads()) {
      cluster.coverage.add(Coverage.Counter.ISOLATED_LEADERS);
    }
    network.isolate(Set.of(server.slot));
  }

  /** Divides the servers into two random sides. */
  void twoSides(long nanos) {
    Set<Integer> side = new HashSet<>();
    for (Server each : cluster.servers) {
      if (random.nextBoolean()) {
        side.add(each.slot);
      }
    }
    begin("side " + side, nanos);
    network.isolate(side);
  }

  /** Divides the servers into two sides, except for one server that is connected to both. */
  void bridge(long nanos) {
    List<Server> all = cluster.servers;
    int middle = random.of(all).slot;
    begin("bridge s" + middle, nanos);
    List<Integer> one = new ArrayList<>();
    List<Integer> other = new ArrayList<>();
    for (Server each : all) {
      if (each.slot != middle) {
        (random.nextBoolean() ? one : other).add(each.slot);
      }
    }
    for (int a : one) {
      for (int b : other) {
        cut(a, b);
      }
    }
  }

  /** Cuts the connections between one server and some others. */
  void cutSome(Server one, List<Server> others, long nanos) {
    begin("s" + one.slot + " cut off from some servers", nanos);
    for (Server each : others) {
      cut(one.slot, each.slot);
    }
  }

  private void cut(int a, int b) {
    network.cut(a, b);
    network.cut(b, a);
  }

  /** Cuts the connections of a server in one direction. */
  void oneWay(Server server, long nanos) {
    boolean inbound = random.nextBoolean();
    begin("s" + server.slot + (inbound ? " receives little" : " reaches few"), nanos);
    for (Server each : cluster.servers) {
      if (each != server && !random.oneIn(4)) {
        if (inbound) {
          network.cut(each.slot, server.slot);
        } else {
          network.cut(server.slot, each.slot);
        }
      }
    }
  }

  /** Messages are lost, delayed, duplicated and reordered. */
  void badConditions(long nanos) {
    begin("bad conditions", nanos);
    NetworkConditions bad = NetworkConditions.BAD;
    int factor = 1 + random.below(MAX_BAD_FACTOR);
    network.conditions(
        new NetworkConditions(
            bad.lossPermille() * factor,
            bad.duplicatePermille() * factor,
            bad.latePermille() * factor,
            bad.minNanos(),
            bad.maxNanos() * factor));
  }

  /** Cuts the connection between a client and a server in one or both directions. */
  void clientConnection(int client, Server server, long nanos) {
    cluster.coverage.add(Coverage.Counter.CUTS);
    Network<Call> clientNetwork = cluster.clientNetwork;
    if (random.oneIn(3)) {
      clientNetwork.conditions(NetworkConditions.BAD.ofConnections());
    }
    boolean out = random.nextBoolean();
    if (out) {
      clientNetwork.cut(client, server.slot);
    }
    if (!out || random.nextBoolean()) {
      clientNetwork.cut(server.slot, client);
    }
    world.after(
        nanos,
        () -> {
          clientNetwork.heal();
          clientNetwork.conditions(NetworkConditions.GOOD);
        });
  }

  void endFaults() {
    heal();
    cluster.clientNetwork.heal();
    cluster.clientNetwork.conditions(NetworkConditions.GOOD);
  }
}
