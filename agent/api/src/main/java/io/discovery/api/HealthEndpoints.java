package io.discovery.api;

import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Instance;
import io.discovery.catalog.InstanceSelection;
import io.discovery.catalog.NodeEntry;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /v1/health}: the results of the checks. */
final class HealthEndpoints {
  /** Matches every status. */
  private static final String ANY = "any";

  /** Member of an unhealthy instance that is returned nevertheless. */
  private static final String PROTECTED = "Protected";

  /** The routes from which monitors read {@link ExternalDefinition}s. Local users differ there. */
  static final Set<String> OF_MONITORS = Set.of("/v1/health/node/", "/v1/health/state/");

  private final String datacenter;

  HealthEndpoints(String datacenter) {
    this.datacenter = datacenter;
  }

  /** All checks of one node. */
  CatalogRead node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    ListFilter listFilter = exchange.listFilter();
    return CatalogRead.ofRegistry(
        new Topic.OfNode(name),
        (snapshot, out) -> {
          out.list();
          Optional<NodeEntry> found = snapshot.registry().node(name);
          if (found.isPresent()) {
            NodeEntry entry = found.get();
            for (Versioned<Check> check : entry.checks().values()) {
              checkForMonitor(exchange, out, listFilter, entry.node().value().name(), check);
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  /** The checks of the instances of a service, without the checks of their nodes. */
  CatalogRead checks(HttpExchange exchange) {
    String name = exchange.tail("Missing service name");
    NearSort near = exchange.nearSort();
    NodeFilter filter = NodeFilter.of(exchange.query());
    ListFilter listFilter = exchange.listFilter();
    return CatalogRead.ofRegistry(
        new Topic.OfService(name),
        (snapshot, out) -> {
          out.list();
          for (Instance instance : near.sorted(snapshot.registry().instances(name))) {
            if (filter.matches(instance.node().value())) {
              ownChecks(out, listFilter, instance);
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  private static void ownChecks(JsonText out, ListFilter listFilter, Instance instance)
      throws IOException {
    for (Versioned<Check> check : instance.checks()) {
      if (!check.value().serviceId().isEmpty()) {
        check(out, listFilter, instance.node().value().name(), check);
      }
    }
  }

  private static void check(
      JsonText out, ListFilter listFilter, String node, Versioned<Check> check) throws IOException {
    listFilter.write(out, one -> CatalogShapes.check(one, node, check));
  }

  private static void checkForMonitor(
      HttpExchange exchange,
      JsonText out,
      ListFilter listFilter,
      String node,
      Versioned<Check> check)
      throws IOException {
    String definition = check.value().externalDefinition();
    boolean hasSecrets = !ExternalDefinition.withoutSecrets(definition).equals(definition);
    if (hasSecrets) {
      out.markPrivate();
    }
    boolean shown = hasSecrets && ExternalDefinition.showsSecrets(exchange, node);
    listFilter.write(out, one -> CatalogShapes.check(one, node, check, shown));
  }

  /** All checks with one status, or with any. */
  CatalogRead state(HttpExchange exchange) {
    String state = exchange.tail("Missing check state");
    @Nullable CheckStatus status = CheckStatus.ofWireName(state).orElse(null);
    if (status == null && !state.equals(ANY)) {
      throw HttpProblem.bad(
          "Unknown check state \"" + state + "\": write any, passing, warning or critical");
    }
    NodeFilter filter = NodeFilter.of(exchange.query());
    NearSort near = exchange.nearSort();
    ListFilter listFilter = exchange.listFilter();
    List<Topic> topics = new ArrayList<>(List.of(new Topic.Checks()));
    if (!filter.isEmpty()) {
      topics.add(new Topic.Nodes());
    }
    return new CatalogRead(
        topics,
        CatalogRead.Part.REGISTRY,
        (snapshot, out) ->
            inStatus(exchange, near.nodes(snapshot.registry()), status, filter, listFilter, out));
  }

  private static ResponseContent inStatus(
      HttpExchange exchange,
      Collection<NodeEntry> nodes,
      @Nullable CheckStatus status,
      NodeFilter filter,
      ListFilter listFilter,
      JsonText out)
      throws IOException {
    out.list();
    for (NodeEntry entry : nodes) {
      if (!filter.matches(entry.node().value())) {
        continue;
      }
      for (Versioned<Check> check : entry.checks().values()) {
        if (status == null || check.value().status() == status) {
          checkForMonitor(exchange, out, listFilter, entry.node().value().name(), check);
        }
      }
    }
    return ResponseContent.json(out.endList());
  }

  /**
   * The instances of a service, each with its node and all checks that determine its health. With
   * {@code passing}, only instances that can be used. If too few of them are healthy, these include
   * unhealthy ones ({@link InstanceSelection}), which are marked by a member of their own.
   */
  CatalogRead service(HttpExchange exchange) {
    String name = exchange.tail("Missing service name");
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    NearSort near = exchange.nearSort();
    boolean passing = exchange.query().flag("passing");
    ListFilter listFilter = exchange.listFilter();
    return CatalogRead.ofRegistry(
        new Topic.OfService(name),
        (snapshot, out) -> {
          out.list();
          List<Instance> all = snapshot.registry().instances(name);
          InstanceSelection selection = InstanceSelection.of(all, true);
          for (Instance instance : near.sorted(all)) {
            if (filter.matches(instance) && (!passing || selection.selects(instance))) {
              boolean isProtected = passing && selection.selectsForProtection(instance);
              listFilter.write(out, one -> instance(one, datacenter, instance, isProtected));
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  /**
   * @param isProtected whether the instance is unhealthy, but returned because too few are healthy
   */
  static void instance(JsonText out, String datacenter, Instance instance, boolean isProtected)
      throws IOException {
    CatalogShapes.node(out.object().name("Node"), datacenter, instance.node());
    CatalogShapes.service(out.name("Service"), instance.service());
    out.name("Checks").list();
    for (Versioned<Check> check :
        DrainCheck.addedToStored(instance.service().value(), instance.checks())) {
      CatalogShapes.check(out, instance.node().value().name(), check);
    }
    out.endList();
    if (isProtected) {
      // Clients of Consul ignore unknown members.
      out.flag(PROTECTED, true);
    }
    out.end();
  }
}
