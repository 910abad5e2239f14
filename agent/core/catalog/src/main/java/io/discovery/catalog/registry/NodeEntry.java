package io.discovery.catalog.registry;

import io.discovery.catalog.values.Versioned;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A node with its services and checks.
 *
 * @param services by id
 * @param checks by id
 * @param index last change of the node, its services or its checks, but not of its coordinate
 * @param coordinate its coordinate, if known
 * @param bytes approximate memory of the node, its services and checks ({@link EntrySize}). It is
 *     updated with each change, because a node can have thousands of services.
 */
public record NodeEntry(
    Versioned<Node> node,
    PSortedMap<String, Versioned<Service>> services,
    PSortedMap<String, Versioned<Check>> checks,
    long index,
    @Nullable NodeCoordinate coordinate,
    long bytes) {

  public static NodeEntry fresh(Versioned<Node> node, long index) {
    return new NodeEntry(
        node, TreePMap.empty(), TreePMap.empty(), index, null, EntrySize.bytes(node));
  }

  public NodeEntry withNode(Versioned<Node> next, long at) {
    return new NodeEntry(next, services, checks, at, coordinate, sizeWith(node, next));
  }

  /** Adds the service, or replaces the one with its id. */
  public NodeEntry withService(Versioned<Service> next, long at) {
    String id = next.value().id();
    long size = sizeWith(services.get(id), next);
    return new NodeEntry(node, services.plus(id, next), checks, at, coordinate, size);
  }

  public NodeEntry withoutService(String id, long at) {
    long size = sizeWith(services.get(id), null);
    return new NodeEntry(node, services.minus(id), checks, at, coordinate, size);
  }

  /** Adds the check, or replaces the one with its id. */
  public NodeEntry withCheck(Versioned<Check> next, long at) {
    String id = next.value().id();
    long size = sizeWith(checks.get(id), next);
    return new NodeEntry(node, services, checks.plus(id, next), at, coordinate, size);
  }

  public NodeEntry withoutCheck(String id, long at) {
    long size = sizeWith(checks.get(id), null);
    return new NodeEntry(node, services, checks.minus(id), at, coordinate, size);
  }

  public NodeEntry withCoordinate(@Nullable NodeCoordinate next) {
    return new NodeEntry(node, services, checks, index, next, bytes);
  }

  private long sizeWith(@Nullable Versioned<?> before, @Nullable Versioned<?> after) {
    return bytes + EntrySize.bytes(after) - EntrySize.bytes(before);
  }
}
