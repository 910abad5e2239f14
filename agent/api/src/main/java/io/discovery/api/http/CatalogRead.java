package io.discovery.api.http;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read of the catalog.
 *
 * @param topics topics that a blocking query waits for; the answer's index is the highest of theirs
 * @param part the part of the snapshot that the body is made from
 * @param body makes the body; must depend on that part alone
 */
public record CatalogRead(List<Topic> topics, Part part, Body body) {
  public CatalogRead {
    topics = List.copyOf(topics);
  }

  /** A read of nodes, services and checks. */
  public static CatalogRead ofRegistry(Topic topic, Body body) {
    return new CatalogRead(List.of(topic), Part.REGISTRY, body);
  }

  /** A read of registered and absent instances, which only a server can answer. */
  public static CatalogRead withAbsent(Topic topic, Body body) {
    return new CatalogRead(List.of(topic, new Topic.Expected()), Part.INSTANCES, body);
  }

  /** A read of keys and values. */
  public static CatalogRead ofKeys(Topic topic, Body body) {
    return new CatalogRead(List.of(topic), Part.KEYS, body);
  }

  /** A read of sessions. */
  public static CatalogRead ofSessions(Topic topic, Body body) {
    return new CatalogRead(List.of(topic), Part.SESSIONS, body);
  }

  /** Index of the data that is read, at least 1. */
  public long index(Snapshot snapshot) {
    long index = 1;
    for (Topic topic : topics) {
      index = Math.max(index, snapshot.indexOf(topic));
    }
    return index;
  }

  /** The index that a client gets. That of a hidden name would tell whether it exists. */
  public long index(Snapshot snapshot, Permissions permissions) {
    return isHidden(permissions) ? 1 : index(snapshot);
  }

  /** Whether the read is about one service or node, of which the permissions leave nothing. */
  public boolean isHidden(Permissions permissions) {
    Topic topic = topics.getFirst();
    return (topic instanceof Topic.OfService || topic instanceof Topic.OfNode)
        && Visibility.lacking(topic, permissions) != null;
  }

  /**
   * The permission without which the read is refused instead of filtered, as in Consul; null if
   * there is none.
   *
   * @param keyList see {@code acl.enable_key_list_policy}
   */
  public @Nullable Requirement required(boolean keyList) {
    Topic topic = topics.getFirst();
    if (topic instanceof Topic.KeyPrefix tree && keyList) {
      return new Requirement.Named(Resource.KEY, tree.prefix(), AclRule.Level.LIST);
    }
    if (topic instanceof Topic.Key key) {
      return Requirement.read(Resource.KEY, key.key());
    }
    return part == Part.ACLS ? Requirement.read(Resource.ACL, "") : null;
  }

  /** The permissions with which the read is allowed and nothing in it can be hidden. */
  public List<Requirement> unfiltered(boolean keyList) {
    Topic topic = topics.getFirst();
    List<Requirement> all = new ArrayList<>(2);
    Requirement required = required(keyList);
    if (required != null) {
      all.add(required);
    }
    if (part == Part.REGISTRY || part == Part.INSTANCES) {
      all.add(Requirement.readAll(Resource.NODE));
      all.add(
          topic instanceof Topic.OfService service
              ? Requirement.read(Resource.SERVICE, service.name())
              : Requirement.readAll(Resource.SERVICE));
    } else if (part == Part.QUERIES) {
      all.add(Permission.TO_MANAGE);
    } else if (part == Part.SESSIONS) {
      all.add(Requirement.readAll(Resource.SESSION));
    } else if (topic instanceof Topic.KeyPrefix tree) {
      all.add(new Requirement.Prefix(Resource.KEY, tree.prefix(), AclRule.Level.READ));
    }
    return all;
  }

  /** The data of the read that a client may see. */
  public FilteredState visible(Snapshot snapshot, Permissions permissions) {
    if (part == Part.QUERIES) {
      // Whether a query is shown depends on how it is asked for, so the body decides.
      return new FilteredState(snapshot, false);
    }
    if (part == Part.INSTANCES) {
      // What is hidden of other services must not mark this answer as filtered.
      Snapshot read =
          topics.getFirst() instanceof Topic.OfService service
              ? TopicView.withAbsent(snapshot, service)
              : snapshot;
      return Visibility.of(read, new Topic.Expected(), permissions);
    }
    Topic topic = topics.size() == 1 ? topics.getFirst() : new Topic.Everything();
    return topic instanceof Topic.Services
        ? Visibility.ofServiceNames(snapshot, permissions)
        : Visibility.of(snapshot, topic, permissions);
  }

  /** Makes the body of an answer. */
  public interface Body {
    /** Returns a {@link ResponseContent}, a {@link Private}, or any other value for its JSON. */
    @Nullable Object of(Snapshot snapshot);
  }

  /** A value that depends on its client, so that no other client is given it. */
  public record Private(Object value) {}

  /** The answer for a snapshot. */
  public ResponseContent content(Snapshot snapshot, boolean pretty) {
    Object value = body.of(snapshot);
    if (value instanceof Private own) {
      return ResponseContent.json(200, ResponseContent.Kind.PRIVATE_JSON, own.value(), pretty);
    }
    return value instanceof ResponseContent content
        ? content
        : ResponseContent.json(200, ResponseContent.Kind.JSON, value, pretty);
  }

  /** A part of a snapshot. It is the same object in all snapshots until its content changes. */
  public enum Part {
    REGISTRY,
    /** The registry and the absent instances. Only the snapshot itself contains both. */
    INSTANCES,
    KEYS,
    SESSIONS,
    QUERIES,
    ACLS;

    public Object in(Snapshot snapshot) {
      return switch (this) {
        case REGISTRY -> snapshot.registry();
        case INSTANCES -> snapshot;
        case KEYS -> snapshot.kv();
        case QUERIES -> snapshot.queries();
        case ACLS -> snapshot.acl();
        case SESSIONS -> snapshot.sessions();
      };
    }
  }
}
