package io.discovery.queries;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.federation.Reachability;
import io.discovery.os.Failures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the instances of one execution of a query from the datacenters, in order. One that
 * cannot be read is skipped; without any instance, the query then fails. Belongs to the event loop
 * of its request.
 */
final class QueryFailover {
  /** Longest wait for the first content of a service in another datacenter, ms. */
  private static final long FETCH_MILLIS = 1_000;

  /** The selected instances of one datacenter. */
  record Found(String datacenter, List<Instance> instances) {}

  /** The data of a datacenter with its age, or else the problem. */
  private record Read(@Nullable PublishedState state, long ageMillis, String problem) {}

  private final HttpExchange exchange;
  private final Datacenters datacenters;
  private final QuerySelection selection;
  private final Function<Snapshot, List<Instance>> select;

  private final List<String> candidates;
  private final Map<String, CompletableFuture<Read>> reads = new HashMap<>();
  private final List<Found> found = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private int failovers;
  private long ageMillis;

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
    List<KnownDatacenter> known = datacenters.nearestFirst();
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
      if (!any && !skipped.isEmpty()) {
        throw new HttpProblem(
            500, "the query has found no instance, but " + String.join("; ", skipped));
      }
      then.run();
      return;
    }
    failovers += any ? 0 : 1;
    String datacenter = candidates.get(next);
    exchange.after(
        reads.computeIfAbsent(datacenter, this::fetch),
        read -> {
          PublishedState state = read.state();
          if (state == null) {
            skipped.add("datacenter " + datacenter + " cannot be read: " + read.problem());
          } else {
            found.add(new Found(datacenter, select.apply(state.snapshot())));
            ageMillis = Math.max(ageMillis, state.knownLeader() ? 0 : read.ageMillis());
          }
          collect(next + 1, then);
        });
  }

  private CompletableFuture<Read> fetch(String datacenter) {
    CatalogAccess catalog = datacenters.catalog(datacenter);
    Reachability reach = datacenters.reach(datacenter);
    if (catalog == null || reach == null || !reach.reachable()) {
      return CompletableFuture.completedFuture(
          new Read(null, 0, reach == null ? "it was removed" : reach.problem()));
    }
    List<Topic> topics = List.of(new Topic.OfService(selection.service()));
    CompletableFuture<?> fetched =
        catalog.published(topics) != null
            ? CompletableFuture.completedFuture(true)
            : catalog
                .fetch(topics)
                .toCompletableFuture()
                .orTimeout(FETCH_MILLIS, TimeUnit.MILLISECONDS);
    return fetched.handle((_, failure) ->
        new Read(
            catalog.published(topics),
            catalog.lastContactMillis(),
            failure != null && Failures.cause(failure) instanceof CommandFailure cause
                ? Failures.reason(cause)
                : "it has not answered in time"));
  }

  /** The age of the oldest data from a datacenter without a leader; 0 if all is current. */
  long ageMillis() {
    return ageMillis;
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
