package io.discovery.catalog;

import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Approximate memory of the state on each server: the content of texts and values, and a fixed cost
 * for the objects and tree nodes of each entry. It depends only on the state, so all servers
 * compute the same size. It is updated with each command, because computing it anew takes as long
 * as reading the whole state.
 *
 * @param keys bytes of keys and values, and of their Git sources
 * @param registry bytes of nodes, services and checks
 * @param sessions bytes of sessions
 * @param acls bytes of policies, roles and tokens
 */
public record StateSize(long keys, long registry, long sessions, long acls) {
  /** The size of an empty state. */
  public static final StateSize NONE = new StateSize(0, 0, 0, 0);

  /** Computes the size of a whole state. */
  public static StateSize of(Snapshot snapshot) {
    long keys = snapshot.parts().bytes();
    for (Versioned<KvEntry> each : snapshot.kv().entries().values()) {
      keys += EntrySize.bytes(each);
    }
    long registry = 0;
    for (NodeEntry each : snapshot.registry().nodes().values()) {
      registry += bytes(each);
    }
    long sessions = 0;
    for (Versioned<Session> each : snapshot.sessions().all().values()) {
      sessions += EntrySize.bytes(each);
    }
    return new StateSize(keys, registry, sessions, snapshot.acl().bytes());
  }

  /**
   * Returns the size after a command.
   *
   * @param before the state that has this size
   * @param changed topics that the command has changed
   */
  @SuppressWarnings("ReferenceEquality") // the parts are the same object until one changes
  public StateSize after(Snapshot before, Snapshot next, Set<Topic> changed) {
    long keysNow = keys;
    if (next.parts() != before.parts()) {
      keysNow += next.parts().bytes() - before.parts().bytes();
    }
    long registryNow = registry;
    long sessionsNow = sessions;
    for (Topic each : changed) {
      if (each instanceof Topic.Key key) {
        keysNow +=
            EntrySize.bytes(next.kv().find(key.key()))
                - EntrySize.bytes(before.kv().find(key.key()));
      } else if (each instanceof Topic.OfNode node) {
        registryNow +=
            bytes(next.registry().findNode(node.name()))
                - bytes(before.registry().findNode(node.name()));
      } else if (each instanceof Topic.OfSession session) {
        sessionsNow +=
            EntrySize.bytes(next.sessions().find(session.id()))
                - EntrySize.bytes(before.sessions().find(session.id()));
      } else if (each instanceof Topic.Everything) {
        return of(next);
      }
    }
    return new StateSize(keysNow, registryNow, sessionsNow, next.acl().bytes());
  }

  /** The total in bytes. */
  public long total() {
    return keys + registry + sessions + acls;
  }

  private static long bytes(@Nullable NodeEntry node) {
    return node == null ? 0 : node.bytes();
  }

  /** The least that a restore in progress takes so far; it needs no pass over the entries. */
  public static long bytes(PendingRestore restoring) {
    return restoring.bytes() + restoring.records() * EntrySize.ENTRY_BYTES;
  }
}
