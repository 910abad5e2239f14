package io.discovery.catalog.registry;

import java.util.Comparator;

/**
 * Identifies a service instance.
 *
 * @param node folded name of the node
 * @param serviceId id of the instance on the node
 */
public record InstanceKey(String node, String serviceId) implements Comparable<InstanceKey> {
  private static final Comparator<InstanceKey> ORDER =
      Comparator.comparing(InstanceKey::node).thenComparing(InstanceKey::serviceId);

  @Override
  public int compareTo(InstanceKey other) {
    return ORDER.compare(this, other);
  }
}
