package io.discovery.api.catalog;

import io.discovery.acl.Requirement;
import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.DnsSelection;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.UnknownNames;
import io.discovery.api.model.CatalogJson.BriefHealthJson;
import io.discovery.api.model.CatalogJson.CheckJson;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.model.ExternalDefinition;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/health}: the results of the checks.
 *
 * @param onlyPassing whether this agent's DNS leaves out instances with a warning
 * @param awaitsRegistrations whether the catalog may lack instances of running agents
 */
public record HealthEndpoints(
    String datacenter, boolean onlyPassing, BooleanSupplier awaitsRegistrations)
    implements Endpoints {
  /** Matches every status. */
  private static final String ANY = "any";

  /** States that clients ask for, but no check has: maintenance is a critical check. */
  private static final Set<String> UNUSED_STATES = Set.of("unknown", "maintenance");

  /** The routes from which monitors read {@link ExternalDefinition}s. Local users differ there. */
  public static final Set<String> OF_MONITORS =
      Set.of("/v1/health/node/", "/v1/health/checks/", "/v1/health/state/");

  /** A check and the name of its node. */
  private record NodeCheck(String node, Versioned<Check> check) {
    static Stream<NodeCheck> all(NodeEntry on) {
      return on.checks().values().stream()
          .map(each -> new NodeCheck(on.node().value().name(), each));
    }

    static Stream<NodeCheck> ofService(Instance instance) {
      return instance.checks().stream()
          .filter(each -> !each.value().serviceId().isEmpty())
          .map(each -> new NodeCheck(instance.node().value().name(), each));
    }
  }

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/health/", Route.Scope.CLUSTER_OBJECTS)
        .read("node/", Permission.NODE_READ, this::node, "Checks of a node.")
        .filtered(CheckJson.class)
        .read("checks/", Permission.SERVICE_READ, this::checks, "Checks of a service.")
        .filtered(CheckJson.class)
        .read("state/", Permission.NODE_READ, this::state, "Checks that have the given status.")
        .filtered(CheckJson.class)
        .read(
            "service/",
            Permission.SERVICE_READ,
            this::service,
            "A service's instances with their checks.")
        .filtered(HealthJson.class);
  }

  /** All checks of one node. */
  private CatalogRead node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    return CatalogRead.ofRegistry(
        new Topic.OfNode(name),
        snapshot ->
            forMonitor(exchange, snapshot.registry().node(name).stream().flatMap(NodeCheck::all)));
  }

  /** The checks of the instances of a service, without the checks of their nodes. */
  private CatalogRead checks(HttpExchange exchange) {
    String name = exchange.tail("Missing service name");
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    return CatalogRead.ofRegistry(
        new Topic.OfService(name),
        snapshot ->
            forMonitor(
                exchange,
                exchange.nearSort().sorted(snapshot.registry().instances(name)).stream()
                    .filter(each -> filter.matches(each.node()))
                    .flatMap(NodeCheck::ofService)));
  }

  /** All checks with one status, or with any. */
  private CatalogRead state(HttpExchange exchange) {
    String state = exchange.tail("Missing check state");
    if (UNUSED_STATES.contains(state)) {
      return CatalogRead.ofRegistry(new Topic.Checks(), _ -> List.of());
    }
    @Nullable CheckStatus status = CheckStatus.ofWireName(state).orElse(null);
    if (status == null && !state.equals(ANY)) {
      throw HttpProblem.bad(
          "Unknown check state \""
              + state
              + "\": write \"any\", \"passing\", \"warning\" or \"critical\"");
    }
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    return new CatalogRead(
        filter.topics(new Topic.Checks()),
        CatalogRead.Part.REGISTRY,
        snapshot -> {
          Collection<NodeEntry> nodes = exchange.nearSort().nodes(snapshot.registry());
          return forMonitor(
              exchange,
              nodes.stream()
                  .filter(each -> filter.matches(each.node()))
                  .flatMap(NodeCheck::all)
                  .filter(each -> status == null || each.check().value().status() == status));
        });
  }

  /** The checks, with the secrets that the client may see. */
  private static Object forMonitor(HttpExchange exchange, Stream<NodeCheck> checks) {
    List<CheckJson> found = new ArrayList<>();
    boolean anySecrets = false;
    for (NodeCheck each : checks.toList()) {
      String definition = each.check().value().externalDefinition();
      boolean hasSecrets = !ExternalDefinition.withoutSecrets(definition).equals(definition);
      anySecrets |= hasSecrets;
      found.add(
          CheckJson.of(
              each.node(), each.check(), hasSecrets && showsSecrets(exchange, each.node())));
    }
    found.removeIf(exchange.listFilter().negate());
    return anySecrets ? new CatalogRead.Private(found) : found;
  }

  /**
   * Whether the client gets the secrets of the definitions on a node: a monitor writes the node.
   */
  static boolean showsSecrets(HttpExchange exchange, String node) {
    return !exchange.request().isReadOnly()
        && exchange.grant().effective().allows(Requirement.write(Resource.NODE, node));
  }

  /**
   * The instances of a service, each with its node and all checks that determine its health. With
   * {@code passing} or {@code in-dns}, only instances that can be used. If too few of them are
   * healthy, these include unhealthy ones ({@link InstanceSelection}), which are marked by a member
   * of their own.
   *
   * <p>Puppet sends {@code in-dns} together with {@code passing}, which is the nearest selection
   * that Consul has. So {@code in-dns} has priority.
   */
  private CatalogRead service(HttpExchange exchange) {
    String name = exchange.tail("Missing service name");
    Query query = exchange.query();
    InstanceFilter filter = InstanceFilter.of(query);
    boolean inDns = DnsSelection.isRequested(query);
    boolean usable = query.flag("passing") || inDns;
    boolean strict = !inDns || DnsSelection.onlyPassing(query, onlyPassing);
    boolean absent = query.flag("include-absent");
    boolean brief = query.flag("brief");
    if (absent && usable) {
      throw HttpProblem.bad(
          "An absent instance is never passing: omit ?%s or ?include-absent"
              .formatted(inDns ? "in-dns" : "passing"));
    }
    AddressTranslation addresses = AddressTranslation.of(exchange, datacenter);
    CatalogRead.Body body =
        snapshot -> {
          List<Instance> all =
              absent ? Expectations.instances(snapshot, name) : snapshot.registry().instances(name);
          InstanceSelection selection = InstanceSelection.of(all, strict);
          Stream<HealthJson> found =
              exchange.nearSort().sorted(all).stream()
                  .filter(each -> filter.matches(each) && (!usable || selection.selects(each)))
                  .map(each ->
                      HealthJson.of(
                          datacenter,
                          addresses.instance(each),
                          usable && selection.selectsForProtection(each)))
                  .filter(exchange.listFilter());
          return brief ? brief(exchange, snapshot, name, found) : found;
        };
    Topic topic = new Topic.OfService(name);
    return absent ? CatalogRead.withAbsent(topic, body) : CatalogRead.ofRegistry(topic, body);
  }

  /**
   * The answer for Puppet, which writes it into files that last until its next run. So it must not
   * take an incomplete catalog, or a mistyped name, for a service without healthy instances.
   */
  private Object brief(
      HttpExchange exchange, Snapshot snapshot, String name, Stream<HealthJson> found) {
    if (awaitsRegistrations.getAsBoolean()) {
      throw new HttpProblem(
          503,
          "read refused: the servers are new or rebuilt, and agents are still registering; retry in"
              + " a few seconds");
    }
    List<String> notes = new UnknownNames(exchange, snapshot.registry()).ofService(name);
    if (notes.isEmpty() || !Expectations.instances(snapshot, name).isEmpty()) {
      return found.map(BriefHealthJson::of);
    }
    // The suggested names depend on the client's permissions.
    return new ResponseContent(
        404, ResponseContent.Kind.PRIVATE_TEXT, notes.getFirst().getBytes(StandardCharsets.UTF_8));
  }
}
