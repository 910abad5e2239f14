package io.discovery.catalog.mirror;

import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Expected;
import io.discovery.catalog.Operation.Subject;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The commands for one node. */
final class NodeCopy {
  /** Consul's servers register this service for themselves, and so do ours. */
  private static final String SERVERS = "consul";

  private static final String LEFT =
      "Its Consul agent has left; kept for the agent that replaces it";

  private final ConsulNode theirs;
  private final NodeEntry ours;
  private final String name;
  private final List<Command> commands = new ArrayList<>();

  private NodeCopy(ConsulNode theirs, NodeEntry ours) {
    this.theirs = theirs;
    this.ours = ours;
    name = ours.node().value().name();
  }

  /** The commands that copy a node; the services of a new one follow in the next step. */
  static List<Command> of(ConsulNode theirs, @Nullable NodeEntry ours) {
    if (ours == null) {
      Command register = new Command.Register(copy(theirs), false, List.of(), nodeChecks(theirs));
      Subject node = new Subject.OfNode(theirs.node().name());
      return List.of(transaction(new Operation(node, new Expected.Absence(), register)));
    }
    NodeCopy copy = new NodeCopy(theirs, ours);
    if (isMirrored(ours)) {
      copy.node();
    }
    // A node that was imported or registered by hand has all its services from that source.
    if (hasAgent(ours) || isMirrored(ours)) {
      copy.services();
    } else {
      copy.commands.addAll(removal(ours, Mirror.markers(ours)));
    }
    return copy.commands;
  }

  private static boolean hasAgent(NodeEntry node) {
    return node.checks().containsKey(Check.SERF_HEALTH) || !node.node().value().id().isEmpty();
  }

  private static boolean isMirrored(NodeEntry node) {
    return Mirrored.markerOn(node, "") != null && !hasAgent(node);
  }

  /** Whoever takes a service over writes it first, and removes its marker afterwards. */
  private static boolean isMirrored(NodeEntry node, Versioned<Service> service) {
    return Mirrored.markerOn(node, service.value().id()) != null
        && service.value().meta().containsKey(Mirrored.SOURCE);
  }

  /** Without Consul's id and {@code serfHealth}, which would make it the node of a failed agent. */
  private static Node copy(ConsulNode theirs) {
    Node node = theirs.node();
    return new Node(
        node.name(), "", node.address(), node.taggedAddresses(), Mirrored.withSource(node.meta()));
  }

  private static List<Check> nodeChecks(ConsulNode theirs) {
    List<Check> copied = new ArrayList<>();
    List<Check> summarised = new ArrayList<>();
    for (Check check : theirs.checks()) {
      if (check.serviceId().isEmpty()) {
        (isReserved(check) ? summarised : copied).add(check);
      }
    }
    copied.add(marker(theirs, "", summarised));
    return copied;
  }

  private static boolean isReserved(Check check) {
    return check.id().equals(Check.SERF_HEALTH) || check.id().startsWith(Mirrored.markerId(""));
  }

  /** A marker with the worst status of checks that cannot be copied. */
  private static Check marker(ConsulNode theirs, String serviceId, List<Check> summarised) {
    CheckStatus status = CheckStatus.PASSING;
    String output = "";
    for (Check check : summarised) {
      if (check.status().compareTo(status) > 0) {
        status = check.status();
        output = "Consul's check \"%s\" is %s".formatted(check.id(), status.wireName());
      }
    }
    return Mirrored.marker(serviceId, theirs.hasAgent(), status, output);
  }

  private void node() {
    Node node = copy(theirs);
    List<Check> checks = nodeChecks(theirs);
    List<Check> changed = changed(checks);
    List<Operation> removals = superfluous("", checks);
    if (!node.equals(ours.node().value()) || !changed.isEmpty() || !removals.isEmpty()) {
      List<Operation> operations = new ArrayList<>();
      operations.add(withoutAgent(name));
      operations.add(
          new Operation(
              new Subject.OfNode(name),
              version(ours.node()),
              new Command.Register(node, false, List.of(), changed)));
      commands.add(transaction(operations, removals));
    }
  }

  private void services() {
    Set<String> ids = new HashSet<>();
    for (Service service : theirs.services()) {
      if (!(service.id().equals(SERVERS) && service.name().equals(SERVERS))) {
        ids.add(service.id());
        Versioned<Service> old = ours.services().get(service.id());
        if (old == null || isMirrored(ours, old)) {
          service(service, old);
        }
      }
    }
    for (Versioned<Check> marker : Mirror.markers(ours)) {
      String id = marker.value().serviceId();
      if (!id.isEmpty() && !ids.contains(id)) {
        commands.add(serviceRemoval(ours, marker));
      }
    }
  }

