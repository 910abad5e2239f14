package io.discovery.gossip.simulation;

import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.swim.Timing;

/** A planted bug for each rule of the protocol. */
enum BrokenRule {
  ACCEPTS_OUTDATED_CLAIMS,
  ACCUSES_DESPITE_A_REFUTATION,
  REFUTES_WITHOUT_A_HIGHER_INCARNATION,
  LEAVES_NO_TIME_TO_REFUTE,
  REPORTS_A_LEAVE_AS_A_FAILURE,
  ADDS_REMOVED_MEMBERS_AGAIN;

  /** The rules that all members use then. */
  SwimRules rules() {
    BrokenRule bug = this;
    return new SwimRules() {
      @Override
      protected boolean isNewer(long known, long claimed) {
        return bug == ACCEPTS_OUTDATED_CLAIMS || super.isNewer(known, claimed);
      }

      @Override
      protected boolean counts(long known, long accused) {
        return bug == ACCUSES_DESPITE_A_REFUTATION || super.counts(known, accused);
      }

      @Override
      protected long refutation(long own, long accused) {
        return bug == REFUTES_WITHOUT_A_HIGHER_INCARNATION ? own : super.refutation(own, accused);
      }

      @Override
      protected long suspicionNanos(Timing timing, int members) {
        return bug == LEAVES_NO_TIME_TO_REFUTE
            ? timing.probeIntervalNanos() / 10
            : super.suspicionNanos(timing, members);
      }

      @Override
      public boolean hasLeft(boolean published, boolean announced) {
        return bug != REPORTS_A_LEAVE_AS_A_FAILURE && super.hasLeft(published, announced);
      }

      @Override
      protected boolean isAccepted(Condition condition) {
        return bug == ADDS_REMOVED_MEMBERS_AGAIN || super.isAccepted(condition);
      }
    };
  }
}
