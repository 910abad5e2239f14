package io.discovery.api;

import io.discovery.catalog.Instance;
import java.util.List;

/**
 * Selects the instances of a service by {@code tag} and {@code node-meta}. The parameter {@code
 * tag} can be repeated; an instance must have all tags, in any case.
 */
final class InstanceFilter {
  private final List<String> tags;
  private final NodeFilter nodes;

  private InstanceFilter(List<String> tags, NodeFilter nodes) {
    this.tags = tags;
    this.nodes = nodes;
  }

  /** Reads the parameters; health does not matter. */
  static InstanceFilter of(Query query) {
    return new InstanceFilter(query.all("tag"), NodeFilter.of(query));
  }

  boolean matches(Instance instance) {
    return nodes.matches(instance.node().value()) && hasTags(instance.service().value().tags());
  }

  private boolean hasTags(List<String> present) {
    for (String tag : tags) {
      if (!hasTag(present, tag)) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasTag(List<String> present, String tag) {
    for (String candidate : present) {
      if (candidate.equalsIgnoreCase(tag)) {
        return true;
      }
    }
    return false;
  }
}
