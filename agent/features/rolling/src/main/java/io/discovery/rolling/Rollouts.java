package io.discovery.rolling;

import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.text.Phrases;
import io.discovery.rolling.RollingJson.PauseJson;
import io.discovery.rolling.RollingJson.RolloutJson;
import io.discovery.rolling.RollingJson.StatusJson;
import io.discovery.rolling.RollingJson.TurnJson;
import io.discovery.rolling.part.Acceptance;
import io.discovery.rolling.part.BudgetState;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.RestartBudget;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Standby;
import io.discovery.rolling.part.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the progress of rolling restarts from a snapshot. */
final class Rollouts {
  /** How long a rollout without an open turn is shown, ms. */
  private static final long SHOWN_MILLIS = 3_600_000;

  private static final int NAMED = 3;

  private final Snapshot state;
  private final boolean onlyPassing;
  private final WallTimes times;
  private final Map<String, RestartBudget> budgets = new HashMap<>();

  Rollouts(AgentParts agent) {
    this(agent.state(), agent);
  }

  Rollouts(Snapshot state, AgentParts agent) {
    this.state = state;
    onlyPassing = agent.settings().page().onlyPassing();
    times = agent.catalog().wallTimes();
  }

  /** A turn with the name of its node. */
  record OnNode(String node, Turn turn) {
    boolean is(Turn.State wanted) {
      return turn.state() == wanted;
    }

    /** Each run of Puppet asks again, but a held change is as old as the first request. */
    long since() {
      long due = turn.admission().dueMillis();
      return due > 0 && !turn.state().holds() ? due : turn.sinceMillis();
    }
  }

  /** Holders first, then in the order of the queue. */
  private static List<OnNode> all(Snapshot state) {
    return RollingState.in(state).nodes().values().stream()
        .flatMap(node -> node.turns().stream().map(turn -> new OnNode(node.node(), turn)))
        .filter(each -> !each.is(Turn.State.RELEASED))
        .sorted(
            Comparator.comparing((OnNode each) -> !each.turn().state().holds())
                .thenComparingLong(each -> each.turn().queued()))
        .toList();
  }

  /**
   * Returns all rollouts and pauses.
   *
   * @param wallTime ms since the epoch
   */
  StatusJson status(long wallTime) {
    long now = Math.max(times.clusterTime(wallTime), state.clusterTime());
    SortedMap<String, List<OnNode>> byService = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (OnNode each : all(state)) {
      for (String service : new TreeSet<>(each.turn().instances().values())) {
        byService.computeIfAbsent(service, _ -> new ArrayList<>()).add(each);
      }
    }
    byService
        .values()
        .removeIf(turns ->
            turns.stream()
                .allMatch(
                    it -> it.is(Turn.State.DONE) && now - it.turn().sinceMillis() > SHOWN_MILLIS));
    return new StatusJson(
        byService.entrySet().stream()
            .map(it -> rollout(it.getKey(), it.getValue()))
            // The old name of a renamed service, or one that was removed.
            .filter(it -> it.instances() > 0 || !it.turns().isEmpty())
            .toList(),
        RollingState.in(state).pauses().values().stream().map(this::json).toList(),
        RollingState.in(state).budgets().allowances().values().stream()
            .filter(it -> it.untilMillis() > now)
            .map(this::json)
            .toList(),
        RollingState.in(state).budgets().acceptances().values().stream()
            .filter(it -> it.untilMillis() > now)
            .map(this::json)
            .toList());
  }

  private static String problem(Turn turn) {
    return turn.request().problem()
        + (turn.doubts().isEmpty() || turn.instances().isEmpty()
            ? ""
            : "; if that is intended, run: "
                + Doubt.remedy(turn.instances().values().iterator().next()));
  }

