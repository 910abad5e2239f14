package io.discovery.queries;

import io.discovery.api.http.HttpExchange;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Collects the instances of one execution of a query from the datacenters, in order. One that is
 * unreachable or slow is skipped. Belongs to the event loop of its request.
 */
final class QueryFailover {
  /** Longest wait for the first content of a service in another datacenter, ms. */
  private static final long FETCH_MILLIS = 1_000;

  /** The selected instances of one datacenter. */
  record Found(String datacenter, List<Instance> instances) {}

  private final HttpExchange exchange;
  private final Datacenters datacenters;
  private final QuerySelection selection;
  private final Function<Snapshot, List<Instance>> select;
  private final List<KnownDatacenter> known;
  private final List<String> candidates;
  private final Map<String, CompletableFuture<Optional<Snapshot>>> reads = new HashMap<>();
  private final List<Found> found = new ArrayList<>();
  private int failovers;

  /**
   * @param local the result in the own datacenter
   * @param select returns the instances that the client gets of a datacenter's state
   */
  QueryFailover(
      HttpExchange exchange,
      Datacenters datacenters,
      QuerySelection selection,
      Found local,
      Function<Snapshot, List<Instance>> select) {
    this.exchange = exchange;
    this.datacenters = datacenters;
    this.selection = selection;
    this.select = select;
    known = datacenters.nearestFirst();
    candidates = selection.otherDatacenters(known.stream().map(KnownDatacenter::name).toList());
    found.add(local);
  }

  /** Runs the step when the result is complete. */
  void collect(Runnable then) {
    if (selection.merge()) {
      candidates.forEach(each -> reads.put(each, fetch(each)));
    }
    collect(0, then);
  }

  private void collect(int next, Runnable then) {
    boolean any = found.stream().anyMatch(each -> !each.instances().isEmpty());
    if (next == candidates.size() || (any && !selection.merge())) {
      then.run();
      return;
    }
    failovers += any ? 0 : 1;
    String datacenter = candidates.get(next);
    exchange.after(
        reads.computeIfAbsent(datacenter, this::fetch),
        state -> {
          state.ifPresent(present -> found.add(new Found(datacenter, select.apply(present))));
          collect(next + 1, then);
        });
  }

  private CompletableFuture<Optional<Snapshot>> fetch(String datacenter) {
    CatalogAccess catalog = datacenters.catalog(datacenter);
    if (catalog == null || !known.contains(new KnownDatacenter(datacenter, true))) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    List<Topic> topics = List.of(new Topic.OfService(selection.service()));
    CompletableFuture<?> fetched =
        catalog.published(topics) != null
            ? CompletableFuture.completedFuture(true)
            : catalog
                .fetch(topics)
                .toCompletableFuture()
                .orTimeout(FETCH_MILLIS, TimeUnit.MILLISECONDS);
    return fetched.handle(
        (_, _) -> Optional.ofNullable(catalog.published(topics)).map(PublishedState::snapshot));
  }

  /** The datacenters that have answered, the own one first. */
  List<Found> found() {
    return found;
  }

  /** The first datacenter with an instance; as in Consul, else the last one that has answered. */
  String datacenter() {
    return found.stream()
        .filter(each -> !each.instances().isEmpty())
        .findFirst()
        .orElse(found.getLast())
        .datacenter();
  }

  /** Number of other datacenters that were tried until one had an instance. */
  int failovers() {
    return failovers;
  }
}
