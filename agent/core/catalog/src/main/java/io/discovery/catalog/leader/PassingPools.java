package io.discovery.catalog.leader;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Counts what is left for {@code ?passing} without the machines whose health is unknown. */
final class PassingPools {
  /** Clients select by tags and metadata, too: a replica does not replace a primary. */
  private record Pool(String service, Set<String> tags, Map<String, String> meta) {
    static Pool of(Service service) {
      return new Pool(FoldedNames.fold(service.name()), Set.copyOf(service.tags()), service.meta());
    }
  }

  private final Registry registry;
  private final Predicate<String> unknown;
  private final Set<String> counted = new HashSet<>();

  /** The passing instances on believed machines, less those on the others. */
  private final Map<Pool, Integer> surplus = new HashMap<>();

  /**
   * @param unknown tests the folded name of a node
   */
  PassingPools(Registry registry, Predicate<String> unknown) {
    this.registry = registry;
    this.unknown = unknown;
  }

  /** Whether each pool of the node keeps at least half of its passing instances. */
  boolean canSpare(NodeEntry node) {
    for (Versioned<Service> each : node.services().values()) {
      Pool pool = Pool.of(each.value());
      if (counted.add(pool.service())) {
        registry.instances(pool.service()).forEach(this::count);
      }
      if (surplus.getOrDefault(pool, 0) < 0) {
        return false;
      }
    }
    return true;
  }

  private void count(Instance instance) {
    Service service = instance.service().value();
    boolean passes =
        instance.checks().stream()
            .map(Versioned::value)
            .allMatch(it -> it.status() == CheckStatus.PASSING || SerfHealth.isUnknown(it));
    if (passes && service.weights().passing() > 0) {
      String node = FoldedNames.fold(instance.node().value().name());
      surplus.merge(Pool.of(service), unknown.test(node) ? -1 : 1, Integer::sum);
    }
  }
}
