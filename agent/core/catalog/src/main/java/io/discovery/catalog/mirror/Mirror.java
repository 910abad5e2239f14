package io.discovery.catalog.mirror;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Compares the catalog with Consul's. The commands of one step are independent of each other; steps
 * are repeated until one returns none. Belongs to one thread and one term of a leader.
 */
public final class Mirror {
  /** Nodes that have left Consul, with the time at which that was noticed. */
  private final Map<String, Long> leftAt = new HashMap<>();

  /**
   * The mirrored part of a catalog.
   *
   * @param outdatedSince the oldest time in a marker, ms since the epoch; empty if none has one
   */
  public record Summary(int markers, int instances, OptionalLong outdatedSince) {}

  /**
   * Returns the commands that make the catalog follow Consul's.
   *
   * @param now by a monotonic clock, ns
   * @param consul its nodes by folded name
   * @param handover how long the entries of a Consul agent that has left stay as they are
   */
  public List<Command> follow(
      long now, Registry registry, Map<String, ConsulNode> consul, Duration handover) {
    List<Command> commands = new ArrayList<>();
    consul.forEach(
        (name, theirs) -> commands.addAll(NodeCopy.of(theirs, registry.nodes().get(name))));
    Map<String, Long> absent = new HashMap<>();
    registry
        .nodes()
        .forEach((name, ours) -> {
          List<Versioned<Check>> markers = consul.containsKey(name) ? List.of() : markers(ours);
          if (markers.isEmpty()) {
            return;
          }
          long since = leftAt.getOrDefault(name, now);
          absent.put(name, since);
          boolean hadAgent = markers.stream().anyMatch(m -> Mirrored.isOfAgent(m.value()));
          commands.addAll(
              hadAgent && now - since < handover.toNanos()
                  ? NodeCopy.left(ours, markers)
                  : NodeCopy.removal(ours, markers));
        });
    leftAt.clear();
    leftAt.putAll(absent);
    return commands;
  }

  /** Whether {@link #follow} will return further commands when time has passed. */
  public boolean isWaiting() {
    return !leftAt.isEmpty();
  }

  /**
   * Returns the commands that record in every marker that its entry is out of date.
   *
   * @param since when Consul was last read, ms since the epoch; a marker keeps an earlier time
   */
  public static List<Command> outdate(Registry registry, long since) {
    List<Command> commands = new ArrayList<>();
    for (NodeEntry node : registry.nodes().values()) {
      for (Versioned<Check> marker : markers(node)) {
        if (Mirrored.outdatedSince(marker.value()).isEmpty()) {
          commands.add(NodeCopy.replaced(node, marker, Mirrored.outdated(marker.value(), since)));
        }
      }
    }
    return commands;
  }

  /** Returns the commands that remove everything that is mirrored. */
  public static List<Command> remove(Registry registry) {
    List<Command> commands = new ArrayList<>();
    registry.nodes().values().forEach(n -> commands.addAll(NodeCopy.removal(n, markers(n))));
    return commands;
  }

  public static Summary summary(Registry registry) {
    List<Check> all = new ArrayList<>();
    registry.nodes().values().forEach(node -> markers(node).forEach(m -> all.add(m.value())));
    return new Summary(
        all.size(),
        (int) all.stream().filter(each -> !each.serviceId().isEmpty()).count(),
        all.stream().flatMapToLong(each -> Mirrored.outdatedSince(each).stream()).min());
  }

  static List<Versioned<Check>> markers(NodeEntry node) {
    List<Versioned<Check>> found = new ArrayList<>();
    for (Versioned<Check> check : node.checks().values()) {
      if (Mirrored.isMarker(check.value())) {
        found.add(check);
      }
    }
    return found;
  }
}
