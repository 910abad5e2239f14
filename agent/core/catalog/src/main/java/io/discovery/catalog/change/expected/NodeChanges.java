package io.discovery.catalog.change.expected;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;

/** Tells from the entries of a node what has happened to its machine. */
@SuppressWarnings("ReferenceEquality") // parts of the state are the same objects until they change
final class NodeChanges {
  private NodeChanges() {}

  static boolean onlyChecksDiffer(Snapshot before, Snapshot after, String name) {
    NodeEntry old = before.registry().findNode(name);
    NodeEntry node = after.registry().findNode(name);
    return old != null
        && node != null
        && old.node() == node.node()
        && old.services() == node.services();
  }

  static boolean hasFailed(NodeEntry node) {
    Versioned<Check> health = node.checks().get(Check.SERF_HEALTH);
    return health != null && health.value().status() == CheckStatus.CRITICAL;
  }

  /** The id alone does not show it: the clones of one image have the same. */
  static boolean isRenamed(Node old, Node node) {
    return !old.id().isEmpty()
        && old.id().equals(node.id())
        && old.address().equals(node.address())
        && !old.name().equalsIgnoreCase(node.name());
  }
}
