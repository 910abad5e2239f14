package io.discovery.catalog.rolling;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.RollingCommands.Decision;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.expected.ExpectedChange;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.rolling.RollingState.NodeTurns;
import io.discovery.catalog.rolling.Turn.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Applies a {@link Command.Rolling}, and grants turns in the log entry that frees their slots. */
public final class RollingChange {
  /** After so long without a turn, the next one begins another rollout, ms. */
  private static final long ROLLOUT_GAP_MILLIS = 3_600_000;

  private Snapshot at;
  private final Set<Topic> changed;
  private final boolean guarded;
  private final boolean ordered;
  private RollingState next;

  private RollingChange(Snapshot at, Set<Topic> changed) {
    this.at = at;
    this.changed = new HashSet<>(changed);
    guarded = at.featureLevel() >= FeatureLevel.GUARDED_CHANGES;
    ordered = at.featureLevel() >= FeatureLevel.ROLLOUTS;
    next = at.rolling();
  }

  public static ApplyResult apply(Snapshot at, Command.Rolling command) {
    RollingChange change = new RollingChange(at, Set.of());
    return change.finish(
        switch (command) {
          case RollingCommands.Declare c -> change.declare(c);
          case RollingCommands.Pause c -> change.pause(c.decision());
          case RollingCommands.Resume c -> change.resume(c.decision());
          case RollingCommands.Release c -> change.release(c);
          case RollingCommands.Allow c -> change.allow(c);
          case RollingCommands.Accept c -> change.accept(c.decision());
          case RollingCommands.Stop c -> change.stop(c.node());
        });
  }

  /**
   * Follows a change of the registry: removed nodes lose their turns, and others may get theirs.
   */
  @SuppressWarnings("ReferenceEquality") // the registry is the same object until it changes
  public static ApplyResult follow(Snapshot before, ApplyResult applied) {
    Snapshot at = applied.next();
    if ((at.registry() == before.registry() && at.expected() == before.expected())
        || !isFollowed(at, applied.changed())) {
      return applied;
    }
    RollingChange change = new RollingChange(at, applied.changed());
    for (Topic topic : applied.changed()) {
      if (topic instanceof Topic.OfNode(String name)) {
        change.followNode(name);
      } else if (topic instanceof Topic.Everything) {
        at.rolling().nodes().keySet().forEach(change::followNode);
        at.rolling().budgets().stopped().keySet().forEach(change::followNode);
        at.rolling().budgets().departures().keySet().forEach(change::followNode);
      }
    }
    return change.finish(applied.result());
  }

  private static boolean isFollowed(Snapshot at, Set<Topic> changed) {
    return !at.rolling().nodes().isEmpty() || Departures.mayChange(at, changed);
  }

  private void followDeparture(String node) {
    if (ordered) {
      next = next.with(Departures.following(at.with(next), node));
    }
  }

  /** Notes the machines that have failed before an upgrade or a restore. */
  private void followDepartures(String service) {
    at.registry().service(service).stream()
        .flatMap(it -> it.instances().stream())
        .map(InstanceKey::node)
        .filter(node -> Departures.hasFailed(at.registry().findNode(node)))
        .forEach(this::followDeparture);
  }

  private void followNode(String node) {
    NodeEntry entry = at.registry().findNode(node);
    next = next.with(next.budgets().following(node, entry, at.clusterTime()));
    followDeparture(node);
    if (next.nodes().containsKey(node) && entry == null) {
      noteRepairs(next.of(node).turns(), List.of());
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
        || !c.requests().stream().allMatch(RollingState::isBounded)) {
      return new Command.Result.Refused(
          "node "
              + c.node()
              + " requests too many restart turns, or one of its requests is too large");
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
      Turn turn = merged(node, ofLevel(request), before).notingLoss(at.clusterTime());
      if (before == null) {
        for (String service : new TreeSet<>(turn.instances().values())) {
          joinRollout(old, service, ordered && Standby.isOfPrimary(node, turn));
          followDepartures(service);
        }
      }
      if (turn.state() != State.DONE) {
        turns.add(turn);
      } else if (before != null && before.state() != State.DONE) {
        turns.add(turn);
        next = next.with(Acceptances.used(next.budgets(), turn, at.clusterTime()));
      }
    }
    next.of(c.node()).turns().stream()
        .filter(turn -> turn.state() == State.DONE)
        .limit(RollingState.MAX_TURNS)
        .forEach(turns::add);
    store(node.node().value().name(), at.index(), turns);
    return Apply.DONE;
  }

  private Turn.Request ofLevel(Turn.Request request) {
    if (ordered) {
      return request;
    }
    return guarded ? request.withoutAssessment() : request.withoutRun();
  }

