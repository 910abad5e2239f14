package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapRules;
import io.discovery.raft.bootstrap.BootstrapState;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Bugs in forming a cluster. */
enum BootstrapBug implements BootstrapBugSeams {
  /** A server reports that it accepted a plan while that is still being stored. */
  ACCEPTANCE_SENT_BEFORE_DURABLE,
  /** A restarted server has its id and its refusals, but not the plan that it accepted. */
  ACCEPTANCE_FORGOTTEN_AFTER_A_CRASH {
    @Override
    public BootstrapState found(BootstrapState found) {
      return found.cluster() == null
          ? new BootstrapState(found.self(), null, null, found.refused())
          : found;
    }
  },
  /** A server accepts every plan. */
  TWO_ACCEPTED_PLANS,
  /** A server accepts a plan that it has refused before. */
  ACCEPTS_A_REFUSED_PLAN,
  /** A majority of the members is enough to form a cluster, as in an election. */
  FORMED_BY_A_MAJORITY,
  /** A server releases an accepted plan because nothing has happened. */
  RELEASED_WITHOUT_A_REFUSAL,
  /** A restarted server has lost its refusals. */
  REFUSAL_FORGOTTEN {
    @Override
    public BootstrapState found(BootstrapState found) {
      return new BootstrapState(
          found.self(),
          found.cluster(),
          found.promise(),
          Map.of(),
          found.replaces(),
          found.replacedBy());
    }
  },
  /** A server joins a cluster although it has accepted the plan for another one. */
  JOINS_DESPITE_AN_ACCEPTED_PLAN,
  /** A restarted server has forgotten its cluster. */
  CLUSTER_FORGOTTEN_AFTER_A_CRASH {
    @Override
    public BootstrapState found(BootstrapState found) {
      return found.cluster() == null
          ? found
          : new BootstrapState(found.self(), null, null, found.refused());
    }
  },
  /**
   * A restarted server takes part in its old cluster again, although that was replaced by a
   * recovered one.
   */
  REPLACEMENT_FORGOTTEN_AFTER_A_CRASH {
    @Override
    public BootstrapState found(BootstrapState found) {
      return new BootstrapState(
          found.self(), found.cluster(), found.promise(), found.refused(), found.replaces(), null);
    }
  },
  /** A recovered cluster does not report which cluster it replaces. */
  RECOVERY_NOT_REPORTED {
    @Override
    public BootstrapState found(BootstrapState found) {
      return new BootstrapState(
          found.self(),
          found.cluster(),
          found.promise(),
          found.refused(),
          Set.of(),
          found.replacedBy());
    }
  };

  @Override
  public boolean waits() {
    return this != ACCEPTANCE_SENT_BEFORE_DURABLE;
  }

  @Override
  public BootstrapRules rules() {
    BootstrapBug bug = this;
    return new BootstrapRules() {
      @Override
      protected boolean mayPromise(
          BootstrapPlan plan, @Nullable BootstrapPlan promise, long refused) {
        return switch (bug) {
          case TWO_ACCEPTED_PLANS -> plan.number() > refused;
          case ACCEPTS_A_REFUSED_PLAN -> promise == null;
          default -> super.mayPromise(plan, promise, refused);
        };
      }

      @Override
      protected boolean isComplete(int yes, int members) {
        return bug == FORMED_BY_A_MAJORITY ? yes > members / 2 : super.isComplete(yes, members);
      }

      @Override
      protected boolean mayWithdraw(BootstrapPlan promise, boolean refusedByMember) {
        return bug == RELEASED_WITHOUT_A_REFUSAL || super.mayWithdraw(promise, refusedByMember);
      }

      @Override
      protected boolean mayJoin(@Nullable BootstrapPlan promise) {
        return bug == JOINS_DESPITE_AN_ACCEPTED_PLAN || super.mayJoin(promise);
      }
    };
  }
}
