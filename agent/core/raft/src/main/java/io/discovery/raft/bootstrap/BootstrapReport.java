package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Describes the progress for an operator: what the server waits for, and how to resolve problems.
 */
final class BootstrapReport {
  /** The result of polling an address that is this server's own. */
  static final String ITSELF = "this server itself";

  /** Addresses in one line. */
  private static final int MAX_SHOWN = 10;

  private final Settings settings;
  private final KnownPeers peers;
  private final PeerPolling polling;
  private final PlanProposer proposer;

  BootstrapReport(Settings settings, KnownPeers peers, PeerPolling polling, PlanProposer proposer) {
    this.settings = settings;
    this.peers = peers;
    this.polling = polling;
    this.proposer = proposer;
  }

  /** The result of polling a server. */
  String describe(PeerStatus status) {
    if (status.cluster() != null) {
      return "belongs to cluster " + status.cluster();
    }
    if (!status.datacenter().equals(settings.datacenter())) {
      return "in datacenter " + status.datacenter();
    }
    if (status.expect() != settings.expect()) {
      return "expects " + status.expect() + " servers";
    }
    return status.promise() == null ? "reachable" : "has accepted a plan";
  }

  /**
   * The complete status line.
   *
   * @param accepted servers that are known to have accepted the plan
   */
  String text(BootstrapState state, Collection<UUID> accepted, @Nullable String full, long now) {
    List<String> parts = new ArrayList<>();
    BootstrapPlan promise = state.promise();
    Map<UUID, PeerStatus> clusters = peers.clusters(settings.datacenter());
    if (promise != null) {
      promised(promise, accepted, clusters, parts);
    } else if (clusters.isEmpty() && settings.expect() == 0) {
      parts.add(
          "this server has no bootstrap_expect, so it waits to join an existing cluster; run"
              + " \"discovery join ADDRESS\", or set bootstrap_expect to form a new cluster");
    } else if (clusters.isEmpty()) {
      alone(now, parts);
    } else {
      joining(clusters, parts);
    }
    parts.add("tried " + tried());
    mismatched(now, parts);
    conflicts(now, parts);
    if (full != null) {
      parts.add("this server cannot accept a plan to form the cluster: " + full);
    }
    if (state.isFull() && promise == null) {
      parts.add(
          ("this server has refused the bootstrap plans of %d servers, and cannot store more"
                      + " refusals; stop its")
                  .formatted(BootstrapState.MAX_REFUSED)
              + " agent, remove raft/forming in its data directory, and start it again");
    }
    return String.join("; ", parts);
  }

  /**
   * For a server that belongs to a cluster: the servers at its addresses that belong to another
   * one.
   */
  String otherClusters(UUID cluster, long now) {
    List<String> others = new ArrayList<>();
    for (KnownPeers.Contact each :
        peers.all(m -> now - m.at() <= 2 * PeerPolling.MEMBER_PAUSE_NANOS)) {
      UUID other = each.status().cluster();
      if (other != null && !other.equals(cluster) && others.size() < MAX_SHOWN) {
        others.add("%s belongs to cluster %s".formatted(each.status().address(), other));
      }
    }
    return others.isEmpty()
        ? ""
        : "this server belongs to cluster %s, but %s; remove servers of other clusters from"
                .formatted(cluster, String.join(", ", others))
            + " retry_join, or start them with empty data directories";
  }

  private void alone(long now, List<String> parts) {
    int there = proposer.candidates(now).size() + 1;
    int expect = settings.expect();
    parts.add("found %d of %d servers".formatted(Math.min(there, expect), expect));
    if (peers.isDuplicated(settings.self(), now)) {
      parts.add("waiting until no other running server has this server's id");
    } else if (there < expect) {
      parts.add(
          "waiting for %d more with bootstrap_expect %d in datacenter %s"
              .formatted(expect - there, expect, settings.datacenter()));
    } else {
      parts.add(
          polling.haveAllBeenTried()
              ? "waiting for the server with the lowest id to propose a plan to form the cluster"
              : "waiting until each address has been tried");
    }
    List<String> busy = new ArrayList<>();
    for (KnownPeers.Contact each : peers.all(m -> proposer.isPeer(m, now))) {
      if (each.status().promise() != null) {
        busy.add(each.status().address());
      }
    }
    if (!busy.isEmpty()) {
      parts.add(
          "other servers have accepted a plan to form a cluster without this server: "
              + String.join(", ", busy));
    }
  }

