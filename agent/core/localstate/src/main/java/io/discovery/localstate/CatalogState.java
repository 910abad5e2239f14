package io.discovery.localstate;

import io.discovery.catalog.MapDiff;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The last view of this node's entry in the catalog. */
final class CatalogState {
  private @Nullable NodeEntry entry;

  /** Log index of the view; -1 before the first one. */
  private long index = -1;

  /** Log index at which the last seen node entry was created; -1 before the first one. */
  private long createdAt = -1;

  /** Services whose declared tags are newer than those in the catalog. */
  private final Set<String> retagged = new HashSet<>();

  boolean seen() {
    return index >= 0;
  }

  long index() {
    return index;
  }

  @Nullable NodeEntry entry() {
    return entry;
  }

  /** Sets a new view; a view that is older than the current one is ignored. */
  @SuppressWarnings("ReferenceEquality") // an unchanged entry is the same object
  void update(long at, @Nullable NodeEntry next, Consumer<SyncItem> differs) {
    if (at < index) {
      return;
    }
    NodeEntry old = entry;
    entry = next;
    index = at;
    createdAt = next == null ? createdAt : next.node().createIndex();
    if (old == next) {
      return;
    }
    differs.accept(new SyncItem.OfNode());
    MapDiff.between(
        services(old), services(next), (id, _, _) -> differs.accept(new SyncItem.OfService(id)));
    MapDiff.between(
        checks(old), checks(next), (id, _, _) -> differs.accept(new SyncItem.OfCheck(id)));
  }

  private static PSortedMap<String, Versioned<Service>> services(@Nullable NodeEntry in) {
    return in == null ? TreePMap.empty() : in.services();
  }

  private static PSortedMap<String, Versioned<Check>> checks(@Nullable NodeEntry in) {
    return in == null ? TreePMap.empty() : in.checks();
  }

  /** Log index at which the node was created; it changes with a restore. */
  long createdAt() {
    return createdAt;
  }

  /** Log index at which the item was last written; -1 if it is not in the catalog. */
  long writtenAt(SyncItem subject) {
    Versioned<?> found =
        switch (subject) {
          case SyncItem.OfNode _ -> entry == null ? null : entry.node();
          case SyncItem.OfService s -> services(entry).get(s.id());
          case SyncItem.OfCheck c -> checks(entry).get(c.id());
        };
    return found == null ? -1 : found.modifyIndex();
  }

  /** Log index at which the check was created; -1 if it is not in the catalog. */
  long checkCreatedAt(String id) {
    Versioned<Check> found = checks(entry).get(id);
    return found == null ? -1 : found.createIndex();
  }

  @Nullable Node node() {
    return entry == null ? null : entry.node().value();
  }

  @Nullable Service service(String id) {
    Versioned<Service> found = services(entry).get(id);
    return found == null ? null : found.value();
  }

  @Nullable Check check(String id) {
    Versioned<Check> found = checks(entry).get(id);
    return found == null ? null : found.value();
  }

  void each(Consumer<SyncItem> to) {
    services(entry).keySet().forEach(id -> to.accept(new SyncItem.OfService(id)));
    checks(entry).keySet().forEach(id -> to.accept(new SyncItem.OfCheck(id)));
  }

  /** Whether the item is in the catalog as desired. */
  boolean isSynced(SyncItem subject, Node node, DesiredState desired) {
    return switch (subject) {
      case SyncItem.OfNode _ -> node.equals(node());
      case SyncItem.OfService s -> {
        Service expected = desired.service(s.id());
        yield expected == null ? service(s.id()) == null : isSynced(expected);
      }
      case SyncItem.OfCheck c -> {
        Check expected = desired.check(c.id());
        boolean absent = check(c.id()) == null || Check.isOfLeader(c.id());
        yield expected == null ? absent : isSynced(expected);
      }
    };
  }

  /** Whether the catalog has the check with the same definition. */
  boolean has(Check expected) {
    Check found = check(expected.id());
    return found != null && found.definitionDigest() == expected.definitionDigest();
  }

  /**
   * Whether the check is in the catalog as desired. Service name and tags follow the service and
   * are not compared.
   */
  boolean isSynced(Check expected) {
    Check found = check(expected.id());
    return found != null
        && found.status() == expected.status()
        && found.definitionDigest() == expected.definitionDigest()
        && found.output().equals(expected.output())
        && found.name().equals(expected.name())
        && found.notes().equals(expected.notes())
        && found.serviceId().equals(expected.serviceId())
        && found.type().equals(expected.type());
  }

  /** Whether the service is in the catalog as desired. */
  boolean isSynced(Service expected) {
    Service found = service(expected.id());
    return found != null && found.equals(withCatalogTags(expected));
  }

  /**
   * Records that the tags were declared again. The declared tags take precedence until the catalog
   * has them.
   */
  void retagged(String serviceId) {
    retagged.add(serviceId);
  }

  /**
   * Handles an item that is in the catalog as desired and has no command in flight. From now on
   * other clients may change its tags.
   */
  void settled(SyncItem subject) {
    if (subject instanceof SyncItem.OfService s) {
      retagged.remove(s.id());
    }
  }

  /**
   * The service with the tags of the catalog, if its definition allows other clients to change
   * them.
   */
  Service withCatalogTags(Service expected) {
    Service found = service(expected.id());
    boolean useDeclared = !expected.enableTagOverride() || retagged.contains(expected.id());
    if (found == null || useDeclared) {
      return expected;
    }
    return new Service(
        expected.id(),
        expected.name(),
        found.tags(),
        expected.address(),
        expected.port(),
        expected.taggedAddresses(),
        expected.meta(),
        expected.weights(),
        true);
  }
}
