package io.discovery.catalog;

import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.sessions.Session;
import java.util.Collection;
import java.util.Map;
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

  /**
   * Approximate cost of an entry with its version, the string of its key and its tree nodes, bytes.
   */
  private static final int ENTRY_BYTES = 256;

  /** Cost of a text's object, bytes. Its characters take one byte each if they are Latin. */
  private static final int TEXT_BYTES = 48;

  /** Characters of addresses that {@link #ENTRY_BYTES} covers: more than real entries have. */
  private static final int USUAL_ADDRESSES = 1024;

  /** Computes the size of a whole state. */
  public static StateSize of(Snapshot snapshot) {
    long keys = snapshot.git().bytes();
    for (Versioned<KvEntry> each : snapshot.kv().entries().values()) {
      keys += bytes(each);
    }
    long registry = 0;
    for (NodeEntry each : snapshot.registry().nodes().values()) {
      registry += bytes(each);
    }
    long sessions = 0;
    for (Versioned<Session> each : snapshot.sessions().all().values()) {
      sessions += bytes(each);
    }
    return new StateSize(keys, registry, sessions, snapshot.acl().bytes());
  }

  /**
   * Returns the size after a command.
   *
   * @param before the state that has this size
   * @param changed topics that the command has changed
   */
  public StateSize after(Snapshot before, Snapshot next, Set<Topic> changed) {
    long keysNow = keys + next.git().bytes() - before.git().bytes();
    long registryNow = registry;
    long sessionsNow = sessions;
    for (Topic each : changed) {
      if (each instanceof Topic.Key key) {
        keysNow += bytes(next.kv().find(key.key())) - bytes(before.kv().find(key.key()));
      } else if (each instanceof Topic.OfNode node) {
        registryNow +=
            bytes(next.registry().findNode(node.name()))
                - bytes(before.registry().findNode(node.name()));
      } else if (each instanceof Topic.OfSession session) {
        sessionsNow +=
            bytes(next.sessions().find(session.id())) - bytes(before.sessions().find(session.id()));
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

  /** The size of an entry; 0 if it is null. */
  public static long bytes(@Nullable Versioned<?> entry) {
    return entry == null ? 0 : ENTRY_BYTES + content(entry.value());
  }

  /** The least that a restore in progress takes so far; it needs no pass over the entries. */
  static long bytes(PendingRestore restoring) {
    return restoring.bytes() + restoring.records() * ENTRY_BYTES;
  }

  static long content(Object value) {
    return switch (value) {
      case KvEntry e -> text(e.key()) + e.value().length;
      case Node n ->
          text(n.name())
              + texts(n.meta())
              + texts(n.taggedAddresses())
              + excess(n.address().length());
      case Service s ->
          text(s.id()) + text(s.name()) + texts(s.tags()) + texts(s.meta()) + excess(addresses(s));
      case Check c ->
          text(c.id())
              + text(c.name())
              + text(c.notes())
              + text(c.output())
              + text(c.type())
              + c.externalDefinition().length();
      case Session s -> text(s.id()) + text(s.name()) + texts(s.boundTo());
      default -> throw new IllegalArgumentException("not in the catalog: " + value.getClass());
    };
  }

  private static long addresses(Service of) {
    long length = of.address().length();
    for (Map.Entry<String, ServiceAddress> each : of.taggedAddresses().entrySet()) {
      length += text(each.getKey()) + each.getValue().address().length();
    }
    return length;
  }

  private static long excess(long addresses) {
    return Math.max(0, addresses - USUAL_ADDRESSES);
  }

  private static long text(String text) {
    return (long) TEXT_BYTES + text.length();
  }

  private static long texts(Collection<String> all) {
    long size = 0;
    for (String each : all) {
      size += text(each);
    }
    return size;
  }

  private static long texts(Map<String, String> all) {
    return texts(all.keySet()) + texts(all.values());
  }
}
