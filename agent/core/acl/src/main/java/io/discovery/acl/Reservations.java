package io.discovery.acl;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which machines may register the services that policies reserve. Immutable. */
public record Reservations(List<AclPolicy> policies) {
  public Reservations {
    policies = List.copyOf(policies);
  }

  /** The reservations in effect. */
  public static Reservations of(AclState state) {
    return new Reservations(
        state.policies().values().stream()
            .map(Versioned::value)
            .filter(AclPolicy::reserves)
            .toList());
  }

  /** Whether any policy reserves the name. */
  public boolean covers(String service) {
    return policies.stream().anyMatch(each -> each.reservation().covers(service));
  }

  /** Why the machine may not register this instance; null if it may. */
  public @Nullable String refusal(Caller.Certificate machine, Node node, Service service) {
    List<AclPolicy> reserving =
        policies.stream().filter(each -> each.reservation().covers(service.name())).toList();
    List<AclPolicy> own =
        reserving.stream()
            .filter(each ->
                each.certificates().matches(machine.certname(), machine.role(), machine.authRole()))
            .toList();
    if (own.isEmpty()) {
      String role = machine.role().isEmpty() ? "no pp_role" : "pp_role " + machine.role();
      return reserving.isEmpty()
          ? null
          : "%s, which does not select the %s (%s)"
              .formatted(reserved(service, reserving), machine, role);
    }
    // The agent that has forwarded a request is checked in place of its client.
    if (machine.address().isEmpty()
        || !own.stream().allMatch(each -> each.reservation().ownAddress())) {
      return null;
    }
    return foreign(machine, node, service).stream()
        .findFirst()
        .map(foreign ->
            "%s, which allows only the machine's own address (%s or %s), not %s"
                .formatted(reserved(service, own), machine.address(), machine.certname(), foreign))
        .orElse(null);
  }

  /**
   * Why the machine may not submit the command; null if it may. An instance that is registered can
   * always be checked and drained, so only a new instance or a foreign address is refused.
   */
  public @Nullable String refusal(Caller.Certificate machine, Command command, Snapshot state) {
    // Conditions are ignored, because they may hold by the time the command is applied.
    Snapshot current = state;
    for (Command.Register each : registrations(command)) {
      NodeEntry before = current.registry().findNode(each.node().name());
      ApplyResult applied =
          Apply.apply(
              current,
              current.index() + 1,
              0,
              new Command.Register(each.node(), each.keepNode(), each.services(), List.of()));
      current = applied.next();
      NodeEntry after = current.registry().findNode(each.node().name());
      String refusal =
          after == null || applied.changed().isEmpty()
              ? null
              : refusalOfChanges(machine, before, after);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private @Nullable String refusalOfChanges(
      Caller.Certificate machine, @Nullable NodeEntry before, NodeEntry after) {
    Node node = after.node().value();
    return after.services().values().stream()
        .map(Versioned::value)
        .filter(each -> before == null || !has(before, each, foreign(machine, node, each)))
        .map(each -> refusal(machine, node, each))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static boolean has(NodeEntry entry, Service service, List<String> foreign) {
    Versioned<Service> old = entry.services().get(service.id());
    return old != null
        && old.value().name().equals(service.name())
        && addresses(entry.node().value(), old.value()).containsAll(foreign);
  }

  private static List<Command.Register> registrations(@Nullable Command command) {
    return switch (command) {
      case Command.Register one -> List.of(one);
      case Command.Transaction many ->
          many.operations().stream()
              .flatMap(each -> registrations(each.change()).stream())
              .toList();
      case null, default -> List.of();
    };
  }

  private static List<String> foreign(Caller.Certificate machine, Node node, Service service) {
    return addresses(node, service).stream()
        .filter(each ->
            !each.equals(Addresses.fold(machine.address()))
                && !each.equalsIgnoreCase(machine.certname()))
        .toList();
  }

  /** All addresses with which the instance may be answered. */
  private static SortedSet<String> addresses(Node node, Service service) {
    Stream<String> main =
        service.address().isEmpty()
            ? Stream.concat(Stream.of(node.address()), node.taggedAddresses().values().stream())
            : Stream.of(service.address());
    return Stream.concat(
            main, service.taggedAddresses().values().stream().map(ServiceAddress::address))
        .filter(each -> !each.isEmpty())
        .map(Addresses::fold)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String reserved(Service service, List<AclPolicy> by) {
    return "the service \"%s\" is reserved by the policy %s"
        .formatted(
            service.name(),
            by.stream()
                .map(each -> '"' + each.name() + '"')
                .sorted()
                .collect(Collectors.joining(" and ")));
  }
}
