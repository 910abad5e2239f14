package io.discovery.api.catalog;

import io.discovery.api.http.Query;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.values.Versioned;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Selects nodes by {@code node-meta=key:value}, and instances also by {@code tag}, in any case.
 * Both parameters can be repeated; all must match then. Of several values for one key, the last
 * counts.
 */
public record InstanceFilter(List<String> tags, Map<String, String> meta) {
  public static InstanceFilter of(Query query) {
    Map<String, String> meta = new HashMap<>();
    for (String pair : query.all("node-meta")) {
      String[] parts = pair.split(":", 2);
      meta.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return new InstanceFilter(query.all("tag"), meta);
  }

  /** The topics of a read of that topic with this filter. */
  List<Topic> topics(Topic topic) {
    return meta.isEmpty() ? List.of(topic) : List.of(topic, new Topic.Nodes());
  }

  boolean matches(Versioned<Node> node) {
    return meta.isEmpty() || node.value().meta().entrySet().containsAll(meta.entrySet());
  }

  public boolean matches(Instance instance) {
    for (String tag : tags) {
      if (instance.service().value().tags().stream().noneMatch(tag::equalsIgnoreCase)) {
        return false;
      }
    }
    return matches(instance.node());
  }
}
