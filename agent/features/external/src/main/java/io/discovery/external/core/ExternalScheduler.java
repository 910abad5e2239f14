package io.discovery.external.core;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.external.part.ExternalCommands;
import io.discovery.external.part.ExternalCommands.Assignment;
import io.discovery.external.part.ExternalCommands.Intervene;
import io.discovery.external.part.ExternalService;
import io.discovery.external.part.ExternalState;
import io.discovery.external.part.ExternalState.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which machine runs the checks of each external service. The leader probes the machines in
 * question; one that answers can run checks. Belongs to one thread and one term of a leader. Times
 * are monotonic, ns.
 */
public final class ExternalScheduler {
  /** The time between two steps, and between two probes of a machine. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A machine that has not answered for so long loses its checks to the others. */
  public static final Duration SILENCE = Duration.ofSeconds(4);

  /** Checks move to a machine with less work only when it has answered for so long. */
  private static final Duration STABLE = Duration.ofSeconds(5);

  /** Checks that no machine can run keep their status for so long, which outlasts a restart. */
  public static final Duration UNCHECKED = Duration.ofMinutes(1);

  /** How long a server's declarations outlast its node. */
  private static final Duration DEPARTED = Duration.ofMinutes(10);

  /** Most assignments in one log entry. */
  private static final int MAX_ASSIGNMENTS = 512;

  /**
   * What is known of a machine.
   *
   * @param since its first probe, or the first of its present series of answers
   * @param digests of the declarations that it has itself; null before its first answer
   */
  private record Machine(long since, long heardAt, @Nullable Set<String> digests) {}

  private final Map<String, Machine> machines = new TreeMap<>();
  private Map<String, Long> uncheckedSince = Map.of();
  private Map<String, Long> departedSince = Map.of();

  /** The folded names of the machines to probe. */
  public Set<String> candidates() {
    return Collections.unmodifiableSet(machines.keySet());
  }

  /** Notes that a machine follows its assignments, and which declarations it has itself. */
  public void answered(long now, String node, Set<String> digests) {
    machines.computeIfPresent(
        node,
        (_, old) ->
            new Machine(
                old.digests() != null && isHeard(old, now) ? old.since() : now, now, digests));
  }

  private static boolean isHeard(Machine machine, long now) {
    return now - machine.heardAt() < SILENCE.toNanos();
  }

  /**
   * Returns the commands that are due, in any order.
   *
   * @param millis the wall clock, by which interventions end
   * @param servers names of their nodes
   */
  public List<Command> step(long now, long millis, Snapshot state, Collection<String> servers) {
    List<Command> commands = new ArrayList<>();
    List<Assignment> assignments =
        new Placement(now, state, servers.stream().map(FoldedNames::fold).toList()).changes();
    for (int i = 0; i < assignments.size(); i += MAX_ASSIGNMENTS) {
      commands.add(
          new ExternalCommands.Assign(
              assignments.subList(i, Math.min(assignments.size(), i + MAX_ASSIGNMENTS))));
    }
    for (Intervene each : ExternalState.in(state).interventions().values()) {
      if (each.until() <= millis) {
        commands.add(
            new ExternalCommands.EndIntervention(each.node(), each.check().id(), each.until()));
      }
    }
    Map<String, Long> departed = new TreeMap<>();
    ExternalState.in(state).entries().values().stream()
        .flatMap(each -> each.declaredBy().keySet().stream())
        .filter(server -> state.registry().node(server).isEmpty())
        .forEach(server -> departed.put(server, departedSince.getOrDefault(server, now)));
    departedSince = departed;
    departed.forEach((server, since) -> {
      if (now - since >= DEPARTED.toNanos()) {
        commands.add(ExternalState.in(state).difference(server, List.of(), _ -> false));
      }
    });
    return commands;
  }

  /** One pass over all services. The load of a machine is the number of checks that it runs. */
  private final class Placement {
    private final long now;
    private final Snapshot state;
    private final List<String> servers;
    private final Map<String, Integer> load = new HashMap<>();
    private final Map<String, Long> unchecked = new HashMap<>();

    Placement(long now, Snapshot state, List<String> servers) {
      this.now = now;
      this.state = state;
      this.servers = servers;
    }

