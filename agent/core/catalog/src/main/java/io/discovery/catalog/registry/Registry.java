package io.discovery.catalog.registry;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Nodes, services and checks. The keys of {@code nodes} and {@code services} are folded names.
 *
 * @param addresses owners of addresses
 * @param nodesIndex last change of any node
 * @param servicesIndex last change of any service instance
 * @param checksIndex last change of any check
 * @param nodeFloor last removal of a node, which is the index of every absent node
 * @param serviceFloor last removal of a service's last instance, which is the index of every absent
 *     service
 */
public record Registry(
    PSortedMap<String, NodeEntry> nodes,
    PSortedMap<String, ServiceEntry> services,
    AddressIndex addresses,
    long nodesIndex,
    long servicesIndex,
    long checksIndex,
    long nodeFloor,
    long serviceFloor) {

  public static final Registry EMPTY =
      new Registry(TreePMap.empty(), TreePMap.empty(), AddressIndex.EMPTY, 0, 0, 0, 0, 0);

  /** The node with this name, regardless of case. */
  public Optional<NodeEntry> node(String name) {
    return Optional.ofNullable(nodes.get(FoldedNames.fold(name)));
  }

  /** The service with this name, regardless of case; it has at least one instance. */
  public Optional<ServiceEntry> service(String name) {
    return Optional.ofNullable(services.get(FoldedNames.fold(name)));
  }

  /** The node with this IP address; of several, the first by name. */
  public @Nullable Versioned<Node> nodeAt(String address) {
    InstanceKey key = addresses.find(address, /* ofService= */ false);
    return key == null ? null : entryOf(key).node();
  }

  /**
   * The service that is registered with this IP address as its own; of several, the first by name
   * of the node and by id.
   */
  public @Nullable Versioned<Service> serviceAt(String address) {
    InstanceKey key = addresses.find(address, /* ofService= */ true);
    return key == null ? null : service(key);
  }

  private NodeEntry entryOf(InstanceKey key) {
    return Invariant.present(nodes.get(key.node()), "node of an instance");
  }

  private Versioned<Service> service(InstanceKey key) {
    return Invariant.present(
        entryOf(key).services().get(key.serviceId()), "service of an instance");
  }

  /** All instances of a service, healthy or not, ordered by node and id; empty if it is unknown. */
  public List<Instance> instances(String serviceName) {
    ServiceEntry entry = services.get(FoldedNames.fold(serviceName));
    if (entry == null) {
      return List.of();
    }
    List<Instance> found = new ArrayList<>(entry.instances().size());
    for (InstanceKey key : entry.instances()) {
      found.add(instance(key));
    }
    return found;
  }

  private Instance instance(InstanceKey key) {
    NodeEntry on = entryOf(key);
    List<Versioned<Check>> checks = new ArrayList<>();
    int ofNode = 0;
    for (Versioned<Check> check : on.checks().values()) {
      String serviceId = check.value().serviceId();
      if (serviceId.isEmpty()) {
        checks.add(ofNode++, check);
      } else if (serviceId.equals(key.serviceId())) {
        checks.add(check);
      }
    }
    return new Instance(on.node(), service(key), checks);
  }

  /** Sets the coordinate of the node, if it exists. */
  public Registry located(String node, NodeCoordinate coordinate) {
    NodeEntry entry = findNode(node);
    return entry == null || coordinate.equals(entry.coordinate())
        ? this
        : new Registry(
            nodes.plus(FoldedNames.fold(node), entry.withCoordinate(coordinate)),
            services,
            addresses,
            nodesIndex,
            servicesIndex,
            checksIndex,
            nodeFloor,
            serviceFloor);
  }

  public @Nullable NodeEntry findNode(String name) {
    return nodes.get(FoldedNames.fold(name));
  }

  /** Addresses have no index of their own: their owners change only with nodes and services. */
  public long indexOfAddresses() {
    return Math.max(nodesIndex, servicesIndex);
  }

  public long indexOfNode(String folded) {
    NodeEntry entry = nodes.get(folded);
    return entry == null ? nodeFloor : entry.index();
  }

  public long indexOfService(String folded) {
    ServiceEntry entry = services.get(folded);
    return entry == null ? serviceFloor : entry.index();
  }
}
