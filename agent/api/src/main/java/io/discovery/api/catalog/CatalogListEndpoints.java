package io.discovery.api.catalog;

import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.ListFilter;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.CatalogJson.InstanceJson;
import io.discovery.api.model.CatalogJson.NodeJson;
import io.discovery.api.model.CatalogJson.NodeServiceListJson;
import io.discovery.api.model.CatalogJson.NodeServicesJson;
import io.discovery.api.model.CatalogJson.ServiceJson;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.Versioned;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /v1/catalog}, read access: the registered nodes and services, whether healthy or not. */
public record CatalogListEndpoints(String datacenter) implements Endpoints {
  /** The members of {@link InstanceJson} that describe the node. */
  private static final Set<String> NODE_FIELDS =
      Set.of("ID", "Node", "Address", "TaggedAddresses", "NodeMeta");

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/catalog/", Route.Scope.CLUSTER)
        .read("nodes", Permission.NODE_READ, this::nodes, "All nodes of the catalog.")
        .filtered(NodeJson.class)
        .in(Route.Scope.CLUSTER_OBJECTS)
        .read(
            "services", Permission.SERVICE_READ, this::services, "Names and tags of all services.")
        .filtered(InstanceJson.class)
        .read("service/", Permission.SERVICE_READ, this::service, "Instances of a service.")
        .filtered(InstanceJson.class)
        .read(
            "node/",
            Permission.NODE_READ,
            this::node,
            "A node with its services, keyed by service id.")
        .filtered(ServiceJson.class)
        .read(
            "node-services/",
            Permission.NODE_READ,
            this::nodeServices,
            "A node with a list of its services.")
        .filtered(ServiceJson.class);
  }

  private CatalogRead nodes(HttpExchange exchange) {
    AddressTranslation addresses = AddressTranslation.of(exchange, datacenter);

    InstanceFilter filter = InstanceFilter.of(exchange.query());
    return CatalogRead.ofRegistry(
        new Topic.Nodes(),
        snapshot ->
            exchange.nearSort().nodes(snapshot.registry()).stream()
                .filter(each -> filter.matches(each.node()))
                .map(each -> NodeJson.of(datacenter, addresses.node(each.node())))
                .filter(exchange.listFilter()));
  }

  /**
   * The services that have a matching instance, with the tags of those instances. A filter that
   * looks at nodes makes the read depend on them: it waits for their changes, and sees only the
   * nodes that the client may read.
   */
  private CatalogRead services(HttpExchange exchange) {
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    Set<String> fields = ListFilter.fields(exchange.query(), InstanceJson.class);
    return new CatalogRead(
        Collections.disjoint(fields, NODE_FIELDS)
            ? filter.topics(new Topic.Services())
            : List.of(new Topic.Services(), new Topic.Nodes()),
        CatalogRead.Part.REGISTRY,
        snapshot ->
            tagsByService(
                snapshot.registry(),
                each ->
                    filter.matches(each.node())
                        && (fields.isEmpty()
                            || exchange.listFilter().test(InstanceJson.of(datacenter, each)))));
  }

  private static Map<String, Set<String>> tagsByService(
      Registry registry, Predicate<Instance> wanted) {
    Map<String, Set<String>> tags = new TreeMap<>();
    for (ServiceEntry entry : registry.services().values()) {
      for (InstanceKey key : entry.instances()) {
        NodeEntry on = registry.nodes().get(key.node());
        Versioned<Service> service = on == null ? null : on.services().get(key.serviceId());
        if (on != null
            && service != null
            && wanted.test(new Instance(on.node(), service, List.of()))) {
          tags.computeIfAbsent(service.value().name(), _ -> new TreeSet<>())
              .addAll(service.value().tags());
        }
      }
    }
    return tags;
  }

  private CatalogRead service(HttpExchange exchange) {
    AddressTranslation addresses = AddressTranslation.of(exchange, datacenter);

    String name = exchange.tail("Missing service name");
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    return CatalogRead.ofRegistry(
        new Topic.OfService(name),
        snapshot ->
            exchange.nearSort().sorted(snapshot.registry().instances(name)).stream()
                .filter(filter::matches)
                .map(each -> InstanceJson.of(datacenter, addresses.instance(each)))
                .filter(exchange.listFilter()));
  }

  /** The node and its services by id; {@code null} if there is no such node. */
  private CatalogRead node(HttpExchange exchange) {
    return ofNode(
        exchange,
        null,
        (node, services) -> {
          Map<String, ServiceJson> byId = new LinkedHashMap<>();
          Stream.ofNullable(services)
              .flatMap(List::stream)
              .forEach(each -> byId.put(each.id(), each));
          return new NodeServicesJson(node, byId);
        });
  }

  /** Like {@link #node}, with the services as a list. */
  private CatalogRead nodeServices(HttpExchange exchange) {
    return ofNode(exchange, new NodeServiceListJson(null, null), NodeServiceListJson::new);
  }

  /**
   * Reads the node with that name, or else the node with that id. Which node has an id is known
   * only after a look-up, so a query by id depends on all nodes and services.
   *
   * @param answer gets the services that match the filter; null if the node has none at all
   */
  private CatalogRead ofNode(
      HttpExchange exchange,
      @Nullable Record absent,
      BiFunction<NodeJson, @Nullable List<ServiceJson>, Record> answer) {
    String name = exchange.tail("Missing node name");
    AddressTranslation addresses = AddressTranslation.of(exchange, datacenter);
    boolean isId = BodyProblems.isUuid(name);
    return new CatalogRead(
        isId ? List.of(new Topic.Nodes(), new Topic.Services()) : List.of(new Topic.OfNode(name)),
        CatalogRead.Part.REGISTRY,
        snapshot -> {
          NodeEntry found = snapshot.registry().node(name).orElse(null);
          if (found == null && isId) {
            found =
                snapshot.registry().nodes().values().stream()
                    .filter(each -> each.node().value().id().equalsIgnoreCase(name))
                    .findFirst()
                    .orElse(null);
          }
          if (found == null) {
            return absent;
          }
          Versioned<Node> node = found.node();
          List<ServiceJson> services =
              found.services().values().stream()
                  .map(each -> addresses.instance(new Instance(node, each, List.of())).service())
                  .map(ServiceJson::of)
                  .filter(exchange.listFilter())
                  .toList();
          return answer.apply(
              NodeJson.of(datacenter, addresses.node(node)),
              found.services().isEmpty() ? null : services);
        });
  }
}
