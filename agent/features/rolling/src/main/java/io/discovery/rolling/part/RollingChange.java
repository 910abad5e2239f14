package io.discovery.rolling.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.rolling.part.RollingState.NodeTurns;
import io.discovery.rolling.part.Turn.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Applies a {@link RollingCommands}, and grants turns in the log entry that frees their slots. */
public final class RollingChange {
  private RollingChange() {}

  public static ApplyResult apply(Snapshot at, RollingCommands command) {
    RollingDraft draft = new RollingDraft(at, Set.of());
    return finish(
        draft,
        switch (command) {
          case RollingCommands.Declare c -> new TurnDeclarations(draft).declare(c);
          case RollingCommands.Pause c -> new OperatorDecisions(draft).pause(c.decision());
          case RollingCommands.Resume c -> new OperatorDecisions(draft).resume(c.decision());
          case RollingCommands.Release c -> new OperatorDecisions(draft).release(c);
          case RollingCommands.Allow c -> new OperatorDecisions(draft).allow(c);
          case RollingCommands.Accept c -> new OperatorDecisions(draft).accept(c.decision());
          case RollingCommands.Stop c -> new NodeDepartures(draft).stop(c.node());
        });
  }

  /**
   * Follows a change of the registry: removed and reinstalled nodes lose their turns, and others
   * may get theirs.
   */
  @SuppressWarnings("ReferenceEquality") // the registry is the same object until it changes
  public static ApplyResult follow(Snapshot before, ApplyResult applied) {
    Snapshot at = applied.next();
    if ((at.registry() == before.registry() && at.expected() == before.expected())
        || !isFollowed(at, applied.changed())) {
      return applied;
    }
    RollingDraft draft = new RollingDraft(at, applied.changed());
    NodeDepartures departures = new NodeDepartures(draft);
    for (Topic topic : applied.changed()) {
      if (topic instanceof Topic.OfNode(String name)) {
        departures.followNode(name);
        departures.followReinstallation(name, before);
      } else if (topic instanceof Topic.Everything) {
        RollingState.in(at).nodes().keySet().forEach(departures::followNode);
        RollingState.in(at).budgets().stopped().keySet().forEach(departures::followNode);
        RollingState.in(at).budgets().departures().keySet().forEach(departures::followNode);
      }
    }
    return finish(draft, applied.result());
  }

  private static boolean isFollowed(Snapshot at, Set<Topic> changed) {
    return !RollingState.in(at).nodes().isEmpty() || Departures.mayChange(at, changed);
  }

  private static ApplyResult finish(RollingDraft draft, Command.Result result) {
    draft.next.holding().forEach(node -> endLosses(draft, node));
    if (!draft.next.waiting().isEmpty()) {
      TurnGrants.of(draft.at.with(draft.next))
          .forEach(each -> grant(draft, each.node(), each.turn()));
    }
    return new ApplyResult(draft.at.with(draft.next), result, draft.changed);
  }

  /** The servers end a loss themselves, because its machine may be gone. */
  private static void endLosses(RollingDraft draft, String node) {
    long now = draft.at.clusterTime();
    NodeTurns own = draft.next.of(node);
    for (Turn turn : own.turns()) {
      boolean overdue = Acceptance.isOverdue(turn, now);
      if (overdue) {
        draft.setAcceptances(Acceptances.overdue(draft.next, turn, now));
      }
      if (overdue
          || (turn.isLoss()
              && draft.next.budgets().acceptedFor(turn, now).containsAll(turn.doubts()))) {
        List<Turn> turns = new ArrayList<>(draft.next.of(node).turns());
        turns.set(turns.indexOf(turn), turn.in(State.RELEASED, now));
        draft.put(own.node(), draft.at.index(), turns);
      }
    }
  }

  private static void grant(RollingDraft draft, String node, Turn held) {
    NodeTurns own = draft.next.of(node);
    String id = held.request().id();
    draft.store(
        node,
        own.version(),
        own.turns().stream()
            .map(it -> it.state() == State.WAITING && it.request().id().equals(id) ? held : it)
            .toList());
  }
}
