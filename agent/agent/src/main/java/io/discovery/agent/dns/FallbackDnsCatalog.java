package io.discovery.agent.dns;

import io.discovery.acl.Visibility;
import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.dns.Distances;
import io.discovery.localstate.LocalView;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Answers from the {@link LastKnown} data and the machine's own services if a topic cannot be
 * fetched for lack of a leader. It never says that a name does not exist: resolvers would cache
 * that. Any thread.
 */
public final class FallbackDnsCatalog implements DnsCatalog, MetricValues.Source {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** How long the first query waits for current data: most of the time that it has. */
  private static final Duration FIRST_WAIT = Duration.ofMillis(1_500);

  /** The same once another name has waited in vain. */
  private static final Duration LATER_WAIT = Duration.ofMillis(200);

  /** Most topics that are kept ready; clients can invent any number of names of a template. */
  private static final int MAX_SHOWN = 4_096;

  private static final double MILLIS = 1e3;

  /** The agent in which this catalog runs. */
  public interface Host {
    boolean hasLeader();

    /** Returns null if nothing is known. May block. */
    @Nullable LastKnown lastKnown();

    Node node();

    /** Whether the agent registers this service by itself, so that {@link #local} lacks it. */
    boolean isBuiltIn(Topic topic);

    /** Returns the same object until it changes. */
    LocalView local();
  }

  private record Shown(LastKnown known, LocalView local, Snapshot view) {}

  private final DnsCatalog current;
  private final Host host;
  private final Duration maxStale;
  private final Scheduler scheduler;
  private final Executor thread;
  private final Map<Topic, Shown> shown = new ConcurrentHashMap<>();
  private volatile boolean inUse;

  /**
   * @param thread may block
   */
  public FallbackDnsCatalog(
      DnsCatalog current, Host host, Duration maxStale, Scheduler scheduler, Executor thread) {
    this.current = current;
    this.host = host;
    this.maxStale = maxStale;
    this.scheduler = scheduler;
    this.thread = thread;
  }

  @Override
  public @Nullable Registry registry(Topic topic) {
    Registry found = current.registry(topic);
    Snapshot old = inUse ? view(topic) : null;
    return found != null || old == null ? found : old.registry();
  }

  @Override
  public @Nullable QueryState queries(Topic topic) {
    QueryState found = current.queries(topic);
    Snapshot old = found == null && inUse ? view(topic) : null;
    return old == null ? found : old.queries();
  }

  @SuppressWarnings("ReferenceEquality") // the local view is the same object until it changes
  private @Nullable Snapshot view(Topic topic) {
    if (host.hasLeader()) {
      inUse = false;
      shown.clear();
      return null;
    }
    Shown last = shown.get(topic);
    if (last == null || isTooOld(last.known())) {
      return null;
    }
    return last.local() == host.local()
        ? last.view()
        : show((Topic.Subscribable) topic, last.known());
  }

  private boolean isTooOld(LastKnown known) {
    return scheduler.millis() - known.confirmedMillis() > maxStale.toMillis();
  }

  private @Nullable Snapshot show(Topic.Subscribable topic, LastKnown known) {
    LocalView local = host.local();
    Snapshot stored = Objects.requireNonNullElse(known.views().apply(topic), Snapshot.EMPTY);
    Snapshot view =
        Visibility.of(
                host.isBuiltIn(topic)
                    ? stored
                    : OwnServices.added(stored, topic, host.node(), local),
                topic,
                known.permissions())
            .snapshot();
    // The token of a query may read other instances than that of DNS.
    boolean hasToken =
        view.queries().byId().values().stream().anyMatch(it -> it.value().hasToken());
    if (!hasAnswer(view, topic) || (hasToken && !known.permissions().readsRegistry())) {
      shown.remove(topic);
      return null;
    }
    if (shown.size() >= MAX_SHOWN) {
      shown.clear();
    }
    shown.put(topic, new Shown(known, local, view));
    return view;
  }

  /** A service without a healthy instance would get NXDOMAIN, but may have others by now. */
  private static boolean hasAnswer(Snapshot view, Topic.Subscribable topic) {
    if (!(topic instanceof Topic.OfService service)) {
      return TopicView.exists(view, topic);
    }
    List<Instance> all = view.registry().instances(service.name());
    return all.stream().anyMatch(InstanceSelection.of(all, /* onlyPassing= */ false)::selects);
  }

  @Override
  public CompletionStage<?> fetch(Topic topic) {
    CompletableFuture<?> fetched = current.fetch(topic).toCompletableFuture();
    if (!(topic instanceof Topic.Subscribable local)) {
      return fetched;
    }
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Scheduler.Timer late =
        scheduler.after(
            inUse ? LATER_WAIT : FIRST_WAIT,
            () -> thread.execute(() -> fallBack(local, result, null)));
    var _ =
        fetched.whenComplete(
            (_, failure) -> {
              if (failure == null) {
                result.complete(true);
              } else {
                thread.execute(() -> fallBack(local, result, failure));
              }
            });
    var _ =
        result.whenComplete(
            (_, _) -> {
              late.cancel();
              fetched.cancel(false);
            });
    return result;
  }

  /**
   * @param failure null while the fetch goes on
   */
  private void fallBack(
      Topic.Subscribable topic, CompletableFuture<Boolean> result, @Nullable Throwable failure) {
    LastKnown known = result.isDone() || host.hasLeader() ? null : host.lastKnown();
    if (known != null && !isTooOld(known) && show(topic, known) != null) {
      if (!inUse) {
        LOG.log(
            System.Logger.Level.WARNING,
            "no leader is known; the agent answers DNS queries from this machine's services and"
                + " from cached data as of "
                + Instant.ofEpochMilli(known.confirmedMillis()));
      }
      inUse = true;
      result.complete(true);
    } else if (failure != null) {
      result.completeExceptionally(failure);
    }
  }

  @Override
  public List<KnownDatacenter> datacenters() {
    return current.datacenters();
  }

  @Override
  public Distances distances() {
    return current.distances();
  }

  @Override
  public void collect(MetricValues values) {
    long now = scheduler.millis();
    long oldest =
        host.hasLeader()
            ? now
            : shown.values().stream()
                .mapToLong(it -> it.known().confirmedMillis())
                .min()
                .orElse(now);
    values.add(Metric.DNS_STORED_AGE, (now - oldest) / MILLIS);
  }
}
