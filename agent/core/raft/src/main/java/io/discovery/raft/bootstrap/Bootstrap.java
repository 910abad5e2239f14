package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Forms a new cluster with other servers, or finds an existing one: the caller passes an input and
 * carries out the returned output. It has no thread, clock, random source, socket or file.
 *
 * <p>A server that belongs to a cluster polls rarely but always answers: another server may need
 * its answer to learn that their cluster was formed, or never will be.
 *
 * <p>Not thread-safe: only the caller of {@link #step} may use it.
 */
public final class Bootstrap {
  /** Pause before a state is stored again that did not fit on a full disk, ns. */
  static final long STORAGE_RETRY_NANOS = 1_000_000_000L;

  /** Time until the first status line in the log, ns: most clusters are formed by then. */
  static final long FIRST_LINE_NANOS = 10_000_000_000L;

  /** Time between two status lines in the log, ns. */
  static final long LINE_NANOS = 60_000_000_000L;

  private final Settings settings;
  private final BootstrapRules rules;
  private final KnownPeers peers = new KnownPeers();
  private final PeerPolling polling;
  private final PlanProposer proposer;
  private final PlanVotes votes;
  private final BootstrapReport report;
  private BootstrapState durable;
  private @Nullable BootstrapState storing;
  private @Nullable UUID joining;
  private @Nullable String storageFull;
  private long now = -1;
  private long storeAfter;
  private long nextLineAt;
  private boolean started;
  private boolean reported;

  /**
   * A server with its durable state.
   *
   * @throws IllegalArgumentException if the state belongs to another server than the settings
   */
  public Bootstrap(Settings settings, BootstrapState found) {
    if (!settings.self().equals(found.self())) {
      throw new IllegalArgumentException(
          "internal error: the stored bootstrap state has the id of another server");
    }
    this.settings = settings;
    rules = settings.rules();
    durable = found;
    SplittableRandom random = new SplittableRandom(settings.seed());
    polling = new PeerPolling(settings.addresses(), random);
    proposer = new PlanProposer(settings, peers, random);
    votes = new PlanVotes(settings, peers);
    report = new BootstrapReport(settings, peers, polling, proposer);
  }

  /**
   * Handles one input.
   *
   * @param nowNanos of a monotonic clock that began at 0 or later; never less than before
   */
  public Output step(long nowNanos, Input input) {
    if (nowNanos < now || nowNanos < 0) {
      throw new IllegalStateException("invariant broken: the internal clock went backwards");
    }
    now = nowNanos;
    if (!started) {
      started = true;
      nextLineAt = now + FIRST_LINE_NANOS;
    }
    boolean changed = handle(input);
    BootstrapState next = storing == null && now >= storeAfter ? next() : null;
    storing = next == null ? storing : next;
    List<PeerQuery> queries = queries(changed);
    PeerStatus reply = input instanceof Input.Queried ? ownStatus() : null;
    return new Output(
        queries, reply, next, formed(), joinable(), line(), durable.replacedBy(), wakeAt());
  }

  /** The durable state. */
  public BootstrapState durableState() {
    return durable;
  }

  /**
   * The progress, for an operator: "found 1 of 3 servers; waiting for …". Empty once the server
   * belongs to a cluster.
   */
  public String statusText() {
    return durable.cluster() == null
        ? report.text(durable, votes.accepted(durable.promise()), storageFull, Math.max(now, 0))
        : "";
  }

  /** Handles the input. Returns whether the other servers should be polled at once. */
  private boolean handle(Input input) {
    switch (input) {
      case Input.TimePassed _ -> {}
      case Input.Queried a -> addStatus(a.peerStatus(), false);
      case Input.Answered a -> {
        boolean own = isOwn(a.peerStatus());
        polling.answered(
            a.address(), own ? BootstrapReport.ITSELF : report.describe(a.peerStatus()), now);
        addStatus(a.peerStatus(), true);
      }
      case Input.Unreachable u -> polling.unreachable(u.address(), u.why(), now);
      case Input.Join j -> joining = j.cluster();
      case Input.Discovered h -> {
        return setReportedAddresses(h.addresses());
      }
      case Input.Persisted _ -> {
        return stateStored();
      }
      case Input.NotPersisted n -> {
        storing = null;
        storageFull = n.why();
        storeAfter = now + STORAGE_RETRY_NANOS;
      }
    }
    return false;
  }

  /**
   * Sets the addresses that other servers reported. If one is new, all are polled at once, because
   * they may know more now.
   */
  private boolean setReportedAddresses(List<String> addresses) {
    return polling.setReported(
            addresses.stream()
                .filter(each -> BootstrapPlan.isAddress(each) && !each.equals(settings.address()))
                .toList())
        && durable.cluster() == null;
  }

  private boolean isOwn(PeerStatus status) {
    return status.self().equals(settings.self()) && status.run() == settings.seed();
  }

  /**
   * Records the status of another server. An answer with this server's id from another process
   * comes from a copy of its data directory. A query with this server's id may be an old one of its
   * own.
   */
  private void addStatus(PeerStatus status, boolean answer) {
    if (!status.self().equals(settings.self())) {
      peers.add(status, now);
    } else if (!isOwn(status) && (answer || !status.address().equals(settings.address()))) {
      peers.addConflict("server " + settings.self(), settings.address(), status.address(), now);
    }
  }

  private boolean stateStored() {
    BootstrapState stored = storing;
    if (stored == null) {
      return false;
    }
    BootstrapPlan before = durable.promise();
    if (before != null && stored.promise() == null && before.proposer().equals(settings.self())) {
      proposer.backOff(now);
    }
    durable = stored;
    storing = null;
    storageFull = null;
    return true;
  }

  /** The next state to store; null if nothing has changed. */
  private @Nullable BootstrapState next() {
    UUID own = durable.cluster();
    if (own != null) {
      UUID successor = durable.replacedBy() == null ? votes.successor(own) : null;
      return successor == null ? null : durable.replacedBy(successor);
    }
    BootstrapPlan promise = durable.promise();
    UUID cluster = joining;
    joining = null;
    if (promise == null) {
      return cluster == null
          ? changed(voted(durable))
          : durable.belongingTo(cluster, votes.replacedBy(cluster));
    }
    votes.collect(promise);
    if (votes.isFormed(promise)
        || rules.isComplete(votes.accepted().size(), promise.members().size())) {
      return durable.belongingTo(promise.cluster(), Set.of());
    }
    if (cluster != null && rules.mayJoin(promise)) {
      return durable.withdrawing(promise).belongingTo(cluster, votes.replacedBy(cluster));
    }
    if (rules.mayWithdraw(promise, votes.hasFailed(promise))) {
      return durable.withdrawing(promise);
    }
    return changed(voted(durable));
  }

  private @Nullable BootstrapState changed(BootstrapState next) {
    return next.equals(durable) ? null : next;
  }

  /** Accepts one of the plans that name this server, or proposes one, and refuses all others. */
  private BootstrapState voted(BootstrapState before) {
    BootstrapState state = before;
    List<BootstrapPlan> others = new ArrayList<>();
    for (KnownPeers.Contact each : peers.plansWith(settings.self())) {
      BootstrapPlan plan = each.status().promise();
      if (plan == null || plan.equals(state.promise())) {
        continue;
      }
      boolean acceptable =
          state.hasCapacityFor(plan.proposer()) && votes.isAcceptable(plan, each, now);
      if (acceptable && rules.mayPromise(plan, state.promise(), state.refused(plan.proposer()))) {
        state = state.accepting(plan);
      } else {
        others.add(plan);
      }
    }
    if (state.promise() == null && state.hasCapacityFor(settings.self())) {
      BootstrapPlan own = proposer.plan(state, polling.haveAllBeenTried(), now);
      state = own == null ? state : state.accepting(own);
    }
    for (BootstrapPlan each : others) {
      boolean isNew = each.number() > state.refused(each.proposer());
      if (isNew && state.hasCapacityFor(each.proposer()) && !each.equals(before.promise())) {
        state = state.refusing(each.proposer(), each.number());
      }
    }
    return state;
  }

  private List<PeerQuery> queries(boolean changed) {
    BootstrapPlan promise = durable.promise();
    if (durable.cluster() == null) {
      polling.retain(peersToPoll());
    } else if (changed && promise != null) {
      // Tells the other members at once that the cluster is formed.
      polling.retain(addresses(promise));
    } else {
      polling.slowDown();
    }
    if (changed) {
      polling.pollNow(now);
    } else if (proposer.hasEnoughCandidates(durable, now)) {
      polling.pollSoon(now);
    }
    List<String> due = polling.due(now);
    if (due.isEmpty()) {
      return List.of();
    }
    PeerStatus ownStatus = ownStatus();
    return due.stream().map(address -> new PeerQuery(address, ownStatus)).toList();
  }

  private List<String> addresses(BootstrapPlan promise) {
    return promise.members().stream()
        .map(Member::address)
        .filter(each -> !each.equals(settings.address()))
        .toList();
  }

  private List<String> peersToPoll() {
    List<String> others = new ArrayList<>(peers.addresses(each -> proposer.isPeer(each, now)));
    BootstrapPlan promise = durable.promise();
    if (promise != null) {
      others.addAll(addresses(promise));
    }
    others.remove(settings.address());
    return others;
  }

  /** What this server tells others about itself. */
  public PeerStatus ownStatus() {
    return new PeerStatus(
        settings.self(),
        settings.seed(),
        settings.address(),
        settings.datacenter(),
        settings.expect(),
        durable.cluster(),
        durable.promise(),
        durable.refused(),
        votes.accepted(durable.promise()),
        durable.replaces());
  }

  private @Nullable FormedCluster formed() {
    UUID cluster = durable.cluster();
    if (cluster == null || reported || durable.replacedBy() != null) {
      return null;
    }
    reported = true;
    BootstrapPlan plan = durable.promise();
    return new FormedCluster(cluster, plan == null ? Configuration.NONE : plan.configuration());
  }

  /**
   * The existing cluster that this server may join. If there are several, an operator must choose.
   */
  private @Nullable JoinableCluster joinable() {
    Map<UUID, PeerStatus> clusters = peers.clusters(settings.datacenter());
    if (durable.cluster() != null || !rules.mayJoin(durable.promise()) || clusters.size() != 1) {
      return null;
    }
    Map.Entry<UUID, PeerStatus> only = clusters.entrySet().iterator().next();
    return new JoinableCluster(only.getKey(), only.getValue().address());
  }

  private String line() {
    if (now < nextLineAt) {
      return "";
    }
    nextLineAt = now + LINE_NANOS;
    UUID cluster = durable.cluster();
    return cluster == null ? statusText() : report.otherClusters(cluster, now);
  }

  private long wakeAt() {
    long next = polling.nextAt();
    if (durable.cluster() != null) {
      return next;
    }
    next = Math.min(next, nextLineAt);
    next = storeAfter > now ? Math.min(next, storeAfter) : next;
    return Math.min(next, proposer.nextAt(now));
  }
}
