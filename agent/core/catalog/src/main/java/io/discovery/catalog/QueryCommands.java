package io.discovery.catalog;

import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import java.util.List;

/** The commands that change {@link QueryState}. None contains a secret. */
public final class QueryCommands {
  private QueryCommands() {}

  /** Stores a query under an id that is not in use. */
  public record Create(PreparedQuery query) implements Command.Query {}

  /** Replaces the query with the same id, unless a file declares it. */
  public record Update(PreparedQuery query) implements Command.Query {}

  /** Deletes a query, unless a file declares it. */
  public record Delete(String id) implements Command.Query {}

  /**
   * Declares all queries in the files of one server. A query that differs from this server's
   * previous declaration takes effect at once, so servers with older files do not undo it. It
   * replaces the query with the same name and keeps its id. A query is deleted once no server in
   * the catalog declares it.
   *
   * @param queries their ids are ignored
   * @param brokenFiles files whose previous queries stay as they are
   */
  public record Declare(String server, List<PreparedQuery> queries, List<String> brokenFiles)
      implements Command.Query {
    public Declare {
      queries = List.copyOf(queries);
      brokenFiles = List.copyOf(brokenFiles);
    }
  }
}
