package io.discovery.catalog;

import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.AddressIndex;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The part of a snapshot that belongs to one topic, for agents that have no log. A reader of the
 * topic finds the same in the view as in the whole snapshot, with the same indexes.
 */
public final class TopicView {
  private TopicView() {}

  /**
   * The topic with whose changes a view changes. For a node that does not exist it is the list of
   * nodes, because any node may have a name below that of the missing one.
   */
  public static Topic changesWith(Snapshot snapshot, Topic topic) {
    if (topic instanceof Topic.OfBriefService brief) {
      return new Topic.OfService(brief.name());
    }
    return topic instanceof Topic.OfNode node && snapshot.registry().findNode(node.name()) == null
        ? new Topic.Nodes()
        : topic;
  }

  /** All topics that a server must watch to notice a change of the view. */
  public static List<Topic> sources(Snapshot snapshot, Topic topic) {
    return topic instanceof Topic.OfQuery query
        ? QueryView.sources(snapshot, query)
        : List.of(changesWith(snapshot, topic));
  }

  /** Rises whenever the view changes, and only if the topic of {@link #changesWith} changes. */
  public static long mark(Snapshot snapshot, Topic topic) {
    return Math.max(snapshot.indexOf(topic), snapshot.indexOf(changesWith(snapshot, topic)));
  }

  /** Whether the view of a topic is about something that exists. */
  public static boolean exists(Snapshot view, Topic.Subscribable topic) {
    Registry registry = view.registry();
    return switch (topic) {
      case Topic.OfService service -> registry.services().containsKey(service.name());
      case Topic.OfBriefService service -> registry.services().containsKey(service.name());
      case Topic.OfQuery _ -> !view.queries().byId().isEmpty();
      case Topic.OfNode node -> registry.nodes().containsKey(node.name());
      case Topic.OfAddress _ -> !registry.nodes().isEmpty();
      case Topic.Nodes _, Topic.Services _ -> true;
    };
  }

  /** Returns the view of a topic; fails if it has none. */
  public static Snapshot of(Snapshot snapshot, Topic topic) {
    Registry whole = snapshot.registry();
    PSortedMap<String, ServiceEntry> services = TreePMap.empty();
    PSortedMap<String, NodeEntry> nodes;
    if (!(topic instanceof Topic.Subscribable followed)) {
      throw new IllegalArgumentException("no view of " + topic);
    }
    switch (followed) {
      case Topic.OfService t -> {
        ServiceEntry entry = whole.services().get(t.name());
        nodes = entry == null ? TreePMap.empty() : nodesOf(whole, entry);
        services = entry == null ? services : services.plus(t.name(), entry);
      }
      case Topic.OfBriefService t -> {
        return withoutOutputs(of(snapshot, new Topic.OfService(t.name())));
      }
      case Topic.OfQuery t -> {
        return QueryView.of(snapshot, t);
      }
      case Topic.OfNode t -> nodes = node(whole, t.name());
      case Topic.OfAddress t -> nodes = at(whole, t.address());
      case Topic.Nodes _ -> nodes = bare(whole, false);
      case Topic.Services _ -> {
        nodes = bare(whole, true);
        services = whole.services();
      }
    }
    return with(
        snapshot,
        new Registry(
            nodes,
            services,
            topic instanceof Topic.OfAddress ? AddressIndex.of(nodes) : AddressIndex.EMPTY,
            whole.nodesIndex(),
            whole.servicesIndex(),
            whole.checksIndex(),
            whole.nodeFloor(),
            whole.serviceFloor()));
  }

  /** The same view without the outputs and notes of its checks. */
  public static Snapshot withoutOutputs(Snapshot view) {
    Registry r = view.registry();
    PSortedMap<String, NodeEntry> nodes = r.nodes();
    for (Map.Entry<String, NodeEntry> each : r.nodes().entrySet()) {
      NodeEntry node = each.getValue();
      PSortedMap<String, Versioned<Check>> checks = TreePMap.empty();
      for (Versioned<Check> check : node.checks().values()) {
        checks =
            checks.plus(
                check.value().id(),
                new Versioned<>(
                    check.value().withoutTexts(), check.createIndex(), check.modifyIndex()));
      }
      nodes = nodes.plus(each.getKey(), partialEntry(node, node.services(), checks));
    }
    return view.with(
        new Registry(
            nodes,
            r.services(),
            r.addresses(),
            r.nodesIndex(),
            r.servicesIndex(),
            r.checksIndex(),
            r.nodeFloor(),
            r.serviceFloor()));
  }

  /** The same view at a later index, at which it is still valid. */
  public static Snapshot at(Snapshot view, long index) {
    return index <= view.index() ? view : view.at(index, view.clusterTime());
  }

  /**
   * The same view with all indexes raised by this number. The indexes of a cluster that has
   * replaced another cluster may start anew, while clients that have seen the old indexes wait for
   * higher ones.
   */
  public static Snapshot withIndexOffset(Snapshot view, long by) {
    Registry r = view.registry();
    PSortedMap<String, NodeEntry> nodes = TreePMap.empty();
    for (Map.Entry<String, NodeEntry> each : r.nodes().entrySet()) {
      NodeEntry n = each.getValue();
      nodes =
          nodes.plus(
              each.getKey(),
              new NodeEntry(n.node(), n.services(), n.checks(), n.index() + by, null, 0));
    }
    PSortedMap<String, ServiceEntry> services = TreePMap.empty();
    for (Map.Entry<String, ServiceEntry> each : r.services().entrySet()) {
      services =
          services.plus(each.getKey(), each.getValue().touched(each.getValue().index() + by));
    }
    Registry withIndexOffset =
        new Registry(
            nodes,
            services,
            r.addresses(),
            r.nodesIndex() + by,
            r.servicesIndex() + by,
            r.checksIndex() + by,
            r.nodeFloor() + by,
            r.serviceFloor() + by);
    return at(with(view, withIndexOffset).with(view.queries()), view.index() + by);
  }

