package io.discovery.catalog;

import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * An index of nodes and services by address. It contains every node, and each service that was
 * registered with an address of its own. It is updated with every change, so that a lookup does not
 * scan all nodes.
 */
public record AddressIndex(PSortedSet<Entry> entries) {
  static final AddressIndex EMPTY = new AddressIndex(TreePSet.empty());

  /** Sorts before the instances of all nodes, and before the nodes. */
  private static final InstanceKey FIRST = new InstanceKey("", "");

  /**
   * An address and its owner.
   *
   * @param address folded
   * @param ofService whether the owner is a service instance; otherwise it is a node
   * @param key key of the instance; for a node the service id is empty
   */
  public record Entry(String address, boolean ofService, InstanceKey key)
      implements Comparable<Entry> {
    /**
     * Written by hand for speed: each change of a node or a service compares some twenty entries.
     */
    @Override
    public int compareTo(Entry other) {
      int order = address.compareTo(other.address);
      if (order == 0) {
        order = Boolean.compare(ofService, other.ofService);
      }
      return order == 0 ? key.compareTo(other.key) : order;
    }
  }

  /** The index of these nodes, whose names are folded. */
  static AddressIndex of(Map<String, NodeEntry> nodes) {
    TreeSet<Entry> entries = new TreeSet<>();
    nodes.forEach(
        (node, entry) -> {
          entries.add(entry(node, entry.node().value()));
          for (Versioned<Service> service : entry.services().values()) {
            if (!service.value().address().isEmpty()) {
              entries.add(entry(node, service.value()));
            }
          }
        });
    return new AddressIndex(TreePSet.fromSortedSet(entries));
  }

  private static Entry entry(String node, Node of) {
    return new Entry(Addresses.fold(of.address()), false, new InstanceKey(node, ""));
  }

  private static Entry entry(String node, Service of) {
    return new Entry(Addresses.fold(of.address()), true, new InstanceKey(node, of.id()));
  }

  AddressIndex plus(Node node) {
    return new AddressIndex(entries.plus(entry(FoldedNames.fold(node.name()), node)));
  }

  AddressIndex minus(Node node) {
    return new AddressIndex(entries.minus(entry(FoldedNames.fold(node.name()), node)));
  }

  /**
   * Adds an instance, if it has an address of its own.
   *
   * @param node folded name of its node
   */
  AddressIndex plus(String node, Service service) {
    return service.address().isEmpty()
        ? this
        : new AddressIndex(entries.plus(entry(node, service)));
  }

  AddressIndex minus(String node, Service service) {
    return service.address().isEmpty()
        ? this
        : new AddressIndex(entries.minus(entry(node, service)));
  }

  /** The first owner of the address, or null. */
  @Nullable InstanceKey find(String address, boolean ofService) {
    String folded = Addresses.fold(address);
    Entry found = entries.ceiling(new Entry(folded, ofService, FIRST));
    return found != null && found.address().equals(folded) && found.ofService() == ofService
        ? found.key()
        : null;
  }
}
