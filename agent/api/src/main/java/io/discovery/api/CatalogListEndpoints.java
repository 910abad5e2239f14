package io.discovery.api;

import io.discovery.catalog.Instance;
import io.discovery.catalog.InstanceKey;
import io.discovery.catalog.NodeEntry;
import io.discovery.catalog.Registry;
import io.discovery.catalog.Service;
import io.discovery.catalog.ServiceEntry;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** {@code /v1/catalog}, read access: the registered nodes and services, whether healthy or not. */
final class CatalogListEndpoints {
  private final String datacenter;

  CatalogListEndpoints(String datacenter) {
    this.datacenter = datacenter;
  }

  CatalogRead nodes(HttpExchange exchange) {
    NodeFilter filter = NodeFilter.of(exchange.query());
    NearSort near = exchange.nearSort();
    ListFilter listFilter = exchange.listFilter();
    return CatalogRead.ofRegistry(
        new Topic.Nodes(),
        (snapshot, out) -> {
          out.list();
          for (NodeEntry entry : near.nodes(snapshot.registry())) {
            if (filter.matches(entry.node().value())) {
              listFilter.write(out, one -> CatalogShapes.node(one, datacenter, entry.node()));
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  CatalogRead services(HttpExchange exchange) {
    NodeFilter filter = NodeFilter.of(exchange.query());
    List<Topic> topics = new ArrayList<>(List.of(new Topic.Services()));
    if (!filter.isEmpty()) {
      topics.add(new Topic.Nodes());
    }
    return new CatalogRead(
        topics, CatalogRead.Part.REGISTRY, (snapshot, out) -> services(snapshot, filter, out));
  }

  private static ResponseContent services(Snapshot snapshot, NodeFilter filter, JsonText out)
      throws IOException {
    Registry registry = snapshot.registry();
    out.object();
    for (ServiceEntry entry : registry.services().values()) {
      SortedSet<String> tags = new TreeSet<>();
      boolean found = false;
      for (InstanceKey key : entry.instances()) {
        NodeEntry on = registry.nodes().get(key.node());
        Versioned<Service> service = on == null ? null : on.services().get(key.serviceId());
        if (on != null && service != null && filter.matches(on.node().value())) {
          found = true;
          tags.addAll(service.value().tags());
        }
      }
      if (found) {
        out.texts(entry.name(), List.copyOf(tags));
      }
    }
    return ResponseContent.json(out.end());
  }

  CatalogRead service(HttpExchange exchange) {
    String name = exchange.tail("Missing service name");
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    NearSort near = exchange.nearSort();
    ListFilter listFilter = exchange.listFilter();
    return CatalogRead.ofRegistry(
        new Topic.OfService(name),
        (snapshot, out) -> {
          out.list();
          for (Instance instance : near.sorted(snapshot.registry().instances(name))) {
            if (filter.matches(instance)) {
              listFilter.write(out, one -> CatalogShapes.instance(one, datacenter, instance));
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  /** The node and its services by id; {@code null} if there is no such node. */
  CatalogRead node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    ListFilter listFilter = exchange.listFilter();
    return new CatalogRead(
        topicsOf(name),
        CatalogRead.Part.REGISTRY,
        (snapshot, out) -> {
          Optional<NodeEntry> found = find(name, snapshot.registry());
          if (found.isEmpty()) {
            return ResponseContent.json(out.none());
          }
          NodeEntry entry = found.get();
          CatalogShapes.node(out.object().name("Node"), datacenter, entry.node());
          out.name("Services").object();
          for (Map.Entry<String, Versioned<Service>> service : entry.services().entrySet()) {
            listFilter.write(
                out, service.getKey(), one -> CatalogShapes.service(one, service.getValue()));
          }
          return ResponseContent.json(out.end().end());
        });
  }

  /** Like {@link #node}, with the services as a list. */
  CatalogRead nodeServices(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    ListFilter listFilter = exchange.listFilter();
    return new CatalogRead(
        topicsOf(name),
        CatalogRead.Part.REGISTRY,
        (snapshot, out) -> {
          Optional<NodeEntry> found = find(name, snapshot.registry());
          out.object().name("Node");
          if (found.isEmpty()) {
            return ResponseContent.json(out.none().name("Services").none().end());
          }
          NodeEntry entry = found.get();
          CatalogShapes.node(out, datacenter, entry.node());
          out.name("Services");
          if (entry.services().isEmpty()) {
            return ResponseContent.json(out.none().end());
          }
          out.list();
          for (Versioned<Service> service : entry.services().values()) {
            listFilter.write(out, one -> CatalogShapes.service(one, service));
          }
          return ResponseContent.json(out.endList().end());
        });
  }

  /**
   * The topics of a query by name or id. Which node has an id is known only after a look-up, so a
   * query by id depends on all nodes and services.
   */
  private static List<Topic> topicsOf(String node) {
    return RegistrationBody.isUuid(node)
        ? List.of(new Topic.Nodes(), new Topic.Services())
        : List.of(new Topic.OfNode(node));
  }

  /** The node with that name, or else the node with that id. */
  private static Optional<NodeEntry> find(String node, Registry registry) {
    Optional<NodeEntry> named = registry.node(node);
    if (named.isPresent() || !RegistrationBody.isUuid(node)) {
      return named;
    }
    return registry.nodes().values().stream()
        .filter(each -> each.node().value().id().equalsIgnoreCase(node))
        .findFirst();
  }
}
