package io.discovery.local;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.NodeEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Follows the nodes whose health alias checks copy. Used on its executor only. */
final class AliasedNodes {
  private final CatalogAccess catalog;
  private final Executor loop;
  private final BiConsumer<String, Optional<NodeEntry>> changed;
  private final Map<String, CatalogAccess.@Nullable Watch> watches = new HashMap<>();

  /**
   * @param loop runs tasks one after the other
   * @param changed receives the name of a node and its entry in the catalog
   */
  AliasedNodes(
      CatalogAccess catalog, Executor loop, BiConsumer<String, Optional<NodeEntry>> changed) {
    this.catalog = catalog;
    this.loop = loop;
    this.changed = changed;
  }

  /** Follows exactly these nodes. */
  void follow(Set<String> names) {
    if (names.equals(watches.keySet())) {
      return;
    }
    for (String name : List.copyOf(watches.keySet())) {
      if (!names.contains(name)) {
        CatalogAccess.Watch watch = watches.remove(name);
        if (watch != null) {
          watch.cancel();
        }
      }
    }
    for (String name : names) {
      if (!watches.containsKey(name)) {
        watches.put(name, null);
        fetch(name);
      }
    }
  }

  private void fetch(String name) {
    List<Topic> topics = List.of(new Topic.OfNode(name));
    // If the fetch fails, the watch delivers the entry later.
    catalog.fetch(topics).whenComplete((_, _) -> loop.execute(() -> readEntry(name)));
  }

  /** Level-triggered: a change between reading the entry and the watch wakes the watch at once. */
  private void readEntry(String name) {
    if (!watches.containsKey(name)) {
      return;
    }
    Topic topic = new Topic.OfNode(name);
    PublishedState published = catalog.published(List.of(topic));
    long seen = published == null ? 0 : published.snapshot().indexOf(topic);
    watches.put(name, catalog.watch(topic, seen, () -> loop.execute(() -> readEntry(name))));
    if (published != null) {
      changed.accept(name, published.snapshot().registry().node(name));
    }
  }
}
