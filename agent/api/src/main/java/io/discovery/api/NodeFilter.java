package io.discovery.api;

import io.discovery.catalog.Node;
import java.util.ArrayList;
import java.util.List;

/** {@code node-meta=key:value}: can be repeated; a node must have all pairs. */
final class NodeFilter {
  private record Pair(String key, String value) {}

  private final List<Pair> pairs;

  private NodeFilter(List<Pair> pairs) {
    this.pairs = pairs;
  }

  static NodeFilter of(Query query) {
    List<Pair> pairs = new ArrayList<>();
    for (String pair : query.all("node-meta")) {
      int colon = pair.indexOf(':');
      if (colon < 1) {
        throw HttpProblem.bad("Invalid node-meta: \"" + pair + "\" is not of the form key:value");
      }
      pairs.add(new Pair(pair.substring(0, colon), pair.substring(colon + 1)));
    }
    return new NodeFilter(pairs);
  }

  /** Whether every node matches. */
  boolean isEmpty() {
    return pairs.isEmpty();
  }

  boolean matches(Node node) {
    for (Pair pair : pairs) {
      if (!pair.value.equals(node.meta().get(pair.key))) {
        return false;
      }
    }
    return true;
  }
}