  private void joining(Map<UUID, PeerStatus> clusters, List<String> parts) {
    List<String> each = new ArrayList<>();
    clusters.forEach((id, status) -> each.add("%s at %s".formatted(id, status.address())));
    parts.add(
        clusters.size() == 1
            ? "found cluster %s; waiting to join it".formatted(each.getFirst())
            : "found %d clusters: %s; keep the servers of only one cluster in"
                    .formatted(clusters.size(), String.join(", ", each))
                + " retry_join, and restart this agent");
  }

  private void promised(
      BootstrapPlan promise,
      Collection<UUID> accepted,
      Map<UUID, PeerStatus> clusters,
      List<String> parts) {
    List<String> missing = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    for (Member each : promise.members()) {
      if (!accepted.contains(each.id())) {
        missing.add("%s (server %s)".formatted(each.address(), each.id()));
        PeerStatus there = peers.at(each.address());
        if (there != null && !there.self().equals(each.id())) {
          gone.add("%s is now server %s".formatted(each.address(), there.self()));
        }
      }
    }
    int all = promise.members().size();
    parts.add(
        "%d of %d servers have agreed to form cluster %s"
            .formatted(all - missing.size(), all, promise.cluster()));
    parts.add("waiting for " + String.join(", ", missing));
    // Only the deleted state could tell whether that server had accepted the plan, or had even
    // formed the cluster.
    List<String> at = promise.members().stream().map(Member::address).toList();
    parts.add(
        (gone.isEmpty()
                    ? "if a missing server is gone for good, start over: make sure that none of the"
                        + " servers at %s belongs to a cluster"
                    : String.join(", ", gone)
                        + ": its data directory was created again, so this cluster cannot form. To"
                        + " start over, make sure that none of the servers at %s belongs to a"
                        + " cluster")
                .formatted(String.join(", ", at))
            + ", then stop their agents, remove raft/forming in their data directories, and start"
            + " them");
    clusters.forEach(
        (id, status) -> parts.add("cluster %s is at %s".formatted(id, status.address())));
  }

  private String tried() {
    List<String> each = new ArrayList<>();
    Map<String, String> outcomes = polling.outcomes();
    outcomes.forEach((address, result) -> {
      if (each.size() < MAX_SHOWN && !result.equals(ITSELF)) {
        each.add("%s (%s)".formatted(address, result));
      }
    });
    if (each.isEmpty()) {
      return "no server, because retry_join lists no other server";
    }
    int more = outcomes.size() - MAX_SHOWN;
    return String.join(", ", each) + (more > 0 ? " and %d more".formatted(more) : "");
  }

  /** Describes reachable servers whose settings do not match. */
  private void mismatched(long now, List<String> parts) {
    for (KnownPeers.Contact each : peers.all(m -> now - m.at() <= PlanProposer.REACHABLE_NANOS)) {
      PeerStatus status = each.status();
      if (status.cluster() != null || parts.size() > MAX_SHOWN) {
        continue;
      }
      if (!status.datacenter().equals(settings.datacenter())) {
        parts.add(
            "%s is in datacenter %s, but this server is in %s: use the same datacenter, or remove"
                    .formatted(status.address(), status.datacenter(), settings.datacenter())
                + " that server from retry_join");
      } else if (status.expect() != settings.expect() && settings.expect() > 0) {
        parts.add(
            "%s has bootstrap_expect %d, but this server has %d: use the same value"
                .formatted(status.address(), status.expect(), settings.expect()));
      } else if (status.address().equals(settings.address())) {
        parts.add(
            "server %s has the same address as this server (%s): set a different"
                    .formatted(status.self(), status.address())
                + " advertise_addr for each");
      }
    }
  }

  private void conflicts(long now, List<String> parts) {
    for (KnownPeers.Conflict each : peers.conflicts(now)) {
      if (parts.size() > MAX_SHOWN) {
        return;
      }
      boolean ofServer = each.what().startsWith("server");
      parts.add(
          ofServer
              ? "%s is at %s and at %s: a data directory was copied; stop the agent of the copy and"
                      .formatted(each.what(), each.one(), each.other())
                  + " remove its data directory"
              : "%s belongs to %s and to %s: set a different advertise_addr for each"
                  .formatted(each.what(), each.one(), each.other()));
    }
  }
}
