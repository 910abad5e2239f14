package io.discovery.catalog;

import io.discovery.catalog.RollingCommands.Decision;
import io.discovery.catalog.RollingState.NodeTurns;
import io.discovery.catalog.Turn.State;
import io.discovery.invariant.Invariant;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link Command.Rolling}, and grants turns. A turn gets all its slots or none, so no two
 * turns wait for each other. It gets them in the log entry that makes them free.
 */
final class RollingChange {
  /** After so long without a turn, the next one begins another rollout, ms. */
  private static final long ROLLOUT_GAP_MILLIS = 3_600_000;

  private final Snapshot at;
  private final Set<Topic> changed;
  private RollingState next;

  private RollingChange(Snapshot at, Set<Topic> changed) {
    this.at = at;
    this.changed = new HashSet<>(changed);
    next = at.rolling();
  }

  static ApplyResult apply(Snapshot at, Command.Rolling command) {
    RollingChange change = new RollingChange(at, Set.of());
    return change.finish(
        switch (command) {
          case RollingCommands.Declare c -> change.declare(c);
          case RollingCommands.Pause c -> change.pause(c.decision());
          case RollingCommands.Resume c -> change.resume(c.decision());
          case RollingCommands.Release c -> change.release(c);
        });
  }

  /**
   * Follows a change of the registry: removed nodes lose their turns, and others may get theirs.
   */
  @SuppressWarnings("ReferenceEquality") // the registry is the same object until it changes
  static ApplyResult follow(Snapshot before, ApplyResult applied) {
    Snapshot at = applied.next();
    if (at.rolling().nodes().isEmpty() || at.registry() == before.registry()) {
      return applied;
    }
    RollingChange change = new RollingChange(at, applied.changed());
    for (Topic topic : applied.changed()) {
      if (topic instanceof Topic.OfNode(String name)) {
        change.forgetIfRemoved(name);
      } else if (topic instanceof Topic.Everything) {
        at.rolling().nodes().keySet().forEach(change::forgetIfRemoved);
      }
    }
    return change.finish(applied.result());
  }

  private void forgetIfRemoved(String node) {
    if (next.nodes().containsKey(node) && at.registry().findNode(node) == null) {
      next = next.minus(node, at.index());
      changed.add(new Topic.TurnsOf(node));
    }
  }

  private Command.Result declare(RollingCommands.Declare c) {
    NodeEntry node = at.registry().findNode(c.node());
    if (node == null) {
      return new Command.Result.Refused("the node " + c.node() + " is not registered");
    }
    if (c.requests().size() > RollingState.MAX_TURNS
        || !c.requests().stream().allMatch(RollingChange::isBounded)) {
      return new Command.Result.Refused("the turns of " + c.node() + " are too many or too long");
    }
    NodeTurns old = next.of(c.node());
    if (old.version() != c.version()) {
      return Apply.CONFLICT;
    }
    Map<String, Turn> known = new HashMap<>();
    old.turns().forEach(turn -> known.put(turn.request().id(), turn));
    List<Turn> turns = new ArrayList<>();
    for (Turn.Request request : c.requests()) {
      Turn before = known.get(request.id());
      if (before == null && request.state() == State.DONE) {
        continue;
      }
      Turn turn = merged(node, request, before);
      if (before == null) {
        new TreeSet<>(turn.instances().values()).forEach(name -> joinRollout(old, name));
      }
      if (turn.state() != State.DONE || before == null || before.state() != State.DONE) {
        turns.add(turn);
      }
    }
    next.of(c.node()).turns().stream()
        .filter(turn -> turn.state() == State.DONE)
        .limit(RollingState.MAX_TURNS)
        .forEach(turns::add);
    store(node.node().value().name(), at.index(), turns);
    return Apply.DONE;
  }

  private static boolean isBounded(Turn.Request of) {
    return of.serviceIds().size() <= RollingState.MAX_TURNS
        && Stream.concat(
                of.serviceIds().stream(),
                Stream.of(of.id(), of.author(), of.reason(), of.problem()))
            .allMatch(text -> text.length() <= RollingState.MAX_TEXT);
  }

  /** A grant or a release stands, although the agent may not have seen it yet. */
  private Turn merged(NodeEntry node, Turn.Request request, @Nullable Turn before) {
    if (before == null) {
      return new Turn(request, instances(node, request, Map.of()), at.index(), at.clusterTime());
    }
    if (before.state() == State.RELEASED
        || (before.state() == State.HELD && request.state() == State.WAITING)) {
      return before;
    }
    long since = before.state() == request.state() ? before.sinceMillis() : at.clusterTime();
    return new Turn(request, instances(node, request, before.instances()), before.queued(), since);
  }

