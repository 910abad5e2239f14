package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.RollingCommands.Decision;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.rolling.Turn;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Machines that restart their services in turns, an operator who pauses, releases and removes them,
 * and the checks of both sides: the catalog grants no turn beyond the budget, an instance is down
 * for a restart only while the catalog holds its slot, and a bad commit reaches no more machines
 * than the limit.
 */
final class RollingMachines implements PuppetRuns.Repository {
  private static final long SECOND = 1_000_000_000L;

  /**
   * For every machine to wait out its lease, reboot, restart both services and get a commit, one by
   * one.
   */
  static final long MAX_COMPLETION_NANOS = 600 * SECOND;

  private static final int MACHINES = 5;

  private final World world;
  private final Coverage coverage;
  private final RandomSource random;
  private final ServerConnection operator;
  private final List<RollingMachine> machines = new ArrayList<>();

  /** The limit of every service, in instances. */
  private final int limit;

  /** The machines that have a bad commit, unless an operator has taken their slots away. */
  private final Set<String> harmed = new TreeSet<>();

  /** The turns that the catalog has let through without regard to the budget. */
  private final Set<String> exempted = new HashSet<>();

  /** The turns of Puppet runs. */
  private final Set<String> changes = new HashSet<>();

  private PuppetRuns.Commit head = PuppetRuns.Commit.FIRST;
  private Snapshot before = Snapshot.EMPTY;
  private boolean faulty = true;

  /** The machines as clients of a cluster. */
  static RollingMachines of(Cluster cluster, int firstSlot, Coverage coverage) {
    RollingMachines machines =
        new RollingMachines(
            cluster.world(), i -> new AgentServerConnection(firstSlot + i, cluster), coverage);
    cluster.whenApplied(machines::check);
    return machines;
  }

  /** The caller passes each applied command to {@link #check}. */
  RollingMachines(World world, IntFunction<ServerConnection> connections, Coverage coverage) {
    this.world = world;
    this.coverage = coverage;
    random = world.random();
    limit = 1 + random.below(2);
    operator = connections.apply(MACHINES);
    // Overlapping sets of services, so that reboots compete for several slots.
    List<List<String>> roles = List.of(List.of("web"), List.of("web", "db"), List.of("db", "web"));
    for (int i = 0; i < MACHINES; i++) {
      ServerConnection servers = connections.apply(i);
      machines.add(
          new RollingMachine("m" + i, random.of(roles), limit, world, servers, coverage, this));
    }
    world.after(SECOND, this::operate);
  }

  private void operate() {
    String node = random.of(machines).name();
    Decision decision = new Decision("web", "operator", "");
    int choice = faulty ? random.below(9) : -1;
    if (head.bad() ? !faulty || random.oneIn(3) : faulty && random.oneIn(8)) {
      head = new PuppetRuns.Commit(head.number() + 1, !head.bad() && random.nextBoolean());
    }
    Command command =
        switch (choice) {
          case 0 -> new RollingCommands.Pause(decision);
          case 1 -> new RollingCommands.Release(node, decision);
          case 2 -> new Command.DeregisterNode(node);
          case 3 -> new RollingCommands.Stop(node);
          default -> new RollingCommands.Resume(decision);
        };
    operator.submit(command, _ -> {});
    world.after(random.between(SECOND, 10 * SECOND), this::operate);
  }

  @Override
  public PuppetRuns.Commit head() {
    return head;
  }