  private RolloutJson rollout(String service, List<OnNode> turns) {
    RestartBudget budget = budget(service);
    Set<String> restarted = new HashSet<>();
    List<OnNode> open = new ArrayList<>();
    for (OnNode each : turns) {
      if (each.is(Turn.State.DONE)) {
        each.turn().instances().entrySet().stream()
            .filter(instance -> instance.getValue().equalsIgnoreCase(service))
            .filter(instance -> budget.has(each.node(), instance.getKey()))
            .forEach(instance -> restarted.add(each.node() + "\t" + instance.getKey()));
      } else {
        open.add(each);
      }
    }
    List<String> holders =
        open.stream().filter(it -> it.turn().state().holds()).map(OnNode::node).distinct().toList();
    long queued = open.stream().filter(it -> !it.turn().state().holds()).count();
    String summary =
        "%d of %d restarted".formatted(restarted.size(), budget.instances())
            + (holders.isEmpty() ? "" : ", waiting for " + Phrases.list(holders, NAMED))
            + (queued == 0 ? "" : ", " + queued + " pending")
            + (RollingState.in(state).pauseOf(service) == null ? "" : ", paused");
    Set<String> notBegun = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    state.registry().instances(service).forEach(it -> notBegun.add(it.node().value().name()));
    Set<String> done = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (OnNode each : turns) {
      if (notBegun.remove(each.node())) {
        done.add(each.node());
      }
    }
    open.forEach(it -> done.remove(it.node()));
    Set<String> down = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Set<String> failing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (ServiceHealth.Member each : ServiceHealth.of(state, service, onlyPassing).members()) {
      NodeEntry node = state.registry().findNode(each.node());
      if (node == null || SerfHealth.hasFailed(node)) {
        down.add(each.node());
      } else if (each.state().isDown() && !Standby.is(each.instance())) {
        failing.add(each.node());
      }
    }
    return new RolloutJson(
        service,
        summary,
        budget.instances(),
        restarted.size(),
        budget.unavailable(),
        budget.limit(),
        open.stream().map(it -> json(it, open)).toList(),
        List.copyOf(done),
        List.copyOf(notBegun),
        List.copyOf(down),
        List.copyOf(failing));
  }

  private TurnJson json(OnNode of, List<OnNode> open) {
    Turn.Request request = of.turn().request();
    return new TurnJson(
        of.node(),
        request.state(),
        request.reboot(),
        of.turn().admission().compiledMillis() > 0,
        request.author(),
        request.reason(),
        time(of.since()),
        request.state().holds() ? problem(of.turn()) : obstacle(of.node(), of.turn()),
        request.run().resources(),
        of.turn().isRemoval() && open.stream().noneMatch(it -> it.turn().isHeldBy(of.turn())),
        of.turn().doubts());
  }

  private RollingJson.AllowanceJson json(BudgetState.Allowance of) {
    RollingCommands.Decision decision = of.decision();
    return new RollingJson.AllowanceJson(
        decision.service(), decision.author(), decision.reason(), time(of.untilMillis()));
  }

  private RollingJson.AcceptanceJson json(Acceptance of) {
    RollingCommands.Decision decision = of.decision();
    return new RollingJson.AcceptanceJson(
        decision.service(),
        decision.author(),
        decision.reason(),
        of.doubts(),
        time(of.untilMillis()));
  }

  private PauseJson json(RollingState.Pause of) {
    RollingCommands.Decision decision = of.decision();
    return new PauseJson(
        decision.service(), decision.author(), decision.reason(), time(of.sinceMillis()));
  }

  private String time(long clusterMillis) {
    return Phrases.time(times.of(clusterMillis));
  }

  /** Why the turn would not be granted now; empty if it would. */
  String obstacle(String node, Turn turn) {
    return turn.instances().values().stream()
        .map(this::budget)
        // The next run of a pending turn has another catalog.
        .filter(each -> turn.state() == Turn.State.WAITING || !each.needsNewCatalog(node, turn))
        .map(each -> each.obstacle(node, turn))
        .filter(text -> !text.isEmpty())
        .distinct()
        .limit(NAMED)
        .collect(Collectors.joining("; "));
  }

  /** The same for a reboot that the node would ask for now. */
  String obstacleOfReboot(String node) {
    SortedMap<String, String> instances = new TreeMap<>();
    state
        .registry()
        .node(node)
        .ifPresent(it ->
            it.services().forEach((id, service) -> instances.put(id, service.value().name())));
    Turn.Request request =
        new Turn.Request("", List.of(), /* reboot= */ true, Turn.State.WAITING, "", "", 0, "");
    return obstacle(
        node,
        new Turn(request, instances, state.index() + 1, state.clusterTime(), Turn.Admission.NONE));
  }

  private RestartBudget budget(String service) {
    return budgets.computeIfAbsent(
        FoldedNames.fold(service), _ -> new RestartBudget(state, service));
  }
}
