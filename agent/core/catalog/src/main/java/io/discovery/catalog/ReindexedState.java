package io.discovery.catalog;

import io.discovery.invariant.Invariant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Copies a state as if all of it had been written at one index. This takes time in proportion to
 * the state, some tens of ms for a hundred thousand entries. Derived data is computed anew, so that
 * no stream of records can create a service without instances.
 */
final class ReindexedState {
  private ReindexedState() {}

  static Registry at(long index, Registry r) {
    TreeMap<String, NodeEntry> nodes = new TreeMap<>();
    TreeMap<String, TreeSet<InstanceKey>> instances = new TreeMap<>();
    r.nodes()
        .forEach(
            (node, entry) -> {
              nodes.put(
                  node,
                  new NodeEntry(
                      reindexed(entry.node(), index),
                      reindexed(entry.services(), index),
                      reindexed(entry.checks(), index),
                      index,
                      entry.coordinate(),
                      entry.bytes()));
              for (Versioned<Service> service : entry.services().values()) {
                instances
                    .computeIfAbsent(FoldedNames.fold(service.value().name()), _ -> new TreeSet<>())
                    .add(new InstanceKey(node, service.value().id()));
              }
            });
    TreeMap<String, ServiceEntry> services = new TreeMap<>();
    instances.forEach(
        (folded, keys) -> {
          ServiceEntry known = Invariant.present(r.services().get(folded), "entry of a service");
          services.put(folded, new ServiceEntry(known.name(), TreePSet.fromSortedSet(keys), index));
        });
    return new Registry(
        TreePMap.fromSortedMap(nodes),
        TreePMap.fromSortedMap(services),
        AddressIndex.of(nodes),
        index,
        index,
        index,
        index,
        index);
  }

  static KvStore at(long index, KvStore kv) {
    return new KvStore(reindexed(kv.entries(), index), kv.held(), index);
  }

  static Sessions at(long index, Sessions s) {
    return new Sessions(reindexed(s.all(), index), s.onNodes(), index, index);
  }

  private static <T> PSortedMap<String, Versioned<T>> reindexed(
      SortedMap<String, Versioned<T>> values, long index) {
    TreeMap<String, Versioned<T>> all = new TreeMap<>();
    for (Map.Entry<String, Versioned<T>> each : values.entrySet()) {
      all.put(each.getKey(), reindexed(each.getValue(), index));
    }
    return TreePMap.fromSortedMap(all);
  }

  static <T> Versioned<T> reindexed(Versioned<T> value, long index) {
    return new Versioned<>(value.value(), index, index);
  }
}