  /** A grant or a release stands, although the agent may not have seen it yet. */
  private Turn merged(NodeEntry node, Turn.Request request, @Nullable Turn before) {
    if (before == null) {
      return added(node, request);
    }
    if (before.state() == State.RELEASED
        || (before.state() == State.HELD && request.state() == State.WAITING)) {
      return before;
    }
    long since = before.state() == request.state() ? before.sinceMillis() : at.clusterTime();
    return new Turn(
        request,
        TurnGrants.instances(node, request, before.instances(), guarded),
        before.queued(),
        since,
        before.admission());
  }

  /** A new turn continues the open turns of its instances: their slots, and their time. */
  private Turn added(NodeEntry node, Turn.Request request) {
    long now = at.clusterTime();
    long due = now;
    long lost = 0;
    Map<String, String> held = new HashMap<>();
    for (Turn old : guarded ? next.of(node.node().value().name()).turns() : List.<Turn>of()) {
      if (old.state().holds()) {
        held.putAll(old.instances());
      }
      if (old.state().isOpen()
          && old.admission().dueMillis() > 0
          && old.request().reboot() == request.reboot()
          && !Collections.disjoint(old.request().serviceIds(), request.serviceIds())) {
        due = Math.min(due, old.admission().dueMillis());
        lost = Math.max(lost, old.admission().lostMillis());
      }
    }
    held.keySet().retainAll(request.serviceIds());
    long age = request.run().catalogAgeMillis();
    return new Turn(
        request,
        TurnGrants.instances(node, request, held, guarded),
        at.index(),
        now,
        guarded
            ? new Turn.Admission(List.of(), age > 0 ? Math.max(1, now - age) : 0, due, lost)
            : Turn.Admission.NONE);
  }

  /**
   * The progress starts again when a node has its second turn, or after a long gap.
   *
   * @param last whether the node ends each rollout, so that later turns belong to the next one
   */
  private void joinRollout(NodeTurns own, String service, boolean last) {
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
    long end =
        own.turns().stream()
            .filter(turn -> last && done.test(turn))
            .mapToLong(turn -> Math.max(turn.sinceMillis(), at.clusterTime() - ROLLOUT_GAP_MILLIS))
            .max()
            .orElse(Long.MAX_VALUE);
    for (NodeTurns each : next.nodes().values()) {
      List<Turn> kept =
          each.turns().stream()
              .filter(turn -> !done.test(turn) || turn.sinceMillis() > end)
              .toList();
      if (kept.size() < each.turns().size()) {
        // No agent waits for a change of turns that are done.
        next = next.plus(new NodeTurns(each.node(), each.version(), each.index(), kept));
      }
    }
  }

  private Command.Result pause(Decision decision) {
    if (next.pauses().size() >= RollingState.MAX_PAUSES) {
      return new Command.Result.Refused(
          "cannot pause restarts, because too many services are paused already; resume some first");
    }
    next = next.plus(new RollingState.Pause(decision, at.clusterTime()));
    // An allowance goes before a pause, so the later decision must end the earlier one.
    String key = FoldedNames.fold(decision.service());
    setAllowances(
        key.isEmpty() ? TreePMap.empty() : next.budgets().allowances().minus(key).minus(""));
    return Apply.DONE;
  }

  private Command.Result resume(Decision decision) {
    String key = FoldedNames.fold(decision.service());
    if (!next.pauses().containsKey(key)
        && !next.budgets().allowances().containsKey(key)
        && !next.budgets().acceptances().containsKey(key)) {
      return Apply.CONFLICT;
    }
    next = next.with(next.pauses().minus(key));
    setAcceptances(next.budgets().withAcceptances(next.budgets().acceptances().minus(key)));
    setAllowances(next.budgets().allowances().minus(key));
    return Apply.DONE;
  }

  private Command.Result allow(RollingCommands.Allow c) {
    next = next.with(next.budgets().withoutExpired(at.clusterTime()));
    if (next.budgets().allowances().size() >= RollingState.MAX_PAUSES) {
      return new Command.Result.Refused(
          "cannot allow the outage, because outages are already allowed for too many services;"
              + " withdraw some with \"discovery rolling resume\"");
    }
    long until = at.clusterTime() + Math.clamp(c.millis(), 0, RollingState.MAX_ALLOWANCE_MILLIS);
    setAllowances(next.budgets().plus(new BudgetState.Allowance(c.decision(), until)).allowances());
    return Apply.DONE;
  }

  private Command.Result accept(Decision decision) {
    BudgetState decided = Acceptances.decided(next, decision, at.clusterTime());
    if (decided.acceptances().size() > RollingState.MAX_PAUSES) {
      return new Command.Result.Refused(
          "cannot accept the change, because changes of too many services are accepted already;"
              + " withdraw some with \"discovery rolling resume\"");
    }
    setAcceptances(decided);
    return Apply.DONE;
  }

  private void setAcceptances(BudgetState budgets) {
    if (!budgets.acceptances().equals(next.budgets().acceptances())) {
      next = next.with(budgets);
      next.holding().forEach(this::wake);
    }
  }

