package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Member;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this server proposes a plan, and with which members. Safety does not depend on it:
 * whatever is proposed, the promises decide.
 */
final class PlanProposer {
  /**
   * A server that sent a message within this time counts as running, ns: two of the longest pauses
   * between queries.
   */
  static final long REACHABLE_NANOS = 10_000_000_000L;

  /**
   * The members of a new plan must have sent a message within this time, ns. A plan with a server
   * that is lost for ever needs an operator, so the time in which a loss can go unnoticed must be
   * short.
   */
  static final long RECENT_NANOS = 3_000_000_000L;

  /**
   * Waiting time for each server with a lower id that could propose and does not, ns. It may not
   * reach the other servers.
   */
  static final long TURN_NANOS = 10_000_000_000L;

  /**
   * Longest pause after the first refusal of a plan of this server, ns; it doubles with each
   * further one.
   */
  private static final long FIRST_BACK_OFF_NANOS = 1_000_000_000L;

  private static final int MAX_DOUBLINGS = 4;
  private static final long NOT_ENOUGH = -1;

  private final Settings settings;
  private final KnownPeers peers;
  private final SplittableRandom random;
  private long enoughSince = NOT_ENOUGH;
  private long notBefore;
  private int refusals;

  PlanProposer(Settings settings, KnownPeers peers, SplittableRandom random) {
    this.settings = settings;
    this.peers = peers;
    this.random = random;
  }

  /** Called when a plan of this server was refused. */
  void backOff(long now) {
    refusals = Math.min(refusals + 1, MAX_DOUBLINGS);
    long most = FIRST_BACK_OFF_NANOS << refusals;
    notBefore = now + most / 4 + random.nextLong(most - most / 4);
  }

  /** Whether this is a running server without a cluster that has the same settings. */
  boolean isPeer(KnownPeers.Contact each, long now) {
    PeerStatus status = each.status();
    return now - each.at() <= REACHABLE_NANOS
        && status.cluster() == null
        && status.expect() == settings.expect()
        && status.datacenter().equals(settings.datacenter());
  }

  /** The servers that could form a cluster with this one. */
  List<KnownPeers.Contact> candidates(long now) {
    return peers.all(each -> isCandidate(each, now));
  }

  private boolean isCandidate(KnownPeers.Contact each, long now) {
    return isPeer(each, now)
        && each.status().promise() == null
        && !each.status().address().equals(settings.address())
        && !peers.isDuplicated(each.status().self(), now);
  }

  /**
   * The plan that this server proposes now; null if none.
   *
   * @param allTried whether each address was tried: an untried one may belong to a member of a
   *     cluster
   */
  @Nullable BootstrapPlan plan(BootstrapState state, boolean allTried, long now) {
    int others = settings.expect() - 1;
    if (settings.expect() == 0
        || !allTried
        || peers.count(each -> isCandidate(each, now)) < others
        || !peers.clusters(settings.datacenter()).isEmpty()
        || peers.isDuplicated(settings.self(), now)) {
      enoughSince = NOT_ENOUGH;
      return null;
    }
    if (enoughSince == NOT_ENOUGH) {
      enoughSince = now;
    }
    List<KnownPeers.Contact> candidates = candidates(now);
    List<KnownPeers.Contact> chosen = candidates.subList(0, others);
    boolean recent = chosen.stream().allMatch(each -> now - each.at() <= RECENT_NANOS);
    return recent && now >= turnAt(candidates) ? with(chosen, state) : null;
  }

  /** Time at which this server may propose; the lowest id proposes at once. */
  private long turnAt(List<KnownPeers.Contact> candidates) {
    long lower =
        candidates.stream()
            .filter(each -> each.status().self().compareTo(settings.self()) < 0)
            .count();
    return Math.max(notBefore, enoughSince + lower * TURN_NANOS);
  }

  private BootstrapPlan with(List<KnownPeers.Contact> chosen, BootstrapState state) {
    List<Member> members = new ArrayList<>();
    members.add(voter(settings.self(), settings.address()));
    for (KnownPeers.Contact each : chosen) {
      members.add(voter(each.status().self(), each.status().address()));
    }
    long number = state.refused(settings.self()) + 1;
    return new BootstrapPlan(settings.self(), number, cluster(number), members);
  }

  private static Member voter(UUID id, String address) {
    return new Member(id, address, Member.Suffrage.VOTER);
  }

  /**
   * A unique id, derived from server and number. A random part makes it unique among copies of a
   * data directory.
   */
  private UUID cluster(long number) {
    ByteBuffer name = ByteBuffer.allocate(4 * Long.BYTES);
    name.putLong(settings.self().getMostSignificantBits());
    name.putLong(settings.self().getLeastSignificantBits());
    name.putLong(number).putLong(random.nextLong());
    return UUID.nameUUIDFromBytes(name.array());
  }

  /** Whether enough servers are running, so that they should exchange messages often. */
  boolean hasEnoughCandidates(BootstrapState state, long now) {
    return settings.expect() > 0
        && state.cluster() == null
        && state.promise() == null
        && peers.count(each -> isCandidate(each, now)) >= settings.expect() - 1;
  }

  /** Time at which it may propose a plan that it may not propose yet. */
  long nextAt(long now) {
    if (enoughSince == NOT_ENOUGH) {
      return Output.NEVER;
    }
    long turn = turnAt(candidates(now));
    return turn > now ? turn : Output.NEVER;
  }
}
