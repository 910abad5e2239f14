package io.discovery.external.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.change.CascadingChange;
import io.discovery.catalog.change.RegistryChange;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.external.part.ExternalCommands.Intervene;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries of external services in the registry: writes them for one command, and keeps other
 * commands from changing them. It leaves the node of an agent alone.
 */
public final class ExternalEntries {
  private final Set<Topic> changed = new HashSet<>();
  private Snapshot state;

  ExternalEntries(Snapshot at) {
    state = at;
  }

  Snapshot state() {
    return state;
  }

  Set<Topic> changed() {
    return changed;
  }

  /** Why a command must not change the registry; null if it may. */
  public static @Nullable String refusal(Snapshot at, Command command) {
    if (ExternalState.in(at).entries().isEmpty()) {
      return null;
    }
    return switch (command) {
      case Command.Register c ->
          refusal(
              at,
              c.node().name(),
              it ->
                  c.services().stream().anyMatch(each -> is(it, each.id()))
                      || c.checks().stream().anyMatch(each -> has(at, it, each.id())));
      case Command.DeregisterNode c -> refusal(at, c.node(), _ -> true);
      case Command.DeregisterService c -> refusal(at, c.node(), it -> is(it, c.serviceId()));
      case Command.DeregisterCheck c -> refusal(at, c.node(), it -> has(at, it, c.checkId()));
      default -> null;
    };
  }

  private static @Nullable String refusal(
      Snapshot at, String node, Predicate<ExternalService> isTouched) {
    for (ExternalState.Entry each : ExternalState.in(at).servicesOn(node)) {
      if (isTouched.test(each.service()) && !ExternalState.hasAgent(at.registry(), node)) {
        return "the external service %s is declared in %s on %s; change it there, not through the API"
            .formatted(
                each.service(),
                each.service().file(),
                String.join(", ", each.declaredBy().keySet()));
      }
    }
    return null;
  }

  private static boolean is(ExternalService declared, String serviceId) {
    return declared.service() != null && declared.service().id().equals(serviceId);
  }

  private static boolean has(Snapshot at, ExternalService declared, String checkId) {
    return declared.hasCheck(checkId)
        || ExternalState.in(at)
            .interventions()
            .containsKey(ExternalService.key(declared.node(), checkId));
  }

  /** The registered check, if a result may change it. */
  @Nullable Check check(ExternalService of, String id) {
    NodeEntry node = state.registry().findNode(of.node());
    Versioned<Check> found = node == null ? null : node.checks().get(id);
    return found == null || ExternalState.hasAgent(state.registry(), of.node())
        ? null
        : found.value();
  }

  /** Registers a service as it is declared. Checks that exist keep their results. */
  void register(ExternalService declared, ExternalState all) {
    Service service = declared.service();
    String name = declared.node();
    if (service == null || ExternalState.hasAgent(state.registry(), name)) {
      return;
    }
    List<Check> checks = new ArrayList<>();
    for (Check each : declared.checks()) {
      Check old = check(declared, each.id());
      checks.add(old == null ? each : each.withResult(old.status(), old.output()));
    }
    for (Intervene each : ExternalState.on(all.interventions(), name).values()) {
      boolean isOwn = each.check().serviceId().equals(service.id());
      if (isOwn || each.check().serviceId().isEmpty()) {
        checks.add(each.check());
      }
      if (isOwn && each.check().type().equals(Check.WEIGHT)) {
        service = service.withWeights(service.weights().overridden(each.weight()));
      }
    }
    removeOtherChecks(name, service.id(), checks);
    write(
        new Command.Register(
            node(all.servicesOn(name).getFirst().service()), false, List.of(service), checks));
  }

  private void removeOtherChecks(String name, String serviceId, List<Check> kept) {
    NodeEntry node = state.registry().findNode(name);
    if (node != null) {
      node.checks().values().stream()
          .map(Versioned::value)
          .filter(it ->
              it.serviceId().equals(serviceId)
                  && kept.stream().noneMatch(each -> each.id().equals(it.id())))
          .forEach(it -> removeCheck(name, it.id()));
    }
  }

  /** A node that a client has registered keeps all but its address. */
  private Node node(ExternalService first) {
    NodeEntry entry = state.registry().findNode(first.node());
    Node old = entry == null ? null : entry.node().value();
    return old == null
        ? new Node(first.node(), "", first.address(), new TreeMap<>(), new TreeMap<>())
        : new Node(old.name(), old.id(), first.address(), old.taggedAddresses(), old.meta());
  }

  /** Removes a service, and its node if nothing else is there. */
  void deregister(ExternalService removed, ExternalState all) {
    Service service = removed.service();
    String name = removed.node();
    if (service == null || ExternalState.hasAgent(state.registry(), name)) {
      return;
    }
    apply(change -> change.removeService(name, service.id()));
    NodeEntry node = state.registry().findNode(name);
    List<ExternalState.Entry> others = all.servicesOn(name);
    if (!others.isEmpty()) {
      register(others.getFirst().service(), all);
    } else if (node != null && node.services().isEmpty() && node.checks().isEmpty()) {
      apply(change -> change.removeNode(name));
    }
  }

  void setResult(ExternalService of, String checkId, CheckStatus status, String output) {
    Check old = check(of, checkId);
    if (old != null) {
      write(
          new Command.Register(node(of), true, List.of(), List.of(old.withResult(status, output))));
    }
  }

  void removeCheck(String node, String id) {
    if (!ExternalState.hasAgent(state.registry(), node)) {
      apply(change -> change.removeCheck(node, id));
    }
  }

  private void write(Command.Register command) {
    apply(change -> change.register(command));
  }

  private void apply(Function<RegistryChange, Command.Result> step) {
    ApplyResult applied = CascadingChange.registry(state, step);
    state = applied.next();
    changed.addAll(applied.changed());
  }
}
