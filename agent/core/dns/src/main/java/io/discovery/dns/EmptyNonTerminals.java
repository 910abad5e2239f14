package io.discovery.dns;

import io.discovery.catalog.registry.Registry;
import java.util.HashSet;
import java.util.Set;

/**
 * Names that exist because there are names below them: {@code example.lan} and {@code lan} of
 * {@code pm.example.lan}. They are collected at the first lookup after a change of any node.
 */
final class EmptyNonTerminals {
  /**
   * Up to this number, all nodes are scanned each time. An agent without a log has a separate
   * registry for each name, with one node at most, so names collected from another registry must
   * not be used.
   */
  private static final int FEW = 8;

  private long index = -1;
  private Set<String> names = Set.of();

  boolean has(Registry registry, String folded) {
    if (registry.nodes().size() <= FEW) {
      return registry.nodes().keySet().stream().anyMatch(node -> node.endsWith("." + folded));
    }
    if (registry.nodesIndex() != index) {
      names = collect(registry);
      index = registry.nodesIndex();
    }
    return names.contains(folded);
  }

  private static Set<String> collect(Registry registry) {
    Set<String> names = new HashSet<>();
    for (String node : registry.nodes().keySet()) {
      int dot = node.indexOf('.');
      // If a name is in the set already, all names above it are as well.
      while (dot >= 0 && names.add(node.substring(dot + 1))) {
        dot = node.indexOf('.', dot + 1);
      }
    }
    return names;
  }
}
