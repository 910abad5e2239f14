package io.discovery.git;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.Leadership;
import io.discovery.catalog.Snapshot;
import io.discovery.git.part.GitProblem;
import io.discovery.git.part.GitState;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The Git sources of a server. Any thread; all methods return at once. Those with a result that
 * comes later work only on the leader, and fail with {@link CommandFailure}.
 */
public final class GitSync implements MetricValues.Source, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.git");

  private final CatalogAccess catalog;
  private final Leadership leadership;
  private final GitRepository.Opener opener;
  private final Path clones;
  private volatile Map<String, SourceLoop> loops = Map.of();

  /** The ends of stopped loops, by name: a new loop must not use the clone before. */
  private final Map<String, CompletableFuture<?>> stopping = new HashMap<>();

  private boolean closed;

  /**
   * @param clones directory with one clone for each source; created when it is needed
   */
  public GitSync(
      CatalogAccess catalog, Leadership leadership, GitRepository.Opener opener, Path clones) {
    this.catalog = catalog;
    this.leadership = leadership;
    this.opener = opener;
    this.clones = clones;
  }

  /** Starts, changes and stops sources. The keys of a stopped source stay in the store. */
  public synchronized void use(List<GitSettings> configured) {
    Map<String, SourceLoop> next = new HashMap<>();
    stopping.values().removeIf(CompletableFuture::isDone);
    loops.forEach((name, loop) -> {
      if (configured.contains(loop.settings())) {
        next.put(name, loop);
        return;
      }
      boolean removed = configured.stream().noneMatch(each -> each.name().equals(name));
      stopping.put(name, loop.stop(removed));
      if (removed) {
        LOG.log(System.Logger.Level.INFO, "git source removed name=" + name + ": its keys stay");
      }
    });
    for (GitSettings each : configured) {
      if (!closed && !next.containsKey(each.name())) {
        SourceLoop loop =
            new SourceLoop(each, catalog, leadership, opener, clones.resolve(each.name()));
        loop.startAfter(
            stopping.getOrDefault(each.name(), CompletableFuture.completedFuture(true)));
        next.put(each.name(), loop);
        LOG.log(
            System.Logger.Level.INFO,
            "git source configured name=%s source=%s".formatted(each.name(), each.remote()));
      }
    }
    loops = Map.copyOf(next);
  }

  /** The sources that this server or the cluster knows, by name. */
  public List<GitStatus> status() {
    Snapshot state = catalog.published().snapshot();
    SortedSet<String> names = new TreeSet<>(GitState.in(state).sources().keySet());
    names.addAll(loops.keySet());
    return names.stream().map(name -> GitStatus.of(name, settings(name), state)).toList();
  }

  /** The source of that name; null if neither this server nor the cluster knows it. */
  public @Nullable GitStatus status(String name) {
    return status().stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
  }

  private @Nullable GitSettings settings(String name) {
    SourceLoop loop = loops.get(name);
    return loop == null ? null : loop.settings();
  }

  /** Fetches now; completes with whether the newest commit is in effect. */
  public CompletionStage<Boolean> sync(String name) {
    return on(name, SourceLoop::sync);
  }

  /** Like {@link #sync}, with consent to the commit whose id begins with these digits. */
  public CompletionStage<Boolean> accept(String name, String commit) {
    return on(name, loop -> loop.accept(commit));
  }

  /** Fetches now; completes with what the newest commit would change. */
  public CompletionStage<CommitPlan> preview(String name) {
    return on(name, SourceLoop::preview);
  }

  /** The last {@code limit} changes of a key, from the commit in effect backwards. */
  public CompletionStage<KeyHistory> history(String name, String key, int limit) {
    return on(name, loop -> loop.history(key, limit));
  }

  private <T> CompletionStage<T> on(String name, Function<SourceLoop, CompletionStage<T>> action) {
    SourceLoop loop = loops.get(name);
    return loop == null
        ? CompletableFuture.failedStage(
            new CommandFailure(
                CommandFailure.Kind.REFUSED,
                "the leader has no git_sync entry named \"%s\"; add the entry on all servers"
                    .formatted(name)))
        : action.apply(loop);
  }

  @Override
  public void collect(MetricValues values) {
    for (GitStatus each : status()) {
      String name = each.name();
      GitProblem problem = each.problem();
      values.add(Metric.GIT_KEYS, each.source().owned().byName().size(), name);
      values.add(Metric.GIT_EDITED_KEYS, each.source().edited().size(), name);
      values.add(Metric.GIT_BLOCKED, problem != null, name);
      if (problem != null) {
        String line = problem.line() == 0 ? "" : Integer.toString(problem.line());
        values.add(Metric.GIT_PROBLEM, true, name, problem.kind(), problem.file(), line);
      }
      SourceLoop loop = loops.get(name);
      long synced = loop == null ? 0 : loop.syncedAtMillis();
      if (synced > 0) {
        values.add(Metric.GIT_SYNC_AGE, (System.currentTimeMillis() - synced) / 1000.0, name);
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    for (SourceLoop loop : loops.values()) {
      var _ = loop.stop(false);
    }
    loops = Map.of();
  }
}
