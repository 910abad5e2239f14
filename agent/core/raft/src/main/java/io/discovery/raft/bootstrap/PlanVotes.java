package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Member;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects which members have accepted or refused plans. Acceptances and refusals are final. */
final class PlanVotes {
  private final Settings settings;
  private final KnownPeers peers;
  private final Set<UUID> accepted = new TreeSet<>();
  private @Nullable BootstrapPlan lastPlan;

  PlanVotes(Settings settings, KnownPeers peers) {
    this.settings = settings;
    this.peers = peers;
  }

  /** Collects the acceptances of the promised plan, which is durable. */
  void collect(BootstrapPlan promise) {
    if (!promise.equals(lastPlan)) {
      lastPlan = promise;
      accepted.clear();
    }
    accepted.add(settings.self());
    accepted.add(promise.proposer());
    peers.collectAcceptances(promise, accepted);
  }

  /** The members that have accepted the last plan. */
  Set<UUID> accepted() {
    return accepted;
  }

  /** The members that have accepted the plan; empty without one. */
  Set<UUID> accepted(@Nullable BootstrapPlan promise) {
    if (promise == null) {
      return Set.of();
    }
    collect(promise);
    return accepted;
  }

  /** Whether a member has formed the cluster: it knew that all members had accepted the plan. */
  boolean isFormed(BootstrapPlan plan) {
    return peers.any(each -> each.showsFormed(plan));
  }

  /** Whether the plan is known to have failed. */
  boolean hasFailed(BootstrapPlan plan) {
    return peers.any(each -> each.showsFailed(plan));
  }

  /** The clusters that this cluster replaces, as far as its servers have reported. */
  Set<UUID> replacedBy(UUID cluster) {
    return peers.replacedBy(cluster);
  }

  /** The cluster that replaces this cluster; null if none is known. */
  @Nullable UUID successor(UUID cluster) {
    return peers.successor(cluster);
  }

  /**
   * Whether this server may accept the plan: it has the expected number of members, in the same
   * datacenter, with the right address of this server, and there is no existing cluster to join.
   *
   * @param from a server that reported the plan
   */
  boolean isAcceptable(BootstrapPlan plan, KnownPeers.Contact from, long now) {
    Member self = plan.find(settings.self());
    return plan.members().size() == settings.expect()
        && from.status().datacenter().equals(settings.datacenter())
        && self != null
        && self.address().equals(settings.address())
        && !hasFailed(plan)
        && peers.clusters(settings.datacenter()).isEmpty()
        && !peers.isDuplicated(settings.self(), now);
  }
}
