package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Servers, their disks and the network between them, on virtual time, for tests of timing. Random
 * faults and the properties of the Raft paper's figure 3 are the matter of the simulator.
 */
final class Cluster {
  static final long MILLI = 1_000_000L;
  static final Timing TIMING = new Timing(100 * MILLI, 20 * MILLI);

  /** So small that each run includes snapshots, and followers that need one. */
  static final Limits LIMITS = new Limits(12, 4_000, 25, 8_000, 48);

  final World world = new World(0, false);
  final SplittableRandom random;
  final Map<UUID, Server> servers = new HashMap<>();
  final List<UUID> ids = new ArrayList<>();

  /** Sees each message that a server sends. */
  Consumer<Message> observer = _ -> {};

  private long nextProposal;

  Cluster(int size, long seed) {
    random = new SplittableRandom(seed);
    for (int i = 1; i <= size; i++) {
      ids.add(new UUID(0, i));
    }
    ids.forEach(id -> servers.put(id, new Server(this, id, Configuration.of(ids))));
    ids.forEach(id -> server(id).start());
  }

  Server server(UUID id) {
    return Objects.requireNonNull(servers.get(id));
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
    long delay = MILLI / 2 + random.nextLong(MILLI);
    world.after(delay, () -> server(message.to()).step(new Input.Received(message)));
  }

  /** Proposes a command at a server. Returns the number that is its payload. */
  long propose(Server to) {
    long id = nextProposal++;
    to.step(new Input.Propose(List.of(new Proposal(id, bytes(id)))));
    return id;
  }

  long read(Server at, ReadConsistency consistency) {
    long id = nextProposal++;
    at.step(new Input.Read(List.of(id), consistency));
    return id;
  }

  static byte[] bytes(long id) {
    return ByteBuffer.allocate(8).putLong(id).array();
  }

  /** The number that is a command's payload. */
  static long command(Entry entry) {
    return ByteBuffer.wrap(entry.payload()).getLong();
  }

  /** The leader of the latest term among the running servers, or null. */
  @Nullable Server leader() {
    return servers.values().stream()
        .filter(each -> each.up() && each.status().leads())
        .max(Comparator.comparingLong(each -> each.status().term()))
        .orElse(null);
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
