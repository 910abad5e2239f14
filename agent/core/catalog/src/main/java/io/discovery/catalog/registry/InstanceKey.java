package io.discovery.catalog.registry;

/**
 * Identifies a service instance.
 *
 * @param node folded name of the node
 * @param serviceId id of the instance on the node
 */
public record InstanceKey(String node, String serviceId) implements Comparable<InstanceKey> {
  @Override
  public int compareTo(InstanceKey other) {
    int order = node.compareTo(other.node);
    return order == 0 ? serviceId.compareTo(other.serviceId) : order;
  }
}
