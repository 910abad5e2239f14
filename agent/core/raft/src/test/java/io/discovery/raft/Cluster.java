package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Servers, their disks and the network between them, on virtual time and with all randomness from
 * one seed. After every step the properties of the Raft paper's figure 3 are checked.
 */
final class Cluster {
  static final long MILLI = 1_000_000L;
  static final Timing TIMING = new Timing(100 * MILLI, 20 * MILLI);

  /** So small that each run includes snapshots, and followers that need one. */
  static final Limits LIMITS = new Limits(12, 4_000, 25, 8_000, 48);

  /** The probability of each fault, per thousand. */
  record Faults(int loss, int duplication, int longDelay, int slowDisk) {
    static final Faults NONE = new Faults(0, 0, 0, 0);
    static final Faults ALL = new Faults(50, 30, 60, 100);
  }

  final World world = new World(0, false);
  final SplittableRandom random;
  final Map<UUID, Server> servers = new HashMap<>();
  final List<UUID> ids = new ArrayList<>();
  final RaftProperties properties = new RaftProperties();
  Faults faults = Faults.NONE;
  long steps;

  /** Sees each message that a server sends. */
  Consumer<Message> observer = _ -> {};

  private final Set<String> cut = new HashSet<>();

  private long nextProposal;

  Cluster(int size, long seed) {
    random = new SplittableRandom(seed);
    for (int i = 1; i <= size; i++) {
      ids.add(new UUID(0, i));
    }
    Configuration initial = Configuration.of(ids);
    for (UUID id : ids) {
      servers.put(id, new Server(this, id, initial));
    }
    ids.forEach(id -> server(id).start());
  }

  /** Starts a server that belongs to no cluster yet. */
  Server join() {
    UUID id = new UUID(0, ids.size() + 1L);
    Server server = new Server(this, id, Configuration.NONE);
    ids.add(id);
    servers.put(id, server);
    server.start();
    return server;
  }

  Server server(UUID id) {
    Server server = servers.get(id);
    if (server == null) {
      throw new IllegalArgumentException("no such server");
    }
    return server;
  }

  /** The server with this number, from 0. */
  Server server(int i) {
    return server(ids.get(i));
  }

  /** Runs the cluster for this long. */
  void run(long nanos) {
    world.runUntil(world.now() + nanos);
  }

  /** Runs the cluster until the condition holds, or fails after a virtual minute. */
  void until(String what, BooleanSupplier condition) {
    long deadline = world.now() + 60_000 * MILLI;
    while (!condition.getAsBoolean()) {
      if (world.now() > deadline) {
        throw new AssertionError("not within a minute: " + what);
      }
      run(5 * MILLI);
    }
  }

  void post(Message message) {
    observer.accept(message);
    if (chance(faults.loss())) {
      return;
    }
    deliver(message);
    if (chance(faults.duplication())) {
      deliver(message);
    }
  }

  private void deliver(Message message) {
    long delay = MILLI / 2 + random.nextLong(MILLI);
    if (chance(faults.longDelay())) {
      delay += random.nextLong(150 * MILLI);
    }
    world.after(
        delay,
        () -> {
          Server to = server(message.to());
          if (to.up() && !cut.contains(message.from() + ">" + message.to())) {
            to.step(new Input.Received(message));
          }
        });
  }

  boolean chance(int inThousand) {
    return random.nextInt(1000) < inThousand;
  }

  /** Drops all messages from one server to the other. */
  void cut(UUID from, UUID to) {
    cut.add(from + ">" + to);
  }

  /** Drops all messages from and to the server. */
  void isolate(UUID id) {
    for (UUID other : ids) {
      cut(id, other);
      cut(other, id);
    }
  }

  void healNetwork() {
    cut.clear();
  }

  /** Proposes a command at a server. Returns the number that is its payload. */
  long propose(Server to) {
    long id = nextProposal++;
    to.step(new Input.Propose(List.of(new Proposal(id, bytes(id)))));
    return id;
  }

  long read(Server at) {
    return read(at, chance(500) ? ReadConsistency.LEASE : ReadConsistency.QUORUM);
  }

  long read(Server at, ReadConsistency consistency) {
    long id = nextProposal++;
    properties.readBegins(id);
    at.step(new Input.Read(List.of(id), consistency));
    return id;
  }

  /** Requests a change of members at a server. */
  long change(Server at, MemberChange change) {
    long id = nextProposal++;
    at.step(new Input.Change(id, change));
    return id;
  }

  static byte[] bytes(long id) {
    return ByteBuffer.allocate(8).putLong(id).array();
  }

  /** The leader of the latest term among the running servers, or null. */
  @Nullable Server leader() {
    Server found = null;
    for (UUID id : ids) {
      Server each = server(id);
      if (each.up()
          && each.status().leads()
          && (found == null || found.status().term() < each.status().term())) {
        found = each;
      }
    }
    return found;
  }

  /** Waits for a leader that has committed an entry of its term. */
  Server elect() {
    until(
        "a leader",
        () -> {
          Server leader = leader();
          return leader != null && leader.committedOwnTerm();
        });
    return Objects.requireNonNull(leader());
  }
}
