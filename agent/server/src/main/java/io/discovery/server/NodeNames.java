package io.discovery.server;

import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.FoldedNames;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Keeps a second machine with the name of a living member, such as a clone, from overwriting that
 * member's node. Gossip decides who has a name. Any thread.
 */
public final class NodeNames {
  /** A machine that has only changed its address has replaced its old member by then. */
  private static final long LASTING_NANOS = Duration.ofSeconds(30).toNanos();

  /** A refused agent tries again within 5 s. */
  private static final long OVER_NANOS = Duration.ofSeconds(15).toNanos();

  private record Refusals(long first, long last) {}

  private final LongSupplier clock;

  /** By the folded name of a member. */
  private final Map<String, Refusals> refused = new TreeMap<>();

  private volatile Map<String, InetAddress> living = Map.of();

  public NodeNames(LongSupplier clock) {
    this.clock = clock;
  }

  /** Sets the addresses of the members that are alive, even if suspected, by their folded names. */
  public void found(Map<String, InetAddress> members) {
    living = members;
  }

  /**
   * Checks a command of a client agent.
   *
   * @throws CommandFailure if it registers its own node, and another machine has that name
   */
  void check(String agent, Command command) {
    if (!(command instanceof Command.Register c)
        || c.keepNode()
        || c.node().id().isEmpty()
        || !c.node().name().equalsIgnoreCase(agent)) {
      return;
    }
    String name = FoldedNames.fold(agent);
    InetAddress holder = living.get(name);
    if (holder != null && !holder.equals(Addresses.literal(c.node().address()))) {
      record(name, clock.getAsLong());
      throw new CommandFailure(
          CommandFailure.Kind.REFUSED,
          "the machine at %s already has the node name \"%s\"; set another node_name"
              .formatted(holder.getHostAddress(), name));
    }
  }

  private synchronized void record(String name, long now) {
    refused.merge(name, new Refusals(now, now), (old, _) -> new Refusals(old.first(), now));
  }

  /** Returns the names that a second machine keeps claiming, sorted. Called every few seconds. */
  public synchronized List<String> duplicates() {
    long now = clock.getAsLong();
    refused.values().removeIf(each -> now - each.last() > OVER_NANOS);
    return refused.entrySet().stream()
        .filter(each -> each.getValue().last() - each.getValue().first() >= LASTING_NANOS)
        .map(Map.Entry::getKey)
        .toList();
  }
}
