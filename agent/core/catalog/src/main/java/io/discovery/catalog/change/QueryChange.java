package io.discovery.catalog.change;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.QueryCodec;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Sha256;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Applies one {@link Command.Query}. Refusals begin with Consul's words, which clients match. */
public final class QueryChange {
  private final Snapshot at;
  private QueryState next;

  private QueryChange(Snapshot at) {
    this.at = at;
    this.next = at.queries();
  }

  /**
   * Applies the command.
   *
   * @param at the state at the index and time of the command
   */
  @SuppressWarnings("ReferenceEquality") // the state is the same object until it changes
  public static ApplyResult apply(Snapshot at, Command.Query command) {
    QueryChange change = new QueryChange(at);
    String refusal = change.run(command);
    if (refusal != null) {
      return ApplyResult.refused(at, refusal);
    }
    return change.next == at.queries()
        ? ApplyResult.done(at)
        : ApplyResult.done(at.with(change.next.at(at.index())), new Topic.Queries());
  }

  /** Deletes the queries that were bound to the sessions which a command has ended. */
  public static ApplyResult follow(ApplyResult applied, List<String> endedSessions) {
    Snapshot at = applied.next();
    List<String> bound = new ArrayList<>();
    endedSessions.forEach(session -> bound.addAll(at.queries().boundTo(session)));
    if (bound.isEmpty()) {
      return applied;
    }
    QueryState left = at.queries();
    for (String id : bound) {
      left = left.minus(id);
    }
    Set<Topic> changed = new HashSet<>(applied.changed());
    changed.add(new Topic.Queries());
    return new ApplyResult(at.with(left.at(at.index())), applied.result(), changed);
  }

  /** Whether the declaration would be accepted, and change nothing. */
  public static boolean isDeclared(Snapshot state, QueryCommands.Declare command) {
    ApplyResult result = apply(state, command);
    return result.changed().isEmpty() && result.result() instanceof Command.Result.Done;
  }

  /** The refusal of a change of a query that does not exist. */
  public static String missing(String id) {
    return "Cannot modify non-existent prepared query: '" + id + "'";
  }

  private @Nullable String run(Command.Query command) {
    return switch (command) {
      case QueryCommands.Create(PreparedQuery query) ->
          next.withId(query.id()) != null
              ? "prepared query '" + query.id() + "' already exists; update it instead"
              : store(query, TreePMap.empty());
      case QueryCommands.Update(PreparedQuery query) -> {
        String refusal = unchangeable(query.id());
        yield refusal != null ? refusal : store(query, TreePMap.empty());
      }
      case QueryCommands.Delete(String id) -> {
        String refusal = unchangeable(id);
        next = next.minus(id);
        yield refusal;
      }
      case QueryCommands.Declare declare -> declare(declare);
    };
  }

  private @Nullable String unchangeable(String id) {
    Versioned<PreparedQuery> old = next.byId().get(id);
    if (old == null) {
      return missing(id);
    }
    PSortedMap<String, String> servers = registered(next.declarationsOf(id));
    return servers.isEmpty()
        ? null
        : "prepared query '%s' is declared in %s on %s; change it there, not through the API"
            .formatted(old.value().name(), old.value().file(), String.join(", ", servers.keySet()));
  }

  /** A server that was removed cannot withdraw its declarations. */
  private PSortedMap<String, String> registered(PSortedMap<String, String> declarations) {
    PSortedMap<String, String> kept = declarations;
    for (String server : declarations.keySet()) {
      kept = at.registry().findNode(server) == null ? kept.minus(server) : kept;
    }
    return kept;
  }

  private @Nullable String store(PreparedQuery query, PSortedMap<String, String> declaredBy) {
    Versioned<PreparedQuery> old = next.byId().get(query.id());
    Versioned<PreparedQuery> namesake = query.isNamed() ? next.withName(query.name()) : null;
    if (namesake != null && !namesake.value().id().equals(query.id())) {
      return query.name().isEmpty()
          ? "a query template with an empty name already exists"
          : "name '" + query.name() + "' aliases an existing query name";
    }
    if (next.withId(query.name()) != null) {
      return "name '" + query.name() + "' aliases an existing query ID";
    }
    if (!query.session().isEmpty() && at.sessions().find(query.session()) == null) {
      return "invalid session \"" + query.session() + "\"";
    }
    if (old == null && next.byId().size() >= QueryState.MAX_QUERIES) {
      return "too many prepared queries: %d exist; delete unused ones, or use a template"
          .formatted(QueryState.MAX_QUERIES);
    }
    if (QueryCodec.encode(query).getSerializedSize() > QueryState.MAX_BYTES) {
      return "prepared query '%s' takes more than %d bytes; shorten its lists"
          .formatted(query.name(), QueryState.MAX_BYTES);
    }
    long created = old == null ? at.index() : old.createIndex();
    next = next.plus(new Versioned<>(query, created, at.index()), declaredBy);
    return null;
  }

  private @Nullable String declare(QueryCommands.Declare c) {
    Set<String> declared = new HashSet<>();
    for (PreparedQuery each : c.queries()) {
      Versioned<PreparedQuery> old = next.withName(each.name());
      String id = old == null ? idOf(each.name()) : old.value().id();
      declared.add(id);
      String digest = QueryCodec.digest(each.withId(""));
      PSortedMap<String, String> servers = next.declarationsOf(id);
      if (!digest.equals(servers.get(c.server()))) {
        String refusal = store(each.withId(id), servers.plus(c.server(), digest));
        if (refusal != null) {
          return each.file() + ": " + refusal;
        }
      }
    }
    for (String id : at.queries().declarations().keySet()) {
      Versioned<PreparedQuery> old = Invariant.present(next.byId().get(id), "declared query");
      PSortedMap<String, String> servers = next.declarationsOf(id);
      if (servers.containsKey(c.server())
          && !declared.contains(id)
          && !c.brokenFiles().contains(old.value().file())) {
        PSortedMap<String, String> others = registered(servers.minus(c.server()));
        next = others.isEmpty() ? next.minus(id) : next.plus(old, others);
      }
    }
    return null;
  }

  /** The same in every cluster, so that a query keeps its id when it is removed and added again. */
  private static String idOf(String name) {
    byte[] text = ("query " + FoldedNames.fold(name)).getBytes(StandardCharsets.UTF_8);
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(text));
    return new UUID(hash.getLong(), hash.getLong()).toString();
  }
}