  /** The view of a service, with its absent instances. */
  public static Snapshot withAbsent(Snapshot snapshot, Topic.OfService service) {
    return of(snapshot, service).with(snapshot.expected().ofService(service.name()));
  }

  private static Snapshot with(Snapshot of, Registry registry) {
    return new Snapshot(
        of.index(),
        of.clusterTime(),
        of.featureLevel(),
        of.termStart(),
        registry,
        KvStore.EMPTY,
        Sessions.EMPTY,
        LockDelays.EMPTY,
        null,
        GossipKeys.NONE,
        AclState.EMPTY,
        QueryState.EMPTY,
        ExpectedState.EMPTY,
        Parts.NONE,
        NodeOwners.EMPTY,
        null);
  }

  /** The nodes of a service's instances, each with only these instances and the checks of both. */
  private static PSortedMap<String, NodeEntry> nodesOf(Registry whole, ServiceEntry entry) {
    PSortedMap<String, NodeEntry> nodes = TreePMap.empty();
    for (InstanceKey key : entry.instances()) {
      NodeEntry on = Invariant.present(whole.nodes().get(key.node()), "node of an instance");
      NodeEntry found = nodes.get(key.node());
      if (found == null) {
        found = partialEntry(on, TreePMap.empty(), checksOf(on, ""));
      }
      Versioned<Service> service =
          Invariant.present(on.services().get(key.serviceId()), "service of an instance");
      nodes =
          nodes.plus(
              key.node(),
              partialEntry(
                  on,
                  found.services().plus(key.serviceId(), service),
                  found.checks().plusAll(checksOf(on, key.serviceId()))));
    }
    return nodes;
  }

  /** The checks of a service on the node; with an empty id, those of the node itself. */
  private static PSortedMap<String, Versioned<Check>> checksOf(NodeEntry on, String serviceId) {
    PSortedMap<String, Versioned<Check>> found = TreePMap.empty();
    for (Map.Entry<String, Versioned<Check>> check : on.checks().entrySet()) {
      if (check.getValue().value().serviceId().equals(serviceId)) {
        found = found.plus(check.getKey(), check.getValue());
      }
    }
    return found;
  }

  /** The node. If it does not exist, a node with a name below it: then the name exists in DNS. */
  private static PSortedMap<String, NodeEntry> node(Registry whole, String name) {
    PSortedMap<String, NodeEntry> nodes = TreePMap.empty();
    NodeEntry entry = whole.nodes().get(name);
    if (entry != null) {
      return nodes.plus(name, entry.withCoordinate(null));
    }
    String below = "." + name;
    Set<Map.Entry<String, NodeEntry>> all = whole.nodes().entrySet();
    for (Map.Entry<String, NodeEntry> each : all) {
      if (each.getKey().endsWith(below)) {
        return nodes.plus(each.getKey(), bare(each.getValue(), false));
      }
    }
    return nodes;
  }

  /** The node with this address; if there is none, the node of a service with this address. */
  private static PSortedMap<String, NodeEntry> at(Registry whole, String address) {
    InstanceKey ofNode = whole.addresses().find(address, /* ofService= */ false);
    InstanceKey key =
        ofNode == null ? whole.addresses().find(address, /* ofService= */ true) : ofNode;
    if (key == null) {
      return TreePMap.empty();
    }
    NodeEntry on = Invariant.present(whole.nodes().get(key.node()), "node of an address");
    Versioned<Service> service = on.services().get(key.serviceId());
    return TreePMap.singleton(
        key.node(),
        partialEntry(
            on,
            service == null ? TreePMap.empty() : TreePMap.singleton(key.serviceId(), service),
            TreePMap.empty()));
  }

  private static PSortedMap<String, NodeEntry> bare(Registry whole, boolean withServices) {
    PSortedMap<String, NodeEntry> nodes = TreePMap.empty();
    for (Map.Entry<String, NodeEntry> each : whole.nodes().entrySet()) {
      nodes = nodes.plus(each.getKey(), bare(each.getValue(), withServices));
    }
    return nodes;
  }

  /** The node without its checks. */
  private static NodeEntry bare(NodeEntry entry, boolean withServices) {
    return partialEntry(
        entry, withServices ? entry.services() : TreePMap.empty(), TreePMap.empty());
  }

  /**
   * A node with some of its services and checks. Its index is that of the node itself, so that
   * other changes on the node do not change the view. The coordinate is left out because only
   * servers have it, and the size because it is not used in a view.
   */
  private static NodeEntry partialEntry(
      NodeEntry of,
      PSortedMap<String, Versioned<Service>> services,
      PSortedMap<String, Versioned<Check>> checks) {
    return new NodeEntry(of.node(), services, checks, of.node().modifyIndex(), null, 0);
  }
}
