package io.discovery.agent.dns;

import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Node;
import io.discovery.federation.source.SourceChoice;
import io.discovery.localstate.LocalView;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds views from the {@link LastKnown} data and the machine's own services, when {@link
 * SourceChoice} allows the disk. Any thread.
 */
public final class StoredAnswers implements MetricValues.Source {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** Most topics that are kept ready; clients can invent any number of names of a template. */
  private static final int MAX_SHOWN = 4_096;

  private static final double MILLIS = 1e3;

  /**
   * The agent that answers.
   *
   * @param lastKnown returns null if nothing is known; may block
   * @param local returns the same object until it changes
   * @param builtIn the services that the agent registers by itself, which {@code local} lacks
   */
  public record Host(
      CatalogAccess catalog,
      Supplier<@Nullable LastKnown> lastKnown,
      Node node,
      Supplier<LocalView> local,
      Set<Topic> builtIn) {}

  private record Shown(LastKnown known, LocalView local, Snapshot view) {}

  private final Scheduler scheduler;
  private final Executor thread;
  private final SourceChoice choice;
  private final Host host;
  private final Map<Topic, Shown> shown = new ConcurrentHashMap<>();

  /**
   * @param thread may block
   */
  public StoredAnswers(Scheduler scheduler, Executor thread, SourceChoice choice, Host host) {
    this.scheduler = scheduler;
    this.thread = thread;
    this.choice = choice;
    this.host = host;
  }

  /** Returns the view that {@link #unlessFetched} has built, while it may be answered. */
  @SuppressWarnings("ReferenceEquality") // the local view is the same object until it changes
  @Nullable Snapshot view(Topic topic) {
    Shown last = choice.usesDisk() ? shown.get(topic) : null;
    if (last == null || !choice.mayUseDisk(hasLeader(), age(last.known()))) {
      return null;
    }
    return last.local() == host.local().get()
        ? last.view()
        : show((Topic.Subscribable) topic, last.known());
  }

  /** Releases the old catalog once the disk is no longer used. */
  void release() {
    if (!shown.isEmpty() && hasLeader()) {
      shown.clear();
    }
  }

  private boolean hasLeader() {
    return host.catalog().published().knownLeader();
  }

  private long age(LastKnown known) {
    return scheduler.millis() - known.confirmedMillis();
  }

  private @Nullable Snapshot show(Topic.Subscribable topic, LastKnown known) {
    LocalView local = host.local().get();
    Snapshot stored = Objects.requireNonNullElse(known.views().apply(topic), Snapshot.EMPTY);
    Snapshot whole =
        host.builtIn().contains(topic)
            ? stored
            : OwnServices.added(stored, topic, host.node(), local);
    Snapshot view = Visibility.of(whole, topic, known.permissions()).snapshot();
    // The token of a query may read other instances than that of DNS.
    boolean hasToken =
        view.queries().byId().values().stream().anyMatch(it -> it.value().hasToken());
    if (!SourceChoice.hasAnswer(view, topic)
        || (hasToken && !known.permissions().readsRegistry())) {
      shown.remove(topic);
      return null;
    }
    if (shown.size() >= MAX_SHOWN) {
      shown.clear();
    }
    shown.put(topic, new Shown(known, local, view));
    return view;
  }

  /** Completes with the view that a query without servers would get; fails if there is none. */
  public CompletableFuture<Snapshot> withoutServers(Topic.Subscribable topic) {
    return unlessFetched(topic, CompletableFuture.failedFuture(CommandFailure.noLeader()))
        .thenApply(_ -> Optional.ofNullable(view(topic)).orElseThrow(CommandFailure::noLeader))
        .toCompletableFuture();
  }

  /** Completes with the fetch, or when {@link #view} has the topic in its place. */
  CompletionStage<?> unlessFetched(Topic.Subscribable topic, CompletableFuture<?> fetched) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Scheduler.Timer late =
        scheduler.after(
            choice.waitBeforeDisk(), () -> thread.execute(() -> read(topic, result, null)));
    var _ =
        fetched.whenComplete((_, failure) -> {
          if (failure == null) {
            result.complete(true);
          } else {
            thread.execute(() -> read(topic, result, failure));
          }
        });
    var _ =
        result.whenComplete((_, _) -> {
          late.cancel();
          fetched.cancel(false);
        });
    return result;
  }

  /**
   * @param failure null while the fetch goes on
   */
  private void read(
      Topic.Subscribable topic, CompletableFuture<Boolean> result, @Nullable Throwable failure) {
    boolean first = !choice.usesDisk();
    if (first) {
      // Those of an earlier outage.
      shown.clear();
    }
    LastKnown known = result.isDone() || hasLeader() ? null : host.lastKnown().get();
    if (known != null && choice.mayUseDisk(hasLeader(), age(known)) && show(topic, known) != null) {
      if (first) {
        LOG.log(
            System.Logger.Level.WARNING,
            "no leader is known; the agent answers DNS queries from this machine's services and"
                + " from cached data as of "
                + Instant.ofEpochMilli(known.confirmedMillis()));
      }
      choice.answeredFromDisk(scheduler.nanos(), age(known));
      result.complete(true);
    } else if (failure != null) {
      result.completeExceptionally(failure);
    }
  }

  @Override
  public void collect(MetricValues values) {
    long oldest =
        hasLeader() || !choice.usesDisk()
            ? 0
            : shown.values().stream().mapToLong(it -> age(it.known())).max().orElse(0);
    values.add(Metric.DNS_STORED_AGE, oldest / MILLIS);
  }
}
