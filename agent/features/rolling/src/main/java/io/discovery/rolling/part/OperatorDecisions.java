package io.discovery.rolling.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.change.expected.ExpectedChange;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.RollingCommands.Decision;
import io.discovery.rolling.part.RollingState.NodeTurns;
import io.discovery.rolling.part.Turn.State;
import java.util.ArrayList;
import java.util.List;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Applies what an operator decides: pauses, allowances, acceptances and releases. */
final class OperatorDecisions {
  private final RollingDraft draft;
  private final NodeDepartures departures;

  OperatorDecisions(RollingDraft draft) {
    this.draft = draft;
    departures = new NodeDepartures(draft);
  }

  Command.Result pause(Decision decision) {
    if (draft.next.pauses().size() >= RollingState.MAX_PAUSES) {
      return new Command.Result.Refused(
          "cannot pause restarts, because too many services are paused already; resume some first");
    }
    draft.next = draft.next.plus(new RollingState.Pause(decision, draft.at.clusterTime()));
    // An allowance goes before a pause, so the later decision must end the earlier one.
    String key = FoldedNames.fold(decision.service());
    setAllowances(
        key.isEmpty() ? TreePMap.empty() : draft.next.budgets().allowances().minus(key).minus(""));
    return Command.Result.DONE;
  }

  Command.Result resume(Decision decision) {
    String key = FoldedNames.fold(decision.service());
    if (!draft.next.pauses().containsKey(key)
        && !draft.next.budgets().allowances().containsKey(key)
        && !draft.next.budgets().acceptances().containsKey(key)) {
      return Command.Result.CONFLICT;
    }
    draft.next = draft.next.with(draft.next.pauses().minus(key));
    draft.setAcceptances(
        draft.next.budgets().withAcceptances(draft.next.budgets().acceptances().minus(key)));
    setAllowances(draft.next.budgets().allowances().minus(key));
    return Command.Result.DONE;
  }

  Command.Result allow(RollingCommands.Allow c) {
    draft.next = draft.next.with(draft.next.budgets().withoutExpired(draft.at.clusterTime()));
    if (draft.next.budgets().allowances().size() >= RollingState.MAX_PAUSES) {
      return new Command.Result.Refused(
          "cannot allow the outage, because outages are already allowed for too many services;"
              + " withdraw some with \"discovery rolling resume\"");
    }
    long until =
        draft.at.clusterTime() + Math.clamp(c.millis(), 0, RollingState.MAX_ALLOWANCE_MILLIS);
    setAllowances(
        draft.next.budgets().plus(new BudgetState.Allowance(c.decision(), until)).allowances());
    return Command.Result.DONE;
  }

  Command.Result accept(Decision decision) {
    BudgetState decided = Acceptances.decided(draft.next, decision, draft.at.clusterTime());
    if (decided.acceptances().size() > RollingState.MAX_PAUSES) {
      return new Command.Result.Refused(
          "cannot accept the change, because changes of too many services are accepted already;"
              + " withdraw some with \"discovery rolling resume\"");
    }
    draft.setAcceptances(decided);
    return Command.Result.DONE;
  }

  Command.Result release(RollingCommands.Release c) {
    NodeTurns old = draft.next.of(c.node());
    String service = c.decision().service();
    List<Turn> turns = new ArrayList<>(old.turns());
    turns.replaceAll(turn ->
        turn.state().isOpen() && (service.isEmpty() || turn.concerns(service))
            ? turn.in(State.RELEASED, draft.at.clusterTime())
            : turn);
    ApplyResult released = ExpectedChange.release(draft.at, c.node());
    draft.at = released.next();
    draft.changed.addAll(released.changed());
    boolean wasStopped =
        released.result().equals(Command.Result.DONE)
            || draft.next.budgets().stopped().containsKey(FoldedNames.fold(c.node()));
    draft.next = draft.next.with(draft.next.budgets().withoutStopped(c.node()));
    departures.followDeparture(FoldedNames.fold(c.node()));
    if (turns.equals(old.turns())) {
      return wasStopped ? Command.Result.DONE : Command.Result.CONFLICT;
    }
    draft.store(old.node(), draft.at.index(), turns);
    return Command.Result.DONE;
  }

  private void setAllowances(PSortedMap<String, BudgetState.Allowance> allowances) {
    if (!allowances.equals(draft.next.budgets().allowances())) {
      draft.next = draft.next.with(draft.next.budgets().withAllowances(allowances));
      draft.next.holding().forEach(draft::wake);
    }
  }
}
