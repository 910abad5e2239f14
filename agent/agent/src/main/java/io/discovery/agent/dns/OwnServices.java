package io.discovery.agent.dns;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.LocalView;
import java.util.List;

/** Puts the present services of this machine into an old view of the catalog. */
final class OwnServices {
  private OwnServices() {}

  /** Returns a state that contains the topic. */
  static Snapshot added(Snapshot view, Topic topic, Node self, LocalView local) {
    String own = FoldedNames.fold(self.name());
    if (topic.equals(new Topic.OfNode(own))) {
      return register(Snapshot.EMPTY, self, List.of(), List.of());
    }
    List<Service> services =
        local.services().values().stream()
            .filter(each -> topic.equals(new Topic.OfService(each.name())))
            .toList();
    if (!(topic instanceof Topic.OfService)
        || (services.isEmpty() && view.registry().findNode(own) == null)) {
      return view;
    }
    List<Check> checks =
        local.checks().values().stream()
            .filter(check ->
                check.serviceId().isEmpty()
                    || services.stream().anyMatch(it -> it.id().equals(check.serviceId())))
            .toList();
    Snapshot state = register(Snapshot.EMPTY, self, services, checks);
    for (NodeEntry each : view.registry().nodes().minus(own).values()) {
      state =
          register(
              state,
              each.node().value(),
              each.services().values().stream().map(Versioned::value).toList(),
              each.checks().values().stream().map(Versioned::value).toList());
    }
    return state;
  }

  private static Snapshot register(
      Snapshot state, Node node, List<Service> services, List<Check> checks) {
    return Apply.apply(
            state, state.index() + 1, 0, new Command.Register(node, false, services, checks))
        .next();
  }
}
