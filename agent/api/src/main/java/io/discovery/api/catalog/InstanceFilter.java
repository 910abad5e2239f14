package io.discovery.api.catalog;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Query;
import io.discovery.catalog.Instance;
import io.discovery.catalog.Node;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Selects nodes by {@code node-meta=key:value}, and instances also by {@code tag}, in any case.
 * Both parameters can be repeated; all must match then.
 */
record InstanceFilter(List<String> tags, List<Map.Entry<String, String>> meta) {
  static InstanceFilter of(Query query) {
    List<Map.Entry<String, String>> meta = new ArrayList<>();
    for (String pair : query.all("node-meta")) {
      int colon = pair.indexOf(':');
      if (colon < 1) {
        throw HttpProblem.bad("Invalid node-meta: \"" + pair + "\" is not of the form key:value");
      }
      meta.add(Map.entry(pair.substring(0, colon), pair.substring(colon + 1)));
    }
    return new InstanceFilter(query.all("tag"), meta);
  }

  /** The topics of a read of that topic with this filter. */
  List<Topic> topics(Topic topic) {
    return meta.isEmpty() ? List.of(topic) : List.of(topic, new Topic.Nodes());
  }

  boolean matches(Versioned<Node> node) {
    return meta.isEmpty() || node.value().meta().entrySet().containsAll(meta);
  }

  boolean matches(Instance instance) {
    for (String tag : tags) {
      if (instance.service().value().tags().stream().noneMatch(tag::equalsIgnoreCase)) {
        return false;
      }
    }
    return matches(instance.node());
  }
}