  private static SortedMap<String, String> instances(
      NodeEntry node, Turn.Request request, Map<String, String> known) {
    SortedMap<String, String> names = new TreeMap<>(known);
    for (String id : request.reboot() ? node.services().keySet() : request.serviceIds()) {
      Versioned<Service> service = node.services().get(id);
      if (service != null) {
        names.put(id, service.value().name());
      }
    }
    return names;
  }

  /** The progress starts again when a node has its second turn, or after a long gap. */
  private void joinRollout(NodeTurns own, String service) {
    Predicate<Turn> done = turn -> turn.state() == State.DONE && turn.concerns(service);
    boolean goesOn =
        own.turns().stream().noneMatch(done)
            && next.nodes().values().stream()
                .flatMap(each -> each.turns().stream())
                .filter(turn -> turn.concerns(service))
                .anyMatch(
                    turn ->
                        turn.state() != State.DONE
                            || at.clusterTime() - turn.sinceMillis() < ROLLOUT_GAP_MILLIS);
    if (goesOn) {
      return;
    }
    for (NodeTurns each : next.nodes().values()) {
      List<Turn> kept = each.turns().stream().filter(done.negate()).toList();
      if (kept.size() < each.turns().size()) {
        // No agent waits for a change of turns that are done.
        next = next.plus(new NodeTurns(each.node(), each.version(), each.index(), kept));
      }
    }
  }

  private Command.Result pause(Decision decision) {
    if (next.pauses().size() >= RollingState.MAX_PAUSES) {
      return new Command.Result.Refused("too many services are paused; resume some, or pause all");
    }
    next = next.plus(new RollingState.Pause(decision, at.clusterTime()));
    return Apply.DONE;
  }

  private Command.Result resume(Decision decision) {
    String key = FoldedNames.fold(decision.service());
    if (!next.pauses().containsKey(key)) {
      return Apply.CONFLICT;
    }
    next = next.with(next.pauses().minus(key));
    return Apply.DONE;
  }

  private Command.Result release(RollingCommands.Release c) {
    NodeTurns old = next.of(c.node());
    String service = c.decision().service();
    List<Turn> turns = new ArrayList<>(old.turns());
    turns.replaceAll(
        turn ->
            turn.state() != State.DONE
                    && turn.state() != State.RELEASED
                    && (service.isEmpty() || turn.concerns(service))
                ? turn.in(State.RELEASED, at.clusterTime())
                : turn);
    if (turns.equals(old.turns())) {
      return Apply.CONFLICT;
    }
    store(old.node(), at.index(), turns);
    return Apply.DONE;
  }

  private void store(String node, long version, List<Turn> turns) {
    next = next.plus(new NodeTurns(node, version, at.index(), turns));
    changed.add(new Topic.TurnsOf(node));
  }

  private ApplyResult finish(Command.Result result) {
    if (!next.waiting().isEmpty()) {
      grant();
    }
    return new ApplyResult(at.with(next), result, changed);
  }

  private record Waiter(NodeEntry node, Turn turn) {}

  private void grant() {
    List<Waiter> queue = new ArrayList<>();
    for (String name : next.waiting()) {
      NodeEntry node = Invariant.present(at.registry().findNode(name), "node of a turn");
      next.of(name).turns().stream()
          .filter(turn -> turn.state() == State.WAITING)
          .forEach(turn -> queue.add(new Waiter(node, turn)));
    }
    queue.sort(Comparator.comparingLong(waiter -> waiter.turn().queued()));
    Map<String, RestartBudget> budgets = new HashMap<>();
    for (Waiter waiter : queue) {
      String name = waiter.node().node().value().name();
      Turn old = waiter.turn();
      Turn held =
          new Turn(
              old.request().in(State.HELD),
              instances(waiter.node(), old.request(), old.instances()),
              old.queued(),
              at.clusterTime());
      List<RestartBudget> needed =
          held.instances().values().stream().map(each -> budget(budgets, each)).toList();
      if (needed.stream().allMatch(budget -> budget.admits(name, held))) {
        needed.forEach(budget -> budget.hold(name, held));
        NodeTurns own = next.of(name);
        store(
            name,
            own.version(),
            own.turns().stream().map(turn -> turn.equals(old) ? held : turn).toList());
      }
    }
  }

  private RestartBudget budget(Map<String, RestartBudget> known, String service) {
    return known.computeIfAbsent(
        FoldedNames.fold(service), _ -> new RestartBudget(at.with(next), service));
  }
}
