package io.discovery.agent.queries;

import io.discovery.agent.catalog.CatalogAccess;
import io.discovery.agent.files.ConfigDirectories;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.PreparedQuery;
import io.discovery.catalog.QueryChange;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Declares the queries of a server's files whenever the catalog has another declaration of this
 * server: after a change of the files, and after a restore. Any thread; idle while nothing changes.
 */
public final class QuerySync implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.queries");

  /** Time until a declaration that has to wait is tried again, ms; about one election. */
  private static final long RETRY_MILLIS = 1000;

  private final CatalogAccess catalog;
  private final String node;

  /** Null until the files have been read: an empty declaration would remove all queries. */
  private ConfigDirectories.@Nullable Definitions files;

  private CatalogAccess.@Nullable Watch watch;
  private boolean caughtUp;
  private boolean closed;

  /** Whether a command or a retry is pending; its end compares again. */
  private boolean pending;

  /** The last command that was applied. Repeating it is useless until queries change. */
  private @Nullable Command applied;

  private long appliedAt;
  private String lastWarning = "";

  private QuerySync(CatalogAccess catalog, String node) {
    this.catalog = catalog;
    this.node = node;
  }

  /**
   * Creates the component; it writes nothing before {@link #use}.
   *
   * @param ready completes when the catalog of this agent is current
   * @param server false on a client agent, which declares nothing
   */
  public static QuerySync start(
      CatalogAccess catalog, CompletionStage<?> ready, String node, boolean server) {
    QuerySync sync = new QuerySync(catalog, node);
    if (server) {
      var _ = ready.thenRunAsync(sync::caughtUp);
    }
    return sync;
  }

  /** Sets what the files declare; does not block. */
  public synchronized void use(ConfigDirectories.Definitions definitions) {
    files = definitions;
    compare();
  }

  private synchronized void caughtUp() {
    caughtUp = true;
    compare();
  }

  private synchronized void compare() {
    ConfigDirectories.Definitions declared = files;
    if (closed || pending || !caughtUp || declared == null) {
      return;
    }
    Snapshot state = catalog.published().snapshot();
    Topic queries = new Topic.Queries();
    cancelWatch();
    watch =
        catalog.watch(
            queries,
            state.indexOf(queries),
            () -> ForkJoinPool.commonPool().execute(this::compare));
    QueryCommands.Declare command =
        new QueryCommands.Declare(node, declared.sections().queries(), broken(state, declared));
    if (QueryChange.isDeclared(state, command)) {
      lastWarning = "";
    } else if (state.featureLevel() < FeatureLevel.since(command)) {
      retry("not all servers are known to support queries; upgrade those with an older version");
    } else if (!command.equals(applied) || state.indexOf(queries) > appliedAt) {
      pending = true;
      var _ =
          catalog
              .submit(command)
              .whenCompleteAsync((result, failure) -> completed(command, result, failure));
    }
  }

  /** The files of stored queries that are refused now, or whose directory cannot be listed. */
  private static List<String> broken(Snapshot state, ConfigDirectories.Definitions files) {
    // A file that cannot be read or parsed counts as broken for policies and queries alike.
    Set<String> refused = new HashSet<>(files.policies().brokenPaths());
    refused.addAll(files.sections().refusedQueryFiles());
    return state.queries().byId().values().stream()
        .map(each -> each.value())
        .filter(PreparedQuery::isFromFile)
        .map(PreparedQuery::file)
        .filter(file -> refused.contains(file) || refused.contains(parent(file)))
        .distinct()
        .toList();
  }

  private static String parent(String file) {
    return String.valueOf(Path.of(file).getParent());
  }

  private synchronized void completed(
      QueryCommands.Declare command,
      CatalogAccess.@Nullable Applied result,
      @Nullable Throwable failure) {
    if (result == null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      retry((cause == null ? "no result" : cause.getMessage()) + "; the server tries again");
      return;
    }
    applied = command;
    appliedAt = result.index();
    if (result.result() instanceof Command.Result.Refused refused) {
      warn("queries refused why=" + refused.why());
    } else {
      LOG.log(Level.INFO, "prepared queries from files applied count=" + command.queries().size());
    }
    resume();
  }

  private void retry(String why) {
    warn("change of queries delayed why=" + why);
    pending = true;
    CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS).execute(this::resume);
  }

  private synchronized void resume() {
    pending = false;
    compare();
  }

  private void warn(String line) {
    if (!closed && !line.equals(lastWarning)) {
      lastWarning = line;
      LOG.log(Level.WARNING, line);
    }
  }

  private void cancelWatch() {
    if (watch != null) {
      watch.cancel();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    cancelWatch();
  }
}
