package io.discovery.queries;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.change.QueryChange;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.config.declarations.DeclarationSync;
import io.discovery.config.declarations.DeclarationSync.Declaration;
import io.discovery.config.declarations.DeclarationSync.Executors;
import io.discovery.config.keys.AccessKeys;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.config.schema.FollowedValues;
import io.discovery.localstate.query.QueryReader;
import io.discovery.runtime.Threads;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Declares the prepared queries of a server's files. Any thread. */
final class QuerySync implements Feature.Running {
  static final ConfigSection SECTION = new ConfigSection();

  /** All queries of a server are declared in one log entry. */
  private static final int MAX_QUERIES = 1024;

  private static final FollowedKey<Entries<PreparedQuery>> QUERIES =
      SECTION.entries(
          "queries",
          "Prepared queries. Only servers use this key. See docs/integrate/queries.md.",
          MAX_QUERIES,
          QueryReader::ofFile,
          (one, other) ->
              FoldedNames.fold(one.name()).equals(FoldedNames.fold(other.name()))
                  ? "has the same name as"
                  : "");

  private static final System.Logger LOG = System.getLogger("io.discovery.queries");

  private final DeclarationSync sync;
  private final AgentParts agent;

  /** Writes nothing before the catalog is current and the files are read. */
  QuerySync(AgentParts agent) {
    this.agent = agent;
    sync =
        new DeclarationSync(agent.catalog(), new Topic.Queries(), "queries", LOG, Executors.SHARED);
    var _ = agent.backend().ready().thenRunAsync(sync::caughtUp, Threads.SHARED);
  }

  @Override
  public void addTo(Routes routes) {
    QueriesFeature.routes(agent).addTo(routes);
  }

  @Override
  public void use(FollowedValues files) {
    sync.use(state -> declaration(state, files));
  }

  private Declaration declaration(Snapshot state, FollowedValues files) {
    List<PreparedQuery> queries = files.get(QUERIES).all();
    QueryCommands.Declare command =
        new QueryCommands.Declare(agent.node(), queries, broken(state, files));
    return new Declaration(
        command,
        QueryChange.isDeclared(state, command),
        () -> LOG.log(Level.INFO, "prepared queries from files applied count=" + queries.size()));
  }

  /** The files of stored queries that are refused now, or whose directory cannot be listed. */
  private static List<String> broken(Snapshot state, FollowedValues files) {
    // A file that cannot be read or parsed counts as broken for policies and queries alike.
    Set<String> refused = new HashSet<>(files.get(AccessKeys.POLICIES).brokenPaths());
    refused.addAll(files.get(QUERIES).refusedFiles());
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
