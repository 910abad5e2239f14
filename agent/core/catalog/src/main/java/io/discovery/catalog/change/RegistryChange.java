package io.discovery.catalog.change;

import io.discovery.catalog.Command;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.AddressIndex;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/** Changes a registry for one command. Used by one thread, for one command. */
public final class RegistryChange {
  private final long index;
  private final Set<Topic> topics = new HashSet<>();
  private PSortedMap<String, NodeEntry> nodes;
  private PSortedMap<String, ServiceEntry> services;
  private AddressIndex addresses;
  private final Registry before;
  private final int featureLevel;
  private long nodeFloor;
  private long serviceFloor;

  public RegistryChange(Registry before, long index, int featureLevel) {
    this.featureLevel = featureLevel;
    this.before = before;
    this.index = index;
    this.nodes = before.nodes();
    this.services = before.services();
    this.addresses = before.addresses();
    this.nodeFloor = before.nodeFloor();
    this.serviceFloor = before.serviceFloor();
  }

  /** The registry after the change; the same object if nothing changed. */
  public Registry finish() {
    if (topics.isEmpty()) {
      return before;
    }
    return new Registry(
        nodes,
        services,
        addresses,
        topics.contains(new Topic.Nodes()) ? index : before.nodesIndex(),
        topics.contains(new Topic.Services()) ? index : before.servicesIndex(),
        topics.contains(new Topic.Checks()) ? index : before.checksIndex(),
        nodeFloor,
        serviceFloor);
  }

  public Set<Topic> topics() {
    return topics;
  }

  public Command.Result register(Command.Register c) {
    String unknown = unknownService(c);
    if (unknown != null) {
      return new Command.Result.Refused(
          "Missing service registration: check refers to service id \""
              + unknown
              + "\", which is not registered on this node");
    }
    String tooLarge =
        featureLevel < FeatureLevel.LIMITED_TAGS
            ? null
            : TagLimit.refusal(nodes.get(FoldedNames.fold(c.node().name())), c);
    if (tooLarge != null) {
      return new Command.Result.Refused(tooLarge);
    }
    NodeEntry entry = putNode(c.node(), c.keepNode());
    for (Service service : c.services()) {
      entry = putService(entry, service);
    }
    for (Check check : c.checks()) {
      entry = putCheck(entry, check.storedAt(featureLevel));
    }
    nodes = nodes.plus(FoldedNames.fold(c.node().name()), entry);
    return new Command.Result.Done();
  }

  private @Nullable String unknownService(Command.Register c) {
    Set<String> known = new HashSet<>();
    c.services().forEach(service -> known.add(service.id()));
    NodeEntry entry = nodes.get(FoldedNames.fold(c.node().name()));
    for (Check check : c.checks()) {
      String id = check.serviceId();
      if (!id.isEmpty()
          && !known.contains(id)
          && (entry == null || !entry.services().containsKey(id))) {
        return id;
      }
    }
    return null;
  }

  private NodeEntry putNode(Node node, boolean keep) {
    NodeEntry old = nodes.get(FoldedNames.fold(node.name()));
    if (old == null) {
      touchNode(node.name());
      topics.add(new Topic.Nodes());
      index(AddressIndex.entries(node));
      return NodeEntry.fresh(new Versioned<>(node, index, index), index);
    }
    if (keep || old.node().value().equals(node)) {
      return old;
    }
    touchNode(node.name());
    topics.add(new Topic.Nodes());
    touchServicesOn(old);
    unindex(AddressIndex.entries(old.node().value()));
    index(AddressIndex.entries(node));
    return old.withNode(new Versioned<>(node, old.node().createIndex(), index), index);
  }

  private NodeEntry putService(NodeEntry on, Service service) {
    Versioned<Service> old = on.services().get(service.id());
    if (old != null && old.value().equals(service)) {
      return on;
    }
    InstanceKey key = new InstanceKey(FoldedNames.fold(on.node().value().name()), service.id());
    if (old != null
        && !FoldedNames.fold(old.value().name()).equals(FoldedNames.fold(service.name()))) {
      unlink(old.value().name(), key);
    }
    if (old != null) {
      unindex(AddressIndex.entries(key.node(), old.value()));
    }
    index(AddressIndex.entries(key.node(), service));
    String folded = FoldedNames.fold(service.name());
    ServiceEntry entry = services.getOrDefault(folded, ServiceEntry.fresh(service.name()));
    services = services.plus(folded, entry.plus(key, index));
    topics.add(new Topic.OfService(service.name()));
    topics.add(new Topic.Services());
    touchNode(on.node().value().name());
    long created = old == null ? index : old.createIndex();
    NodeEntry next = on.withService(new Versioned<>(service, created, index), index);
    boolean relabelled =
        old != null
            && !(old.value().name().equals(service.name())
                && old.value().tags().equals(service.tags()));
    return relabelled ? relabelChecks(next, service) : next;
  }

  /** Updates the name and tags of the service, which its checks contain. */
  private NodeEntry relabelChecks(NodeEntry on, Service service) {
    NodeEntry next = on;
    for (Versioned<Check> check : on.checks().values()) {
      if (check.value().serviceId().equals(service.id())) {
        next = putCheck(next, check.value());
      }
    }
    return next;
  }

