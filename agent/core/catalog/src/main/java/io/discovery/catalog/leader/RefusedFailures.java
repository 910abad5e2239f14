package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.RefusedFailure;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Takes instances with a {@link RefusedFailure} out of the answers, and puts them back. */
final class RefusedFailures {
  private RefusedFailures() {}

  /** Returns the commands that make the leader's checks agree with these failures. */
  static List<Command> commands(Registry registry, Set<RefusedFailure> failures) {
    Set<RefusedFailure> missing = withdrawn(registry, failures);
    List<Command> commands = new ArrayList<>();
    registry
        .nodes()
        .forEach((name, node) -> {
          for (Check each : RefusedFailure.checksOn(node)) {
            if (!missing.remove(new RefusedFailure(name, each.serviceId()))) {
              commands.add(new Command.DeregisterCheck(node.node().value().name(), each.id()));
            }
          }
        });
    for (RefusedFailure each : missing) {
      NodeEntry node = Objects.requireNonNull(registry.findNode(each.node()));
      commands.add(Reconciliation.register(node.node().value(), each.check()));
    }
    return commands.subList(0, Math.min(commands.size(), Reconciliation.MAX_AT_ONCE));
  }

  /**
   * Each service keeps half of its instances: the reports are not authorized, and the replacement
   * of a removed instance is refused, too.
   */
  private static Set<RefusedFailure> withdrawn(Registry registry, Set<RefusedFailure> failures) {
    Set<String> services = new TreeSet<>();
    for (RefusedFailure each : failures) {
      NodeEntry node = registry.findNode(each.node());
      Versioned<Service> service = node == null ? null : node.services().get(each.serviceId());
      if (service != null) {
        services.add(FoldedNames.fold(service.value().name()));
      }
    }
    Set<RefusedFailure> withdrawn = new LinkedHashSet<>();
    for (String name : services) {
      List<Instance> listed =
          registry.instances(name).stream().filter(RefusedFailures::isOtherwiseListed).toList();
      listed.stream()
          .map(RefusedFailure::of)
          .filter(failures::contains)
          .limit(listed.size() / 2)
          .forEach(withdrawn::add);
    }
    return withdrawn;
  }

  private static boolean isOtherwiseListed(Instance instance) {
    return !InstanceSelection.isOutOfService(instance)
        && instance.checks().stream()
            .map(Versioned::value)
            .allMatch(
                it -> it.status() != CheckStatus.CRITICAL || RefusedFailure.isCheckId(it.id()));
  }
}