  @Override
  public void applied(String node, PuppetRuns.Commit commit, LocalTurn turn, boolean wasBad) {
    String id = turn.order().id();
    boolean hadOne = harmed.remove(node);
    boolean hasSlot = holds(before, node, PuppetRuns.SERVICE, it -> it.request().id().equals(id));
    // The agent may not have seen yet that an operator has taken the slot away.
    if (commit.bad() && hasSlot) {
      coverage.add(Coverage.Counter.BAD_COMMITS);
      // After a release, a fault that no check shows is the state to compare with.
      if (hadOne || (!exempted.contains(id) && !wasBad)) {
        harmed.add(node);
      }
      Violation.unless(
          harmed.size() <= limit,
          () -> "a bad commit has reached %s: limit %d".formatted(harmed, limit));
    }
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
      if (!each.puppet().isCurrent()) {
        return each.name() + " has " + each.puppet().applied() + ", not " + head;
      }
    }
    Set<String> holders = before.rolling().holding();
    return holders.isEmpty() ? "" : "slots are held by " + holders;
  }

  void check(Command command, Snapshot after) {
    if (command instanceof RollingCommands.Declare declare) {
      declare.requests().stream()
          .filter(it -> it.run().catalogAgeMillis() > 0)
          .forEach(it -> changes.add(it.id()));
    }
    for (RollingMachine machine : machines) {
      for (Turn turn : after.rolling().of(machine.name()).turns()) {
        if (isGranted(command, machine.name(), turn)) {
          coverage.add(Coverage.Counter.TURNS_GRANTED);
          turn.instances().keySet().forEach(id -> checkBudget(after, machine.name(), turn, id));
        }
      }
      machine.checkSlot(after);
      if (after.registry().node(machine.name()).isEmpty()
          || (command instanceof RollingCommands.Release release
              && release.node().equals(machine.name()))) {
        harmed.remove(machine.name());
      }
    }
    before = after;
  }

  /** Whether this entry has granted the turn. An agent also declares turns that it has begun. */
  private boolean isGranted(Command command, String node, Turn turn) {
    String id = turn.request().id();
    return turn.state() == Turn.State.HELD
        && !hadSlots(node, turn)
        && !(command instanceof RollingCommands.Declare declare
            && declare.requests().stream()
                .anyMatch(it -> it.id().equals(id) && it.state().holds()));
  }

  private boolean hadSlots(String node, Turn turn) {
    return before.rolling().of(node).turns().stream()
        .anyMatch(old -> old.request().id().equals(turn.request().id()) && old.state().holds());
  }

  /** Counts without the product's budget. An instance has the name of its service as its id. */
  private void checkBudget(Snapshot after, String node, Turn turn, String service) {
    NodeEntry own = after.registry().node(node).orElse(null);
    if (own == null || !own.services().containsKey(service)) {
      exempted.add(turn.request().id());
      return;
    }
    boolean served = turn.request().run().served().contains(service);
    boolean holder = holds(after, node, service, it -> !it.equals(turn));
    if (isDrained(own, service) || (!served && (holder || isCritical(own, service)))) {
      exempted.add(turn.request().id());
      return;
    }
    if (!holder) {
      checkOrder(after, node, turn, service);
    }
    Set<String> unavailable = new TreeSet<>();
    for (RollingMachine each : machines) {
      NodeEntry entry = after.registry().node(each.name()).orElse(null);
      boolean down =
          entry != null
              && entry.services().containsKey(service)
              && (isDrained(entry, service) || isCritical(entry, service));
      // The same entry may grant an exempt turn after this one.
      boolean competes =
          holds(
              after,
              each.name(),
              service,
              it -> hadSlots(each.name(), it) || !it.admission().exempt().contains(service));
      // An instance that has failed during its run competes only with other turns.
      if ((down && !isCritical(own, service)) || competes || each.name().equals(node)) {
        unavailable.add(each.name());
      }
    }
    Violation.unless(
        unavailable.size() <= limit && after.rolling().pauseOf(service) == null,
        () ->
            "%s got a slot of %s: limit %d, unavailable %s"
                .formatted(node, service, limit, unavailable));
  }

  /** No change follows a failed one, or runs beside the first one of a rollout. */
  private void checkOrder(Snapshot after, String node, Turn turn, String service) {
    boolean proved =
        after.rolling().nodes().values().stream()
            .flatMap(it -> it.turns().stream())
            .anyMatch(it -> it.state() == Turn.State.DONE && changes.contains(it.request().id()));
    for (RollingMachine each : machines) {
      Predicate<Turn> stops =
          it ->
              changes.contains(it.request().id())
                  && hadSlots(each.name(), it)
                  && !exempted.contains(it.request().id())
                  && (it.state() == Turn.State.FAILED || !proved);
      Violation.unless(
          !changes.contains(turn.request().id()) || !holds(after, each.name(), service, stops),
          () -> "%s got a slot beside the unproved change of %s".formatted(node, each.name()));
    }
  }

  private static boolean holds(Snapshot state, String node, String service, Predicate<Turn> which) {
    return state.rolling().of(node).turns().stream()
        .anyMatch(
            it -> it.state().holds() && it.instances().containsKey(service) && which.test(it));
  }

  private static boolean isDrained(NodeEntry node, String service) {
    return Objects.requireNonNull(node.services().get(service)).value().weights().passing() == 0;
  }

  private static boolean isCritical(NodeEntry node, String service) {
    return Objects.requireNonNull(node.checks().get(service)).value().status()
        == CheckStatus.CRITICAL;
  }
}
