package io.discovery.catalog;

import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.registry.AddressIndex;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The entries of a topic that a reader may see. The time to make it depends on the size of the
 * topic.
 *
 * @param snapshot has only these entries, so that a reader cannot find a hidden one by mistake
 * @param filtered whether the topic has further entries
 */
public record FilteredState(Snapshot snapshot, boolean filtered) {
  /**
   * Filters a topic. An instance is visible if its service and its node are, a session if its node
   * is.
   *
   * @param visible whether the object of a kind with that name may be read
   */
  public static FilteredState of(
      Snapshot state, Topic topic, BiPredicate<Resource, String> visible) {
    Snapshot empty = Snapshot.EMPTY.at(state.index(), state.clusterTime());
    return switch (topic) {
      case Topic.OfQuery _ -> {
        Snapshot view = TopicView.of(state, topic);
        yield registry(empty.with(view.queries()), view.registry(), visible);
      }
      case Topic.Subscribable _ -> registry(empty, TopicView.of(state, topic).registry(), visible);
      case Topic.Checks _, Topic.Everything _, Topic.Expected _ -> {
        ExpectedState kept = state.expected().filtered(visible);
        FilteredState rest = registry(empty.with(kept), state.registry(), visible);
        // The answers about other topics have no absent instances that could be hidden.
        boolean hides =
            topic instanceof Topic.Expected
                && Expectations.absent(state).stream()
                    .anyMatch(each -> !kept.absences().containsKey(each.key()));
        yield new FilteredState(rest.snapshot(), rest.filtered() || hides);
      }
      case Topic.Remote t -> of(state, t.topic(), visible);
      case Topic.Key t -> keys(empty, state.kv().get(t.key()).stream().toList(), visible);
      case Topic.KeyPrefix t -> keys(empty, state.kv().below(t.prefix()), visible);
      case Topic.AllSessions _ -> sessions(empty, state.sessions().all().values(), visible);
      case Topic.SessionsOf t -> sessions(empty, state.sessions().onNode(t.node()), visible);
      case Topic.OfSession t ->
          sessions(empty, state.sessions().get(t.id()).stream().toList(), visible);
      case Topic.Leader _, Topic.Acls _, Topic.Queries _, Topic.OfPart _ ->
          new FilteredState(empty, true);
    };
  }

  /** Filters a topic of nodes and services. */
  public static Registry of(Registry registry, Topic topic, BiPredicate<Resource, String> visible) {
    return of(Snapshot.EMPTY.with(registry), topic, visible).snapshot().registry();
  }

  private static FilteredState keys(
      Snapshot empty, List<Versioned<KvEntry>> all, BiPredicate<Resource, String> visible) {
    KvStore kept = KvStore.EMPTY;
    for (Versioned<KvEntry> each : all) {
      if (visible.test(Resource.KEY, each.value().key())) {
        kept = kept.plus(each);
      }
    }
    return new FilteredState(empty.with(kept), kept.entries().size() < all.size());
  }

  private static FilteredState sessions(
      Snapshot empty, Collection<Versioned<Session>> all, BiPredicate<Resource, String> visible) {
    Sessions kept = Sessions.EMPTY;
    for (Versioned<Session> each : all) {
      if (visible.test(Resource.SESSION, each.value().node())) {
        kept = kept.plus(each);
      }
    }
    return new FilteredState(
        empty.with(KvStore.EMPTY, kept, LockDelays.EMPTY), kept.all().size() < all.size());
  }

  private static FilteredState registry(
      Snapshot empty, Registry all, BiPredicate<Resource, String> visible) {
    TreeMap<String, NodeEntry> nodes = new TreeMap<>();
    boolean filtered = false;
    for (Map.Entry<String, NodeEntry> each : all.nodes().entrySet()) {
      if (visible.test(Resource.NODE, each.getKey())) {
        NodeEntry kept = withVisibleServices(each.getValue(), visible);
        filtered |= kept.services().size() < each.getValue().services().size();
        nodes.put(each.getKey(), kept);
      } else {
        filtered = true;
      }
    }
    if (!filtered) {
      return new FilteredState(empty.with(all), false);
    }
    TreeMap<String, ServiceEntry> services = new TreeMap<>();
    for (Map.Entry<String, ServiceEntry> each : all.services().entrySet()) {
      ServiceEntry service = each.getValue();
      List<InstanceKey> kept =
          service.instances().stream().filter(key -> nodes.containsKey(key.node())).toList();
      if (!kept.isEmpty() && visible.test(Resource.SERVICE, service.name())) {
        services.put(
            each.getKey(), new ServiceEntry(service.name(), TreePSet.from(kept), service.index()));
      }
    }
    Registry kept =
        new Registry(
            TreePMap.fromSortedMap(nodes),
            TreePMap.fromSortedMap(services),
            AddressIndex.of(nodes),
            all.nodesIndex(),
            all.servicesIndex(),
            all.checksIndex(),
            all.nodeFloor(),
            all.serviceFloor());
    return new FilteredState(empty.with(kept), true);
  }

  private static NodeEntry withVisibleServices(
      NodeEntry node, BiPredicate<Resource, String> visible) {
    NodeEntry kept = node;
    for (Versioned<Service> each : node.services().values()) {
      if (!visible.test(Resource.SERVICE, each.value().name())) {
        kept = kept.withoutService(each.value().id(), node.index());
      }
    }
    for (Versioned<Check> each : node.checks().values()) {
      String service = each.value().serviceId();
      if (!service.isEmpty() && !kept.services().containsKey(service)) {
        kept = kept.withoutCheck(each.value().id(), node.index());
      }
    }
    return kept;
  }
}