    List<Assignment> changes() {
      Set<String> named = new HashSet<>();
      for (Entry each : ExternalState.in(state).entries().values()) {
        named.addAll(allowed(each.service()));
        load.merge(each.runner(), each.service().checks().size(), Integer::sum);
      }
      machines.keySet().retainAll(named);
      named.forEach(name -> machines.putIfAbsent(name, new Machine(now, now, null)));
      List<Assignment> changes = new ArrayList<>();
      for (Entry each : ExternalState.in(state).entries().values()) {
        place(each).ifPresent(changes::add);
      }
      uncheckedSince = unchecked;
      return changes;
    }

    private List<String> allowed(ExternalService of) {
      if (of.checks().isEmpty()) {
        return List.of();
      }
      return of.runOn().isEmpty() ? servers : of.runOn();
    }

    private Optional<Assignment> place(Entry entry) {
      ExternalService service = entry.service();
      Assignment none = new Assignment(service.key(), "", "");
      if (ExternalState.hasAgent(state.registry(), service.node())) {
        return entry.runner().isEmpty() ? Optional.empty() : Optional.of(none);
      }
      // After an election, every machine gets the time to answer before anything moves.
      if (allowed(service).stream()
          .map(machines::get)
          .anyMatch(it -> it.digests() == null && isHeard(it, now))) {
        return Optional.empty();
      }
      List<String> able = allowed(service).stream().filter(name -> canRun(name, service)).toList();
      if (able.isEmpty()) {
        long since = uncheckedSince.getOrDefault(service.key(), now);
        unchecked.put(service.key(), since);
        boolean isDue =
            now - since >= UNCHECKED.toNanos() && (!entry.runner().isEmpty() || passes(service));
        return isDue || isMissing(service) ? Optional.of(none) : Optional.empty();
      }
      String runner = runner(entry, able);
      String confirmer = service.confirm() ? confirmer(entry, able, runner) : "";
      return runner.equals(entry.runner())
              && confirmer.equals(entry.confirmer())
              && !isMissing(service)
          ? Optional.empty()
          : Optional.of(new Assignment(service.key(), runner, confirmer));
    }

    private boolean canRun(String name, ExternalService service) {
      Machine machine = Objects.requireNonNull(machines.get(name));
      return machine.digests() != null
          && isHeard(machine, now)
          && (!service.isLocal() || machine.digests().contains(service.digest()));
    }

    /** A service moves only if that makes the loads more even, so it never moves back and forth. */
    private String runner(Entry entry, List<String> able) {
      int checks = entry.service().checks().size();
      boolean stays = able.contains(entry.runner());
      String best =
          able.stream()
              .filter(name ->
                  !stays
                      || now - Objects.requireNonNull(machines.get(name)).since()
                          >= STABLE.toNanos())
              .min(Comparator.comparingInt(this::load))
              .filter(name -> !stays || load(entry.runner()) - load(name) > checks)
              .orElse(entry.runner());
      load.merge(entry.runner(), -checks, Integer::sum);
      load.merge(best, checks, Integer::sum);
      return best;
    }

    private int load(String machine) {
      return load.getOrDefault(machine, 0);
    }

    private static String confirmer(Entry entry, List<String> able, String runner) {
      List<String> others = able.stream().filter(name -> !name.equals(runner)).toList();
      if (others.isEmpty()) {
        return "";
      }
      return others.contains(entry.confirmer())
          ? entry.confirmer()
          : others.get(Math.floorMod(entry.service().key().hashCode(), others.size()));
    }

    private boolean passes(ExternalService service) {
      return state.registry().node(service.node()).stream()
          .flatMap(node -> service.checks().stream().map(each -> node.checks().get(each.id())))
          .anyMatch(check -> check != null && check.value().status() == CheckStatus.PASSING);
    }

    /** An agent that has had the node for a while has removed the service. */
    private boolean isMissing(ExternalService declared) {
      Service service = declared.service();
      return service != null
          && state
              .registry()
              .node(declared.node())
              .map(node -> node.services().get(service.id()))
              .isEmpty();
    }
  }
}
