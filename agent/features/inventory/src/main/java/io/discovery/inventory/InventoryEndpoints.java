package io.discovery.inventory;

import io.discovery.api.catalog.InstanceFilter;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.values.FoldedNames;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * {@code /v1/sd}: the instances of many services in one answer, healthy or not. The parameters
 * {@code service}, {@code tag}, {@code node-meta} and {@code filter} select them.
 */
record InventoryEndpoints(String datacenter, boolean onlyPassing) implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/sd/", Route.Scope.CLUSTER_OBJECTS)
        .read(
            "prometheus",
            Permission.SERVICE_READ,
            it -> read(it, InventoryEndpoints::targets),
            "Targets for Prometheus' http_sd.")
        .filtered(HealthJson.class)
        .read(
            "instances",
            Permission.SERVICE_READ,
            it -> read(it, all -> all),
            "Instances of all services, for inventories.")
        .filtered(HealthJson.class);
  }

  /** The iterator keeps the stream from making the targets of a whole service at once. */
  private static Stream<?> targets(Stream<Member> all) {
    return StreamSupport.stream(
            Spliterators.spliteratorUnknownSize(all.iterator(), Spliterator.ORDERED), false)
        .flatMap(each -> PrometheusTarget.of(each).stream());
  }

  private CatalogRead read(HttpExchange exchange, Function<Stream<Member>, Stream<?>> format) {
    List<String> names =
        exchange.query().all("service").stream().map(FoldedNames::fold).distinct().toList();
    InstanceFilter filter = InstanceFilter.of(exchange.query());
    return new CatalogRead(
        List.of(new Topic.Checks(), new Topic.Services(), new Topic.Nodes()),
        CatalogRead.Part.REGISTRY,
        snapshot ->
            format.apply(
                (names.isEmpty() ? snapshot.registry().services().keySet() : names)
                    .stream()
                        .flatMap(name ->
                            members(exchange, filter, snapshot.registry().instances(name)))));
  }

  private Stream<Member> members(HttpExchange exchange, InstanceFilter filter, List<Instance> all) {
    InstanceSelection answered = InstanceSelection.of(all, onlyPassing);
    boolean isFiltered = !exchange.query().text("filter").isEmpty();
    return all.stream()
        .filter(filter::matches)
        .filter(each ->
            !isFiltered || exchange.listFilter().test(HealthJson.of(datacenter, each, false)))
        .map(each -> Member.of(datacenter, each, answered.selects(each)));
  }
}
