package io.discovery.datacenters;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.federation.Poll;
import io.discovery.federation.Reachability;
import io.discovery.federation.Update;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The other datacenters of a client agent, which reads them through its own servers. */
public final class ClientDatacenters implements Datacenters, AutoCloseable {
  private final SerialExecutor thread = new SerialExecutor("datacenters");
  private final Function<Call, CompletableFuture<Reply>> servers;
  private final Duration maxStale;
  private final Map<String, FollowedCatalog> catalogs = new ConcurrentHashMap<>();
  private final KnownDatacenters known = new KnownDatacenters();
  private volatile boolean listed;

  /**
   * @param servers sends a call to any server; cancelling the result cancels the call
   */
  public ClientDatacenters(Function<Call, CompletableFuture<Reply>> servers, Duration maxStale) {
    this.servers = servers;
    this.maxStale = maxStale;
  }

  /** Takes what a server has reported; null if none can be reached. Called by one thread. */
  public void reported(@Nullable List<Reachability> all) {
    known.set(
        all != null
            ? all
            : known.reach().stream()
                .map(each ->
                    new Reachability(
                        each.name(),
                        false,
                        "",
                        "this agent cannot reach any server of its own datacenter"))
                .toList());
    if (all != null) {
      listed = true;
    }
    for (String name : List.copyOf(catalogs.keySet())) {
      FollowedCatalog gone = known.find(name) == null ? catalogs.remove(name) : null;
      if (gone != null) {
        thread.execute(gone::close);
      }
    }
  }

  @Override
  public List<KnownDatacenter> nearestFirst() {
    return known.nearestFirst();
  }

  @Override
  public boolean areKnown() {
    return listed;
  }

  @Override
  public @Nullable Reachability reach(String datacenter) {
    return known.find(datacenter);
  }

  @Override
  public @Nullable CatalogAccess catalog(String datacenter) {
    return known.find(datacenter) == null
        ? null
        : catalogs.computeIfAbsent(
            datacenter,
            name ->
                new FollowedCatalog(
                    Scheduler.SYSTEM,
                    thread,
                    poll -> send(name, poll),
                    () -> known.of(name),
                    maxStale));
  }

  private CompletableFuture<List<Update>> send(String datacenter, Poll poll) {
    return Polls.updates(servers.apply(Polls.call(datacenter, poll)));
  }

  @Override
  public void close() {
    thread.close();
  }
}
