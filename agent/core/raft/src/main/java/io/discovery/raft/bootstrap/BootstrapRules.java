package io.discovery.raft.bootstrap;

import org.jspecify.annotations.Nullable;

/**
 * The decisions that guarantee a single cluster, one method each. The core makes them only here, so
 * that they can be reviewed together, and so that the simulator ({@code agent/testing/simulator})
 * can break one at a time and prove that it detects the violation. The product always uses {@link
 * #SOUND}.
 */
public class BootstrapRules {
  /** The rules of the proof in the package documentation. */
  public static final BootstrapRules SOUND = new BootstrapRules();

  /** For subclasses of the simulator that break a rule. */
  protected BootstrapRules() {}

  /**
   * A server promises to follow one plan at a time, and none that it has refused.
   *
   * @param refused highest number of the proposer's plans that was refused
   */
  protected boolean mayPromise(BootstrapPlan plan, @Nullable BootstrapPlan promise, long refused) {
    return promise == null && plan.number() > refused;
  }

  /** A cluster is formed once all members have accepted the plan. */
  protected boolean isComplete(int accepted, int members) {
    return accepted == members;
  }

  /**
   * A server withdraws a promise only if a member is known to have refused the plan, because then
   * it can never be complete.
   *
   * @param refusedByMember whether such a refusal is known
   */
  protected boolean mayWithdraw(BootstrapPlan promise, boolean refusedByMember) {
    return refusedByMember;
  }

  /** A server that has promised to form a cluster joins no other one. */
  protected boolean mayJoin(@Nullable BootstrapPlan promise) {
    return promise == null;
  }
}