  /** The servers end a loss themselves, because its machine may be gone. */
  private void endLosses(String node) {
    long now = at.clusterTime();
    NodeTurns own = next.of(node);
    for (Turn turn : own.turns()) {
      boolean overdue = Acceptance.isOverdue(turn, now);
      if (overdue) {
        setAcceptances(Acceptances.overdue(next, turn, now));
      }
      if (overdue
          || (turn.isLoss() && next.budgets().acceptedFor(turn, now).containsAll(turn.doubts()))) {
        List<Turn> turns = new ArrayList<>(next.of(node).turns());
        turns.set(turns.indexOf(turn), turn.in(State.RELEASED, now));
        put(own.node(), at.index(), turns);
      }
    }
  }

  private void setAllowances(PSortedMap<String, BudgetState.Allowance> allowances) {
    if (!allowances.equals(next.budgets().allowances())) {
      next = next.with(next.budgets().withAllowances(allowances));
      next.holding().forEach(this::wake);
    }
  }

  private Command.Result stop(String name) {
    NodeEntry node = at.registry().findNode(name);
    if (node == null) {
      return Apply.CONFLICT;
    }
    if (at.featureLevel() >= FeatureLevel.EXPECTED) {
      next.budgets().departures().keySet().forEach(this::followDeparture);
      at = ExpectedChange.stopping(at, name);
      return Apply.DONE;
    }
    SortedMap<String, String> instances = new TreeMap<>();
    node.services().forEach((id, service) -> instances.put(id, service.value().name()));
    BudgetState.Stopped stopped =
        new BudgetState.Stopped(node.node().value().name(), instances, at.clusterTime(), false);
    next = next.with(next.budgets().withoutExpired(at.clusterTime()).plus(stopped));

    return Apply.DONE;
  }

  private Command.Result release(RollingCommands.Release c) {
    NodeTurns old = next.of(c.node());
    String service = c.decision().service();
    List<Turn> turns = new ArrayList<>(old.turns());
    turns.replaceAll(
        turn ->
            turn.state().isOpen() && (service.isEmpty() || turn.concerns(service))
                ? turn.in(State.RELEASED, at.clusterTime())
                : turn);
    ApplyResult released = ExpectedChange.release(at, c.node());
    at = released.next();
    changed.addAll(released.changed());
    boolean wasStopped =
        released.result().equals(Apply.DONE)
            || next.budgets().stopped().containsKey(FoldedNames.fold(c.node()));
    next = next.with(next.budgets().withoutStopped(c.node()));
    followDeparture(FoldedNames.fold(c.node()));
    if (turns.equals(old.turns())) {
      return wasStopped ? Apply.DONE : Apply.CONFLICT;
    }
    store(old.node(), at.index(), turns);
    return Apply.DONE;
  }

  private void store(String node, long version, List<Turn> turns) {
    List<Turn> before = next.of(node).turns();
    put(node, version, turns.stream().filter(it -> !isVoid(it)).toList());
    noteRepairs(before, turns);
  }

  /** A turn that has changed nothing is no part of the progress. */
  private boolean isVoid(Turn turn) {
    return ordered
        && turn.state() == State.DONE
        && turn.request().run().digest().equals(Turn.Run.UNCHANGED);
  }

  private void put(String node, long version, List<Turn> turns) {
    next = next.plus(new NodeTurns(node, version, at.index(), turns));
    changed.add(new Topic.TurnsOf(node));
  }

  /** Makes the node's agent read its turns again. */
  private void wake(String node) {
    NodeTurns own = next.of(node);
    next = next.plus(new NodeTurns(own.node(), own.version(), at.index(), own.turns()));
    changed.add(new Topic.TurnsOf(own.node()));
  }

  /** Notes the turns of Puppet that lose their slots after a failure, or without any result. */
  private void noteRepairs(List<Turn> before, List<Turn> after) {
    for (Turn old : before) {
      Optional<Turn> later =
          after.stream().filter(turn -> turn.request().id().equals(old.request().id())).findFirst();
      State now = later.map(Turn::state).orElse(State.RELEASED);
      boolean accepted = now == State.DONE && !later.orElseThrow().doubts().isEmpty();
      boolean ends =
          old.state() == State.FAILED
              ? now != State.FAILED
              : old.state().holds() && now == State.RELEASED;
      if (ends && !accepted && old.isChange()) {
        for (String service : old.instances().values()) {
          next = next.with(next.budgets().repaired(service, at.clusterTime()));
        }
        next.waiting().forEach(this::wake);
      }
    }
  }

  private ApplyResult finish(Command.Result result) {
    next.holding().forEach(this::endLosses);
    if (!next.waiting().isEmpty()) {
      TurnGrants.of(at.with(next)).forEach(each -> grant(each.node(), each.turn()));
    }
    return new ApplyResult(at.with(next), result, changed);
  }

  private void grant(String node, Turn held) {
    NodeTurns own = next.of(node);
    String id = held.request().id();
    store(
        node,
        own.version(),
        own.turns().stream()
            .map(it -> it.state() == State.WAITING && it.request().id().equals(id) ? held : it)
            .toList());
  }
}