  private NodeEntry putCheck(NodeEntry on, Check given) {
    Versioned<Service> checked = on.services().get(given.serviceId());
    Check check = checked == null ? given : labelled(given, checked.value());
    Versioned<Check> old = on.checks().get(check.id());
    if (old != null && old.value().equals(check)) {
      return on;
    }
    if (old != null && !old.value().serviceId().equals(check.serviceId())) {
      touchChecked(on, old.value());
    }
    touchChecked(on, check);
    topics.add(new Topic.Checks());
    touchNode(on.node().value().name());
    long created = old == null ? index : old.createIndex();
    return on.withCheck(new Versioned<>(check, created, index), index);
  }

  private static Check labelled(Check c, Service s) {
    if (c.serviceName().equals(s.name()) && Objects.equals(c.serviceTags(), s.tags())) {
      return c;
    }
    return new Check(
        c.id(),
        c.name(),
        c.status(),
        c.notes(),
        c.output(),
        c.serviceId(),
        s.name(),
        s.tags(),
        c.type(),
        c.definitionDigest(),
        c.externalDefinition(),
        c.decision());
  }

  public Command.Result removeNode(String name) {
    NodeEntry entry = nodes.get(FoldedNames.fold(name));
    if (entry != null) {
      for (String id : List.copyOf(entry.services().keySet())) {
        entry = withoutService(entry, id);
      }
      if (!entry.checks().isEmpty()) {
        topics.add(new Topic.Checks());
      }
      nodes = nodes.minus(FoldedNames.fold(name));
      unindex(AddressIndex.entries(entry.node().value()));
      nodeFloor = index;
      topics.add(new Topic.Nodes());
      touchNode(name);
    }
    return new Command.Result.Done();
  }

  public Command.Result removeService(String node, String serviceId) {
    NodeEntry entry = nodes.get(FoldedNames.fold(node));
    if (entry != null && entry.services().containsKey(serviceId)) {
      nodes = nodes.plus(FoldedNames.fold(node), withoutService(entry, serviceId));
    }
    return new Command.Result.Done();
  }

  public Command.Result removeCheck(String node, String checkId) {
    NodeEntry entry = nodes.get(FoldedNames.fold(node));
    Versioned<Check> old = entry == null ? null : entry.checks().get(checkId);
    if (entry != null && old != null) {
      touchChecked(entry, old.value());
      topics.add(new Topic.Checks());
      touchNode(node);
      nodes = nodes.plus(FoldedNames.fold(node), entry.withoutCheck(checkId, index));
    }
    return new Command.Result.Done();
  }

  private NodeEntry withoutService(NodeEntry on, String serviceId) {
    Service gone = Invariant.present(on.services().get(serviceId), "service to remove").value();
    NodeEntry next = on.withoutService(serviceId, index);
    for (Versioned<Check> check : on.checks().values()) {
      if (check.value().serviceId().equals(serviceId)) {
        next = next.withoutCheck(check.value().id(), index);
        topics.add(new Topic.Checks());
      }
    }
    String node = on.node().value().name();
    unlink(gone.name(), new InstanceKey(FoldedNames.fold(node), serviceId));
    unindex(AddressIndex.entries(FoldedNames.fold(node), gone));
    touchNode(node);
    return next;
  }

  private void unlink(String serviceName, InstanceKey key) {
    String folded = FoldedNames.fold(serviceName);
    ServiceEntry entry =
        Invariant.present(services.get(folded), "entry of a service").minus(key, index);
    if (entry.instances().isEmpty()) {
      services = services.minus(folded);
      serviceFloor = index;
    } else {
      services = services.plus(folded, entry);
    }
    topics.add(new Topic.OfService(serviceName));
    topics.add(new Topic.Services());
  }

  private void touchNode(String name) {
    topics.add(new Topic.OfNode(name));
  }

  private void index(List<AddressIndex.Entry> entries) {
    addresses = addresses.plus(entries);
    touchAddresses(entries);
  }

  private void unindex(List<AddressIndex.Entry> entries) {
    addresses = addresses.minus(entries);
    touchAddresses(entries);
  }

  private void touchAddresses(List<AddressIndex.Entry> entries) {
    for (AddressIndex.Entry entry : entries) {
      if (!entry.address().isEmpty()) {
        topics.add(new Topic.OfAddress(entry.address()));
      }
    }
  }

  /** A check of the whole node applies to every service on it. */
  private void touchChecked(NodeEntry on, Check check) {
    Versioned<Service> checked = on.services().get(check.serviceId());
    if (check.serviceId().isEmpty()) {
      touchServicesOn(on);
    } else if (checked != null) {
      touchService(checked.value().name());
    }
  }

  private void touchServicesOn(NodeEntry on) {
    on.services().values().forEach(service -> touchService(service.value().name()));
  }

  private void touchService(String name) {
    String folded = FoldedNames.fold(name);
    ServiceEntry entry = Invariant.present(services.get(folded), "entry of a service");
    if (entry.index() != index) {
      services = services.plus(folded, entry.touched(index));
    }
    topics.add(new Topic.OfService(name));
  }
}
