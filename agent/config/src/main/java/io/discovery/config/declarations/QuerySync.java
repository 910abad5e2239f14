package io.discovery.config.declarations;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.PreparedQuery;
import io.discovery.catalog.QueryChange;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.config.declarations.DeclarationSync.Declaration;
import io.discovery.config.declarations.DeclarationSync.Executors;
import io.discovery.config.files.ConfigDirectories;
import io.discovery.config.keys.ServerKeys;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Declares the prepared queries of a server's files. Any thread. */
public final class QuerySync implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.queries");

  private final DeclarationSync sync;
  private final String node;
  private final boolean server;

  /**
   * Creates the component; it writes nothing before {@link #caughtUp} and {@link #use}.
   *
   * @param server false on a client agent, which declares nothing
   */
  public QuerySync(CatalogAccess catalog, String node, boolean server) {
    this.sync = new DeclarationSync(catalog, new Topic.Queries(), "queries", LOG, Executors.SHARED);
    this.node = node;
    this.server = server;
  }

  /** Sets what the files declare; does not block. */
  public void use(ConfigDirectories.Definitions files) {
    if (server) {
      sync.use(state -> declaration(state, files));
    }
  }

  /** Reports that the catalog of this agent is current. */
  public void caughtUp() {
    sync.caughtUp();
  }

  private Declaration declaration(Snapshot state, ConfigDirectories.Definitions files) {
    List<PreparedQuery> queries = files.get(ServerKeys.QUERIES).all();
    QueryCommands.Declare command = new QueryCommands.Declare(node, queries, broken(state, files));
    return new Declaration(
        command,
        QueryChange.isDeclared(state, command),
        () -> LOG.log(Level.INFO, "prepared queries from files applied count=" + queries.size()));
  }

  /** The files of stored queries that are refused now, or whose directory cannot be listed. */
  private static List<String> broken(Snapshot state, ConfigDirectories.Definitions files) {
    // A file that cannot be read or parsed counts as broken for policies and queries alike.
    Set<String> refused = new HashSet<>(files.policies().brokenPaths());
    refused.addAll(files.get(ServerKeys.QUERIES).refusedFiles());
    return state.queries().byId().values().stream()
        .map(Versioned::value)
        .filter(PreparedQuery::isFromFile)
        .map(PreparedQuery::file)
        .filter(file -> DeclarationSync.isBroken(file, refused))
        .distinct()
        .toList();
  }

  @Override
  public void close() {
    sync.close();
  }
}
