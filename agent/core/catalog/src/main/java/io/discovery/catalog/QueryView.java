package io.discovery.catalog;

import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import org.pcollections.TreePMap;

/**
 * The {@link TopicView} of {@link Topic.OfQuery}: the one query that the name resolves to. If the
 * query has a token, the view also contains its service, because the agent that follows the topic
 * may have no permission of its own to read it.
 */
public final class QueryView {
  /** Replaces the hash of the token, which only servers need. */
  private static final String SOME_TOKEN = "*";

  private QueryView() {}

  public static Snapshot of(Snapshot snapshot, Topic.OfQuery topic) {
    QueryState all = snapshot.queries();
    Versioned<PreparedQuery> found = all.ofLabels(topic.name());
    PreparedQuery query = all.resolve(topic.name());
    QueryState one = QueryState.EMPTY.at(all.index());
    Snapshot view = Snapshot.EMPTY.at(snapshot.index(), snapshot.clusterTime());
    if (found == null || query == null) {
      return view.with(one);
    }
    if (query.hasToken()) {
      view = TopicView.of(snapshot, new Topic.OfService(query.selection().service()));
    }
    PreparedQuery shown = found.value().withTokenHash(query.hasToken() ? SOME_TOKEN : "");
    return view.with(
        one.plus(
            new Versioned<>(shown, found.createIndex(), found.modifyIndex()), TreePMap.empty()));
  }

  /** The topics with whose changes the view changes. */
  public static List<Topic> sources(Snapshot snapshot, Topic.OfQuery topic) {
    Versioned<PreparedQuery> found = snapshot.queries().ofLabels(topic.name());
    PreparedQuery query =
        found != null && found.value().hasToken() ? snapshot.queries().resolve(topic.name()) : null;
    return query == null
        ? List.of(new Topic.Queries())
        : List.of(
            new Topic.Queries(),
            new Topic.Acls(),
            new Topic.OfService(query.selection().service()));
  }

  public static long index(Snapshot snapshot, Topic.OfQuery topic) {
    return sources(snapshot, topic).stream().mapToLong(snapshot::indexOf).max().orElse(0);
  }
}
