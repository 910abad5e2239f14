package io.discovery.catalog.registry;

import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * An index of nodes and services by address. It contains every node, and each service that was
 * registered with an address of its own, also by their tagged LAN addresses. It is updated with
 * every change, so that a lookup does not scan all nodes.
 */
public record AddressIndex(PSortedSet<Entry> entries) {
  public static final AddressIndex EMPTY = new AddressIndex(TreePSet.empty());

  /** The roles of the tagged addresses that DNS answers in the own datacenter. */
  private static final List<String> ROLES = List.of("lan_ipv4", "lan_ipv6");

  /** Sorts before the instances of all nodes, and before the nodes. */
  private static final InstanceKey FIRST = new InstanceKey("", "");

  /**
   * An address and its owner.
   *
   * @param address folded
   * @param tagged whether the owner has it only as a tagged address
   * @param ofService whether the owner is a service instance; otherwise it is a node
   * @param key key of the instance; for a node the service id is empty
   */
  public record Entry(String address, boolean tagged, boolean ofService, InstanceKey key)
      implements Comparable<Entry> {
    /**
     * Written by hand for speed: each change of a node or a service compares some twenty entries.
     */
    @Override
    public int compareTo(Entry other) {
      int order = address.compareTo(other.address);
      if (order == 0) {
        order = Boolean.compare(tagged, other.tagged);
      }
      if (order == 0) {
        order = Boolean.compare(ofService, other.ofService);
      }
      return order == 0 ? key.compareTo(other.key) : order;
    }
  }

  /** The index of these nodes, whose names are folded. */
  public static AddressIndex of(Map<String, NodeEntry> nodes) {
    TreeSet<Entry> entries = new TreeSet<>();
    nodes.forEach((node, entry) -> {
      entries.addAll(entries(entry.node().value()));
      for (Versioned<Service> service : entry.services().values()) {
        entries.addAll(entries(node, service.value()));
      }
    });
    return new AddressIndex(TreePSet.fromSortedSet(entries));
  }

  /** The entries of a node. */
  public static List<Entry> entries(Node of) {
    List<Entry> found = new ArrayList<>();
    InstanceKey key = new InstanceKey(FoldedNames.fold(of.name()), "");
    found.add(new Entry(Addresses.fold(of.address()), false, false, key));
    for (String role : ROLES) {
      String tagged = of.taggedAddresses().getOrDefault(role, "");
      if (!tagged.isEmpty() && !tagged.equals(of.address())) {
        found.add(new Entry(Addresses.fold(tagged), true, false, key));
      }
    }
    return found;
  }

  /**
   * The entries of an instance; none if it has no address of its own.
   *
   * @param node folded name of its node
   */
  public static List<Entry> entries(String node, Service of) {
    List<Entry> found = new ArrayList<>();
    InstanceKey key = new InstanceKey(node, of.id());
    if (!of.address().isEmpty()) {
      found.add(new Entry(Addresses.fold(of.address()), false, true, key));
    }
    for (String role : ROLES) {
      ServiceAddress tagged = of.taggedAddresses().get(role);
      if (tagged != null && !tagged.address().isEmpty() && !tagged.address().equals(of.address())) {
        found.add(new Entry(Addresses.fold(tagged.address()), true, true, key));
      }
    }
    return found;
  }

  public AddressIndex plus(List<Entry> added) {
    return added.isEmpty() ? this : new AddressIndex(entries.plusAll(added));
  }

  public AddressIndex minus(List<Entry> removed) {
    return removed.isEmpty() ? this : new AddressIndex(entries.minusAll(removed));
  }

  /** The first owner of the address, or null. Tagged addresses count only if it has no other. */
  public @Nullable InstanceKey find(String address, boolean ofService) {
    String folded = Addresses.fold(address);
    Entry first = entries.ceiling(new Entry(folded, false, false, FIRST));
    boolean tagged = first != null && first.tagged();
    Entry found = entries.ceiling(new Entry(folded, tagged, ofService, FIRST));
    return found != null
            && found.address().equals(folded)
            && found.tagged() == tagged
            && found.ofService() == ofService
        ? found.key()
        : null;
  }
}
