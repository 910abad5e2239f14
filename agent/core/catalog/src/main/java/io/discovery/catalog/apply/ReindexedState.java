package io.discovery.catalog.apply;

import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.registry.AddressIndex;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Copies a state as if all of it had been written at one index. This takes time in proportion to
 * the state, some tens of ms for a hundred thousand entries.
 */
public final class ReindexedState {
  private ReindexedState() {}

  /** Shares the indexes of instances and addresses: to build them again would take seconds. */
  static Registry at(long index, Registry r) {
    return new Registry(
        mapped(
            r.nodes(),
            entry ->
                new NodeEntry(
                    entry.node().writtenAt(index),
                    reindexed(entry.services(), index),
                    reindexed(entry.checks(), index),
                    index,
                    entry.coordinate(),
                    entry.bytes())),
        mapped(r.services(), entry -> entry.touched(index)),
        r.addresses(),
        index,
        index,
        index,
        index,
        index);
  }

  /**
   * Computes the indexes of instances and addresses from the nodes, so that no stream of records
   * can create a service without instances.
   */
  static Registry derivedAnew(Registry r) {
    TreeMap<String, TreeSet<InstanceKey>> instances = new TreeMap<>();
    r.nodes()
        .forEach((node, entry) -> {
          for (Versioned<Service> service : entry.services().values()) {
            instances
                .computeIfAbsent(FoldedNames.fold(service.value().name()), _ -> new TreeSet<>())
                .add(new InstanceKey(node, service.value().id()));
          }
        });
    TreeMap<String, ServiceEntry> services = new TreeMap<>();
    instances.forEach((folded, keys) -> {
      ServiceEntry known = Invariant.present(r.services().get(folded), "entry of a service");
      services.put(folded, new ServiceEntry(known.name(), TreePSet.fromSortedSet(keys), 0));
    });
    return new Registry(
        r.nodes(), TreePMap.fromSortedMap(services), AddressIndex.of(r.nodes()), 0, 0, 0, 0, 0);
  }

  static KvStore at(long index, KvStore kv) {
    return new KvStore(reindexed(kv.entries(), index), kv.held(), index);
  }

  static Sessions at(long index, Sessions s) {
    return new Sessions(reindexed(s.all(), index), s.onNodes(), index, index);
  }

  private static <T> PSortedMap<String, Versioned<T>> reindexed(
      SortedMap<String, Versioned<T>> values, long index) {
    return mapped(values, each -> each.writtenAt(index));
  }

  /** Takes linear time, because both kinds of tree are built from sorted entries. */
  private static <V> PSortedMap<String, V> mapped(
      SortedMap<String, V> values, UnaryOperator<V> change) {
    if (values.isEmpty()) {
      return TreePMap.empty();
    }
    TreeMap<String, V> all = new TreeMap<>(values);
    all.replaceAll((_, each) -> change.apply(each));
    return TreePMap.fromSortedMap(all);
  }
}
