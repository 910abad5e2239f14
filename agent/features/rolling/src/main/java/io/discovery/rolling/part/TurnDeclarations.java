package io.discovery.rolling.part;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.rolling.part.RollingState.NodeTurns;
import io.discovery.rolling.part.Turn.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Merges the turns that a node's agent declares with those that are stored. */
final class TurnDeclarations {
  /** After so long without a turn, the next one begins another rollout, ms. */
  private static final long ROLLOUT_GAP_MILLIS = 3_600_000;

  private final RollingDraft draft;
  private final NodeDepartures departures;

  TurnDeclarations(RollingDraft draft) {
    this.draft = draft;
    departures = new NodeDepartures(draft);
  }

  Command.Result declare(RollingCommands.Declare c) {
    NodeEntry node = draft.at.registry().findNode(c.node());
    if (node == null) {
      return new Command.Result.Refused("the node " + c.node() + " is not registered");
    }
    if (c.requests().size() > RollingState.MAX_TURNS
        || !c.requests().stream().allMatch(RollingState::isBounded)) {
      return new Command.Result.Refused(
          "node " + c.node() + " requests too many turns, or one of its requests is too large");
    }
    NodeTurns old = draft.next.of(c.node());
    if (old.version() != c.version()) {
      return Command.Result.CONFLICT;
    }
    Map<String, Turn> known = new HashMap<>();
    old.turns().forEach(turn -> known.put(turn.request().id(), turn));
    List<Turn> turns = new ArrayList<>();
    for (Turn.Request request : c.requests()) {
      Turn before = known.get(request.id());
      if (before == null && request.state() == State.DONE) {
        continue;
      }
      Turn turn = merged(node, ofLevel(request), before).notingLoss(draft.at.clusterTime());
      if (before == null) {
        for (String service : new TreeSet<>(turn.instances().values())) {
          joinRollout(old, service, draft.ordered && Standby.isOfPrimary(node, turn));
          departures.followDepartures(service);
        }
      }
      if (turn.state() != State.DONE) {
        turns.add(turn);
      } else if (before != null && before.state() != State.DONE) {
        turns.add(turn);
        draft.next =
            draft.next.with(Acceptances.used(draft.next.budgets(), turn, draft.at.clusterTime()));
      }
    }
    draft.next.of(c.node()).turns().stream()
        .filter(turn -> turn.state() == State.DONE)
        .limit(RollingState.MAX_TURNS)
        .forEach(turns::add);
    draft.store(node.node().value().name(), draft.at.index(), turns);
    return Command.Result.DONE;
  }

  private Turn.Request ofLevel(Turn.Request request) {
    if (draft.ordered) {
      return draft.at.featureLevel() >= FeatureLevel.ONLY_PASSING
          ? request
          : request.withOnlyPassing(false);
    }
    return draft.guarded ? request.withoutAssessment() : request.withoutRun();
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
    long since = before.state() == request.state() ? before.sinceMillis() : draft.at.clusterTime();
    return new Turn(
        request,
        TurnGrants.instances(draft.at, node, request, before.instances()),
        before.queued(),
        since,
        before.admission());
  }

  /** A new turn continues the open turns of its instances: their slots, and their time. */
  private Turn added(NodeEntry node, Turn.Request request) {
    long now = draft.at.clusterTime();
    long due = now;
    long lost = 0;
    Map<String, String> held = new HashMap<>();
    for (Turn old :
        draft.guarded ? draft.next.of(node.node().value().name()).turns() : List.<Turn>of()) {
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
        TurnGrants.instances(draft.at, node, request, held),
        draft.at.index(),
        now,
        draft.guarded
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
            && draft.next.nodes().values().stream()
                .flatMap(each -> each.turns().stream())
                .filter(turn -> turn.concerns(service))
                .anyMatch(turn ->
                    turn.state() != State.DONE
                        || draft.at.clusterTime() - turn.sinceMillis() < ROLLOUT_GAP_MILLIS);
    if (goesOn) {
      return;
    }
    long end =
        own.turns().stream()
            .filter(turn -> last && done.test(turn))
            .mapToLong(
                turn -> Math.max(turn.sinceMillis(), draft.at.clusterTime() - ROLLOUT_GAP_MILLIS))
            .max()
            .orElse(Long.MAX_VALUE);
    for (NodeTurns each : draft.next.nodes().values()) {
      List<Turn> kept =
          each.turns().stream()
              .filter(turn -> !done.test(turn) || turn.sinceMillis() > end)
              .toList();
      if (kept.size() < each.turns().size()) {
        // No agent waits for a change of turns that are done.
        draft.next =
            draft.next.plus(new NodeTurns(each.node(), each.version(), each.index(), kept));
      }
    }
  }
}
