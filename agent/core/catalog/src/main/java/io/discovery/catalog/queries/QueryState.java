package io.discovery.catalog.queries;

import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All prepared queries. Immutable.
 *
 * @param index index of the last change; 0 if there was none
 * @param byId the queries
 * @param names ids by folded name, of the queries that are {@link PreparedQuery#isNamed}
 * @param bound ids by session, a slash and id
 * @param declarations by id of a query from files, then by server: the digest of its version
 */
public record QueryState(
    long index,
    PSortedMap<String, Versioned<PreparedQuery>> byId,
    PSortedMap<String, String> names,
    PSortedMap<String, String> bound,
    PSortedMap<String, PSortedMap<String, String>> declarations) {
  /** No queries. */
  public static final QueryState EMPTY =
      new QueryState(0, TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

  /** Most queries. With {@link #MAX_BYTES} each they take at most some tens of MiB. */
  public static final int MAX_QUERIES = 4096;

  /** Largest encoded query, bytes; a usual one has 150. */
  public static final int MAX_BYTES = 8192;

  /** The query with this id, in any case. */
  public @Nullable Versioned<PreparedQuery> withId(String id) {
    return byId.get(FoldedNames.fold(id));
  }

  /** The query with exactly this name, in any case. */
  public @Nullable Versioned<PreparedQuery> withName(String name) {
    String id = names.get(FoldedNames.fold(name));
    return id == null ? null : byId.get(id);
  }

  /** The query with this name, or else the template whose name is its longest prefix. */
  public @Nullable Versioned<PreparedQuery> matching(String name) {
    for (int end = Math.min(name.length(), PreparedQuery.MAX_NAME); end >= 0; end--) {
      Versioned<PreparedQuery> found = withName(name.substring(0, end));
      if (found != null && (end == name.length() || found.value().template().enabled())) {
        return found;
      }
    }
    return null;
  }

  /**
   * The stored query for the labels before {@code .query} in a DNS name: an id, a name, or {@code
   * _NAME._PROTOCOL} (RFC 2782).
   */
  public @Nullable Versioned<PreparedQuery> ofLabels(String labels) {
    Versioned<PreparedQuery> found = withId(labels);
    if (found == null) {
      return matching(nameIn(labels));
    }
    // A template has no meaning without a name.
    return found.value().template().enabled() ? null : found;
  }

  /** The query of {@link #ofLabels}, ready to be executed. */
  public @Nullable PreparedQuery resolve(String labels) {
    Versioned<PreparedQuery> found = ofLabels(labels);
    return found == null ? null : found.value().rendered(nameIn(labels));
  }

  /** Consul 1.8 knows no RFC 2782 here, so its users have queries named {@code _NAME._tcp}. */
  private String nameIn(String labels) {
    int dot = labels.lastIndexOf('.');
    if (dot < 2 || !labels.startsWith("_") || !labels.startsWith("._", dot)) {
      return labels;
    }
    Versioned<PreparedQuery> literal = matching(labels);
    return literal != null && !literal.value().name().isEmpty() ? labels : labels.substring(1, dot);
  }

  /** The servers whose files declare the query, each with the digest of its version. */
  public PSortedMap<String, String> declarationsOf(String id) {
    return declarations.getOrDefault(id, TreePMap.empty());
  }

  /** Adds or replaces a query. */
  public QueryState plus(Versioned<PreparedQuery> stored, PSortedMap<String, String> declaredBy) {
    PreparedQuery query = stored.value();
    String id = query.id();
    QueryState rest = minus(id);
    return new QueryState(
        index,
        rest.byId.plus(id, stored),
        query.isNamed() ? rest.names.plus(FoldedNames.fold(query.name()), id) : rest.names,
        query.session().isEmpty() ? rest.bound : rest.bound.plus(query.session() + "/" + id, id),
        declaredBy.isEmpty() ? rest.declarations : rest.declarations.plus(id, declaredBy));
  }

  public QueryState minus(String id) {
    Versioned<PreparedQuery> stored = byId.get(id);
    if (stored == null) {
      return this;
    }
    PreparedQuery query = stored.value();
    return new QueryState(
        index,
        byId.minus(id),
        query.isNamed() ? names.minus(FoldedNames.fold(query.name())) : names,
        bound.minus(query.session() + "/" + id),
        declarations.minus(id));
  }

  /** The ids of the queries that end with a session. */
  public List<String> boundTo(String session) {
    // '0' is the character after the slash.
    return List.copyOf(bound.subMap(session + "/", session + "0").values());
  }

  public QueryState at(long newIndex) {
    return new QueryState(newIndex, byId, names, bound, declarations);
  }

  /** The state after a restore at this index, see {@code Restore}. */
  public QueryState restored(long at, Sessions sessions) {
    QueryState next = EMPTY.at(at);
    for (Versioned<PreparedQuery> each : byId.values()) {
      PreparedQuery query = each.value();
      if (query.session().isEmpty() || sessions.find(query.session()) != null) {
        next = next.plus(each.writtenAt(at), declarationsOf(query.id()));
      }
    }
    return next;
  }
}
