package io.discovery.catalog.change.expected;

import static io.discovery.catalog.change.expected.NodeChanges.onlyChecksDiffer;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.change.CascadingChange;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.expected.MachinePlan;
import io.discovery.catalog.values.FeatureLevel;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Applies a {@link Command.Expected}, and follows the changes of nodes in the same log entry. */
@SuppressWarnings("ReferenceEquality") // parts of the state are the same objects until they change
public final class ExpectedChange {
  /** An agent that stops leaves within this time, ms. A later removal has another reason. */
  private static final long LEAVING_MILLIS = 60_000;

  private ExpectedChange() {}

  public static ApplyResult apply(Snapshot at, Command.Expected command) {
    ExpectedDraft draft = new ExpectedDraft(at, Set.of());
    return finish(
        draft,
        switch (command) {
          case ExpectedCommands.Declare c -> new InstanceDeclarations(draft).declare(c);
          case ExpectedCommands.Leave c ->
              new Retirement(draft).retireAtRemoval(c.node(), LEAVING_MILLIS, "discovery leave");
          case ExpectedCommands.Retire c -> new Retirement(draft).retire(c);
          case ExpectedCommands.Expire _ -> new AbsenceEnding(draft).expire();
          case ExpectedCommands.EndMaintenance c -> endMaintenance(draft, c.wallClock());
        });
  }

  /** Whether a declaration would leave the record as it is. */
  public static boolean isRecorded(Snapshot at, ExpectedCommands.Declare command) {
    return apply(at, command).next().expected() == at.expected();
  }

  /** Notes that a signal stops the agent of a registered node. */
  public static Snapshot stopping(Snapshot at, String node) {
    ExpectedState old = at.expected();
    return at.with(old.with(node, old.plan(node).stopping(at.clusterTime() + LEAVING_MILLIS)));
  }

  /** Takes a stopped machine out of the budgets. The result is a conflict if it is in none. */
  public static ApplyResult release(Snapshot at, String node) {
    ExpectedDraft draft = new ExpectedDraft(at, Set.of());
    MachinePlan plan = draft.next.plan(node);
    // A server stays registered when it stops, so its plan outlasts the stop.
    if (draft.now < plan.stopsUntil() || at.featureLevel() < FeatureLevel.STOPPED_SERVERS) {
      draft.next = draft.next.with(node, plan.stopping(0));
    }
    for (Absence each : draft.next.absencesOn(node)) {
      if (each.stopped()) {
        draft.next = draft.next.plus(each.released());
      }
    }
    return finish(
        draft, draft.next == at.expected() ? Command.Result.CONFLICT : Command.Result.DONE);
  }

  /** Follows what any command has done to nodes, and to the keys of {@link PuppetDeclarations}. */
  public static ApplyResult follow(Snapshot before, ApplyResult applied) {
    if (before.featureLevel() < FeatureLevel.EXPECTED || !isFollowed(before, applied)) {
      return applied;
    }
    // Sorted, because the order of the topics differs between servers.
    SortedSet<String> nodes = new TreeSet<>();
    SortedSet<String> keys = new TreeSet<>();
    for (Topic topic : applied.changed()) {
      if (topic instanceof Topic.OfNode(String name)
          && (!onlyChecksDiffer(before, applied.next(), name)
              || NodeTransitions.endsStop(before, applied.next(), name))) {
        nodes.add(name);
      } else if (topic instanceof Topic.Key(String key)
          && key.startsWith(PuppetDeclarations.PREFIX)) {
        keys.add(key);
      }
    }
    if (nodes.isEmpty() && keys.isEmpty()) {
      return applied;
    }
    ExpectedDraft draft = new ExpectedDraft(applied.next(), applied.changed());
    nodes.forEach(name -> new NodeTransitions(draft).followNode(name, before));
    keys.forEach(key -> new InstanceDeclarations(draft).followKey(key, before));
    return finish(draft, applied.result());
  }

  /** Most registrations concern no expected instance, and end here. */
  private static boolean isFollowed(Snapshot before, ApplyResult applied) {
    Snapshot next = applied.next();
    for (Topic topic : applied.changed()) {
      if (topic instanceof Topic.OfNode node
          ? !NodeTransitions.isUneventful(before, next, node.name())
              || next.expected().isOverLimit()
          : topic instanceof Topic.Key key && key.key().startsWith(PuppetDeclarations.PREFIX)) {
        return true;
      }
    }
    return false;
  }

  private static Command.Result endMaintenance(ExpectedDraft draft, long wallClock) {
    draft.next = TimedMaintenance.endOfAbsent(draft.next, wallClock);
    draft.include(
        CascadingChange.registry(
            draft.at, change -> TimedMaintenance.endOfFailed(draft.at, change, wallClock)));
    return Command.Result.DONE;
  }

  private static ApplyResult finish(ExpectedDraft draft, Command.Result result) {
    new AbsenceEnding(draft).enforceLimits();
    return draft.toResult(result);
  }
}
