package io.discovery.api.http;

import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@code near=NODE}: sorts a list by the round trip time that this agent expects between that node
 * and each element. Nodes with unknown coordinates come last, in their usual order.
 */
public final class NearSort {
  /** Stands for the node whose agent received the request. */
  public static final String AGENT = "_agent";

  /** Keeps the usual order. */
  static final NearSort NONE = new NearSort("", Map.of());

  private final @Nullable Coordinate from;
  private final Map<String, Coordinate> coordinates;

  /**
   * @param node node from which distances are measured, in any letter case; if its coordinate is
   *     unknown, the order does not change
   * @param coordinates coordinates by node name
   */
  public NearSort(String node, Map<String, Coordinate> coordinates) {
    from =
        coordinates.entrySet().stream()
            .filter(each -> each.getKey().equalsIgnoreCase(node))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(null);
    this.coordinates = coordinates;
  }

  /** The nodes of a registry. */
  public Collection<NodeEntry> nodes(Registry registry) {
    return sorted(registry.nodes().values(), each -> each.node().value().name());
  }

  /** Instances of a service. */
  public Collection<Instance> sorted(Collection<Instance> instances) {
    return sorted(instances, each -> each.node().value().name());
  }

  private <T> Collection<T> sorted(Collection<T> all, Function<T, String> node) {
    Coordinate origin = from;
    if (origin == null) {
      return all;
    }
    Map<String, Long> nanos = new HashMap<>();
    List<T> sorted = new ArrayList<>(all);
    sorted.sort(
        Comparator.comparingLong(
            each -> nanos.computeIfAbsent(node.apply(each), name -> nanosTo(origin, name))));
    return sorted;
  }

  private long nanosTo(Coordinate origin, String node) {
    Coordinate other = coordinates.get(node);
    return other == null ? Long.MAX_VALUE : CoordinateSpace.nanosBetween(origin, other);
  }
}
