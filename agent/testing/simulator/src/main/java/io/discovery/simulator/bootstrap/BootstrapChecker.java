package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.bootstrap.FormedCluster;
import io.discovery.raft.bootstrap.PeerStatus;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import io.discovery.simulator.Coverage;
import io.discovery.world.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records what every server has made durable, and checks everything that the servers do. */
final class BootstrapChecker {
  private final Coverage coverage;
  private final boolean single;

  /** The last durable state of each server id, including those of wiped machines. */
  private final Map<UUID, BootstrapState> durable = new HashMap<>();

  /** The servers that have accepted each plan. */
  private final Map<BootstrapPlan, Set<UUID>> accepted = new HashMap<>();

  private final Map<UUID, Configuration> formed = new HashMap<>();

  /**
   * Creates a checker.
   *
   * @param single whether only one cluster may be formed
   */
  BootstrapChecker(Coverage coverage, boolean single) {
    this.coverage = coverage;
    this.single = single;
  }

  @Nullable BootstrapState durable(UUID id) {
    return durable.get(id);
  }

  /** A server has made this state durable, or has read it at a start. */
  void durable(BootstrapState memory) {
    UUID id = memory.self();
    BootstrapState before = durable.getOrDefault(id, BootstrapState.fresh(id));
    if (memory.equals(before) && durable.containsKey(id)) {
      return;
    }
    Violation.unless(
        before.replacedBy() == null || before.replacedBy().equals(memory.replacedBy()),
        () -> "server %s has lost the information that its cluster was recovered".formatted(id));
    BootstrapPlan old = before.promise();
    BootstrapPlan now = memory.promise();
    Violation.unless(
        before.cluster() == null || before.cluster().equals(memory.cluster()),
        () -> "server %s belonged to cluster %s, now %s".formatted(id, before.cluster(), memory));
    if (old != null && !old.equals(now)) {
      coverage.add(Coverage.Counter.RELEASED_PLANS);
      Violation.unless(
          isRefused(old),
          () -> "server %s released %s, which no server had refused".formatted(id, describe(old)));
    }
    if (now != null && !now.equals(old)) {
      planAccepted(before, now);
    }
    before
        .refused()
        .forEach((proposer, number) ->
            Violation.unless(
                memory.refused().getOrDefault(proposer, 0L) >= number,
                () -> "server %s has lost its refusal of a plan of %s".formatted(id, proposer)));
    if (memory.refused().size() > before.refused().size()) {
      coverage.add(Coverage.Counter.REFUSALS);
    }
    durable.put(id, memory);
    UUID cluster = memory.cluster();
    if (cluster != null && before.cluster() == null) {
      clusterDurable(id, cluster, now);
    }
  }

  private void planAccepted(BootstrapState before, BootstrapPlan plan) {
    coverage.add(Coverage.Counter.ACCEPTED_PLANS);
    UUID id = before.self();
    Violation.unless(
        !refuses(before, plan),
        () -> "server %s refused %s and then accepted it".formatted(id, describe(plan)));
    if (!accepted.containsKey(plan)) {
      coverage.add(Coverage.Counter.PLANS);
    }
    accepted.computeIfAbsent(plan, _ -> new HashSet<>()).add(id);
  }

  private static String describe(BootstrapPlan plan) {
    return "plan %d of %s".formatted(plan.number(), Packet.id(plan.proposer()));
  }

  private boolean hasAccepted(UUID id, BootstrapPlan plan) {
    return accepted.getOrDefault(plan, Set.of()).contains(id);
  }

  private boolean refuses(BootstrapState memory, BootstrapPlan plan) {
    UUID cluster = memory.cluster();
    boolean refused = memory.refused().getOrDefault(plan.proposer(), 0L) >= plan.number();
    return refused || (cluster != null && !cluster.equals(plan.cluster()));
  }

  /** Whether a member has refused the plan without having accepted it before. */
  private boolean isRefused(BootstrapPlan plan) {
    for (Member each : plan.members()) {
      BootstrapState memory = durable.get(each.id());
      if (memory != null && refuses(memory, plan) && !hasAccepted(each.id(), plan)) {
        return true;
      }
    }
    return false;
  }

