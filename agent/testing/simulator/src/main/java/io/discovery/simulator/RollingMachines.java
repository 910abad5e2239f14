package io.discovery.simulator;

import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Command;
import io.discovery.catalog.NodeEntry;
import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.RollingCommands.Decision;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Turn;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.simulator.world.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Machines that restart their services in turns, an operator who pauses, releases and removes them,
 * and the checks of both sides: the catalog grants no turn beyond the budget, and an instance is
 * down for a restart only while the catalog holds its slot.
 */
final class RollingMachines {
  private static final long SECOND = 1_000_000_000L;

  /** For every machine to wait out its lease, reboot and restart both services, one by one. */
  static final long MAX_COMPLETION_NANOS = 400 * SECOND;

  private static final int MACHINES = 5;

  private final Cluster cluster;
  private final Coverage coverage;
  private final RandomSource random;
  private final ServerConnection operator;
  private final List<RollingMachine> machines = new ArrayList<>();

  /** The limit of every service, in instances. */
  private final int limit;

  private Snapshot before = Snapshot.EMPTY;
  private boolean faulty = true;

  RollingMachines(Cluster cluster, int firstSlot, Coverage coverage) {
    this.cluster = cluster;
    this.coverage = coverage;
    random = cluster.world().random();
    limit = 1 + random.below(2);
    operator = new AgentServerConnection(firstSlot + MACHINES, cluster);
    // Overlapping sets of services, so that reboots compete for several slots.
    List<List<String>> roles = List.of(List.of("web"), List.of("web", "db"), List.of("db", "web"));
    for (int i = 0; i < MACHINES; i++) {
      ServerConnection servers = new AgentServerConnection(firstSlot + i, cluster);
      machines.add(
          new RollingMachine("m" + i, random.of(roles), limit, cluster.world(), servers, coverage));
    }
    cluster.whenApplied(this::applied);
    cluster.world().after(SECOND, this::operate);
  }

  private void operate() {
    String node = random.of(machines).name();
    Decision decision = new Decision("web", "operator", "");
    int choice = faulty ? random.below(8) : -1;
    Command command =
        switch (choice) {
          case 0 -> new RollingCommands.Pause(decision);
          case 1 -> new RollingCommands.Release(node, decision);
          case 2 -> new Command.DeregisterNode(node);
          default -> new RollingCommands.Resume(decision);
        };
    operator.submit(command, _ -> {});
    cluster.world().after(random.between(SECOND, 10 * SECOND), this::operate);
  }

  void stopFaults() {
    faulty = false;
    machines.forEach(RollingMachine::stopFaults);
  }

  /** A restart or slot that is still open; empty if there is none. */
  String unfinished() {
    for (RollingMachine each : machines) {
      if (!each.due().isEmpty()) {
        return each.name() + " has not restarted " + each.due();
      }
    }
    Set<String> holders = before.rolling().holding();
    return holders.isEmpty() ? "" : "slots are held by " + holders;
  }

  private void applied(Command command, Snapshot after) {
    for (RollingMachine machine : machines) {
      for (Turn turn : after.rolling().of(machine.name()).turns()) {
        if (isGranted(command, machine.name(), turn)) {
          coverage.add(Coverage.Counter.TURNS_GRANTED);
          turn.instances().keySet().forEach(id -> checkBudget(after, machine.name(), turn, id));
        }
      }
      machine.checkSlot(after);
    }
    before = after;
  }

  /** Whether this entry has granted the turn. An agent also declares turns that it has begun. */
  private boolean isGranted(Command command, String node, Turn turn) {
    String id = turn.request().id();
    return turn.state() == Turn.State.HELD
        && before.rolling().of(node).turns().stream()
            .noneMatch(old -> old.request().id().equals(id) && old.state().holds())
        && !(command instanceof RollingCommands.Declare declare
            && declare.requests().stream()
                .anyMatch(it -> it.id().equals(id) && it.state().holds()));
  }

  /** Counts without the product's budget. An instance has the name of its service as its id. */
  private void checkBudget(Snapshot after, String node, Turn turn, String service) {
    Set<String> unavailable = new TreeSet<>();
    Set<String> exempt = new TreeSet<>();
    for (RollingMachine each : machines) {
      NodeEntry entry = after.registry().node(each.name()).orElse(null);
      boolean registered = entry != null && entry.services().containsKey(service);
      boolean down = registered && isDown(Objects.requireNonNull(entry), service);
      boolean held = holds(after, each.name(), service, _ -> true);
      if (down || held) {
        unavailable.add(each.name());
      }
      if (!registered || down || holds(after, each.name(), service, it -> !it.equals(turn))) {
        exempt.add(each.name());
      }
    }
    Violation.unless(
        exempt.contains(node)
            || (unavailable.size() <= limit && after.rolling().pauseOf(service) == null),
        () ->
            "%s got a slot of %s: limit %d, unavailable %s"
                .formatted(node, service, limit, unavailable));
  }

  private static boolean holds(Snapshot state, String node, String service, Predicate<Turn> which) {
    return state.rolling().of(node).turns().stream()
        .anyMatch(
            it -> it.state().holds() && it.instances().containsKey(service) && which.test(it));
  }

  private static boolean isDown(NodeEntry node, String service) {
    return Objects.requireNonNull(node.services().get(service)).value().weights().passing() == 0
        || Objects.requireNonNull(node.checks().get(service)).value().status()
            == CheckStatus.CRITICAL;
  }
}
