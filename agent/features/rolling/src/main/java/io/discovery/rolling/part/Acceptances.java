package io.discovery.rolling.part;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.RollingCommands.Decision;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Begins and prolongs each {@link Acceptance}. Times are cluster times. */
final class Acceptances {
  private Acceptances() {}

  /**
   * Accepts the doubts that the operator was shown, so that another fault still stops the rollout.
   * A decision in advance accepts all.
   */
  static BudgetState decided(RollingState state, Decision decision, long now) {
    List<Doubt> shown =
        turns(state, decision.service())
            .filter(it -> it.state() == Turn.State.FAILED)
            .flatMap(it -> it.doubts().stream())
            .toList();
    if (shown.isEmpty() && state.budgets().accepted(decision.service(), now).isEmpty()) {
      shown = List.of(Doubt.values());
    }
    return plus(state.budgets(), decision, shown, now);
  }

  /** Accepts an overdue loss. If it has held no change, it was meant for one machine only. */
  static BudgetState overdue(RollingState state, Turn loss, long now) {
    BudgetState next = state.budgets();
    long end = loss.admission().lostMillis() + Acceptance.LOSS_MILLIS;
    for (String service : loss.instances().values()) {
      if (turns(state, service)
          .anyMatch(it -> it.isHeldBy(loss) && it.admission().dueMillis() < end)) {
        Decision decision = new Decision(service, "discovery", "not reverted within a day");
        next = plus(next, decision, loss.doubts(), now);
      }
    }
    return next;
  }

  /** Prolongs those that a complete turn has needed, so that they last as long as the rollout. */
  static BudgetState used(BudgetState budgets, Turn done, long now) {
    BudgetState next = budgets;
    for (String service : done.instances().values()) {
      Acceptance old = budgets.acceptances().get(FoldedNames.fold(service));
      if (old != null && !Collections.disjoint(budgets.accepted(service, now), done.doubts())) {
        next = plus(next, old.decision(), List.of(), now);
      }
    }
    return next;
  }

  private static BudgetState plus(BudgetState to, Decision decision, List<Doubt> more, long now) {
    List<Doubt> all =
        Stream.concat(to.accepted(decision.service(), now).stream(), more.stream()).toList();
    return to.withoutExpired(now).accepting(new Acceptance(decision, all, now + Acceptance.MILLIS));
  }

  private static Stream<Turn> turns(RollingState state, String service) {
    return state.nodes().values().stream()
        .flatMap(it -> it.turns().stream())
        .filter(it -> it.concerns(service));
  }
}