  /** An operator has formed a new cluster from a surviving server. */
  void rebuilt(BootstrapState memory) {
    UUID cluster = memory.cluster();
    if (cluster != null) {
      coverage.add(Coverage.Counter.RECOVERED);
      formed.put(cluster, Configuration.of(List.of(memory.self())));
      durable(memory);
    }
  }

  /** A server may only send information that is durable. */
  void sent(PeerStatus status) {
    BootstrapState memory =
        durable.getOrDefault(status.self(), BootstrapState.fresh(status.self()));
    BootstrapPlan promise = status.promise();
    Violation.unless(
        promise == null || promise.equals(memory.promise()),
        () -> "server %s reports an accepted plan that is not durable".formatted(status.self()));
    Violation.unless(
        status.cluster() == null || status.cluster().equals(memory.cluster()),
        () -> "server %s reports a cluster that is not durable".formatted(status.self()));
    status
        .refused()
        .forEach((proposer, number) ->
            Violation.unless(
                memory.refused().getOrDefault(proposer, 0L) >= number,
                () -> "server %s reports a refusal that is not durable".formatted(memory.self())));
    if (promise != null) {
      status
          .promised()
          .forEach(each ->
              Violation.unless(
                  hasAccepted(each, promise),
                  () ->
                      "server %s never reported that it accepted %s"
                          .formatted(each, describe(promise))));
    }
  }

  /** A server starts to take part in a cluster. */
  void formed(UUID id, FormedCluster formed) {
    UUID cluster = formed.cluster();
    BootstrapState memory = durable.getOrDefault(id, BootstrapState.fresh(id));
    Violation.unless(
        cluster.equals(memory.cluster()),
        () -> "server %s starts in %s, which is not durable".formatted(id, cluster));
    Violation.unless(
        memory.replacedBy() == null,
        () ->
            "server %s takes part in %s, which was replaced by a recovered cluster"
                .formatted(id, cluster));
    BootstrapPlan promise = memory.promise();
    Configuration initial = promise == null ? Configuration.NONE : promise.configuration();
    Violation.unless(
        formed.initial().equals(initial),
        () ->
            "server %s starts with configuration %s instead of %s"
                .formatted(id, formed.initial(), initial));
  }

  /** It is durable that a server belongs to a cluster. */
  private void clusterDurable(UUID id, UUID cluster, @Nullable BootstrapPlan plan) {
    if (plan == null) {
      coverage.add(Coverage.Counter.JOINED);
      Violation.unless(
          formed.containsKey(cluster),
          () -> "server %s joined %s, which was never formed".formatted(id, cluster));
    } else {
      coverage.add(Coverage.Counter.FORMED);
      clusterFormed(id, cluster, plan.configuration());
    }
  }

  private void clusterFormed(UUID id, UUID cluster, Configuration initial) {
    Violation.unless(
        initial.find(id) != null,
        () -> "server %s forms %s, but is not a member".formatted(id, cluster));
    Configuration known = formed.putIfAbsent(cluster, initial);
    Violation.unless(
        known == null || known.equals(initial),
        () -> "cluster %s was formed with %s and with %s".formatted(cluster, known, initial));
    if (known != null) {
      return;
    }
    coverage.add(Coverage.Counter.CLUSTERS);
    Violation.unless(!single || formed.size() == 1, () -> "a second cluster was formed: " + formed);
    formed.forEach((other, members) ->
        Violation.unless(
            other.equals(cluster) || members.voters().stream().noneMatch(has(initial)),
            () -> "clusters %s and %s have a server in common".formatted(other, cluster)));
    Set<UUID> agreed = new HashSet<>();
    accepted.forEach((plan, servers) -> {
      if (plan.cluster().equals(cluster)) {
        agreed.addAll(servers);
      }
    });
    Violation.unless(
        agreed.containsAll(initial.voters()),
        () ->
            "cluster %s was formed, but only %s have accepted its plan".formatted(cluster, agreed));
  }

  private static Predicate<UUID> has(Configuration members) {
    return id -> members.find(id) != null;
  }

  /** Whether more than one cluster may be formed, because servers can lose accepted plans. */
  boolean allowsSeveral() {
    return !single;
  }

  int clusters() {
    return formed.size();
  }
}