  /**
   * The marker repeats the health of the node in Consul: if the node has an agent here, Consul's
   * checks of the node must apply to the mirrored services only.
   */
  private void service(Service given, @Nullable Versioned<Service> old) {
    String id = given.id();
    List<Check> checks = new ArrayList<>();
    List<Check> summarised = new ArrayList<>();
    for (Check check : theirs.checks()) {
      if (check.serviceId().isEmpty()) {
        summarised.add(check);
      } else if (check.serviceId().equals(id)) {
        Versioned<Check> same = ours.checks().get(check.id());
        boolean taken = same != null && !same.value().serviceId().equals(id);
        (taken || isReserved(check) ? summarised : checks).add(check);
      }
    }
    checks.add(marker(theirs, id, summarised));
    Service service = marked(given);
    List<Check> changed = changed(checks);
    List<Operation> removals = superfluous(id, checks);
    if (old != null && old.value().equals(service) && changed.isEmpty() && removals.isEmpty()) {
      return;
    }
    List<Operation> operations = new ArrayList<>();
    Versioned<Check> marker = Mirrored.markerOn(ours, id);
    if (marker != null) {
      operations.add(unchanged(name, marker, null));
    }
    operations.add(
        new Operation(
            new Subject.OfService(name, id),
            old == null ? new Expected.Absence() : version(old),
            new Command.Register(ours.node().value(), true, List.of(service), changed)));
    commands.add(transaction(operations, removals));
  }

  private static Service marked(Service s) {
    return new Service(
        s.id(),
        s.name(),
        s.tags(),
        s.address(),
        s.port(),
        s.taggedAddresses(),
        Mirrored.withSource(s.meta()),
        s.weights(),
        s.enableTagOverride());
  }

  private List<Check> changed(List<Check> checks) {
    return checks.stream().filter(each -> !isSame(each, ours.checks().get(each.id()))).toList();
  }

  /** The catalog adds name and tags of the service to a check, so they are not compared. */
  private static boolean isSame(Check wanted, @Nullable Versioned<Check> entry) {
    Check found = entry == null ? null : entry.value();
    return found != null
        && found.status() == wanted.status()
        && found.output().equals(wanted.output())
        && found.name().equals(wanted.name())
        && found.notes().equals(wanted.notes())
        && found.serviceId().equals(wanted.serviceId())
        && found.type().equals(wanted.type());
  }

  /** The removal of the checks of a service, or of the node, that Consul no longer has. */
  private List<Operation> superfluous(String serviceId, List<Check> wanted) {
    List<Operation> removals = new ArrayList<>();
    for (Versioned<Check> each : ours.checks().values()) {
      String id = each.value().id();
      if (each.value().serviceId().equals(serviceId)
          && wanted.stream().noneMatch(check -> check.id().equals(id))) {
        removals.add(unchanged(name, each, new Command.DeregisterCheck(name, id)));
      }
    }
    return removals;
  }

  /** The commands that say in the markers why the entries of a node are still there. */
  static List<Command> left(NodeEntry ours, List<Versioned<Check>> markers) {
    List<Command> commands = new ArrayList<>();
    for (Versioned<Check> each : markers) {
      Check next = Mirrored.marker(each.value().serviceId(), true, each.value().status(), LEFT);
      if (!isSame(next, each)) {
        commands.add(replaced(ours, each, next));
      }
    }
    return commands;
  }

  static Command replaced(NodeEntry on, Versioned<Check> marker, Check next) {
    Node node = on.node().value();
    Command register = new Command.Register(node, true, List.of(), List.of(next));
    return transaction(unchanged(node.name(), marker, register));
  }

  /**
   * The commands that remove the mirrored services of a node; the node follows in the next step.
   */
  static List<Command> removal(NodeEntry ours, List<Versioned<Check>> markers) {
    String name = ours.node().value().name();
    List<Command> commands = new ArrayList<>();
    for (Versioned<Check> marker : markers) {
      if (!marker.value().serviceId().isEmpty()) {
        commands.add(serviceRemoval(ours, marker));
      }
    }
    Versioned<Check> marker = Mirrored.markerOn(ours, "");
    if (marker == null || !commands.isEmpty()) {
      return commands;
    }
    if (hasAgent(ours) || !ours.services().isEmpty()) {
      return List.of(markerRemoval(name, marker));
    }
    Operation remove =
        new Operation(
            new Subject.OfNode(name), version(ours.node()), new Command.DeregisterNode(name));
    return List.of(transaction(withoutAgent(name), unchanged(name, marker, null), remove));
  }

  private static Command serviceRemoval(NodeEntry ours, Versioned<Check> marker) {
    String name = ours.node().value().name();
    String id = marker.value().serviceId();
    Versioned<Service> service = ours.services().get(id);
    if (service == null || !isMirrored(ours, service)) {
      return markerRemoval(name, marker);
    }
    return transaction(
        unchanged(name, marker, null),
        new Operation(
            new Subject.OfService(name, id),
            version(service),
            new Command.DeregisterService(name, id)));
  }

  private static Command markerRemoval(String node, Versioned<Check> marker) {
    return transaction(
        unchanged(node, marker, new Command.DeregisterCheck(node, marker.value().id())));
  }

  private static Operation withoutAgent(String node) {
    return new Operation(
        new Subject.OfCheck(node, Check.SERF_HEALTH), new Expected.Absence(), null);
  }

  private static Operation unchanged(String node, Versioned<Check> check, @Nullable Command then) {
    return new Operation(new Subject.OfCheck(node, check.value().id()), version(check), then);
  }

  private static Expected version(Versioned<?> entry) {
    return new Expected.Version(entry.modifyIndex());
  }

  private static Command transaction(Operation... operations) {
    return new Command.Transaction(List.of(operations));
  }

  /** The removals that do not fit follow in the next step. */
  private static Command transaction(List<Operation> first, List<Operation> removals) {
    List<Operation> all = new ArrayList<>(first);
    all.addAll(removals);
    return new Command.Transaction(
        all.subList(0, Math.min(all.size(), Command.Transaction.BATCH_OPERATIONS)));
  }
}
