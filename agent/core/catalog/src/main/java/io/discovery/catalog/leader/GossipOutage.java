package io.discovery.catalog.leader;

import io.discovery.catalog.leader.Evidence.Question;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FoldedNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Notices that gossip is blocked, and then judges the agents by their calls alone. */
final class GossipOutage {
  /** While gossip is blocked, an agent has this long to find another server. */
  private static final Duration MOVE = Duration.ofSeconds(5);

  private static final Duration MOVE_PER_NODE = Duration.ofMillis(10);

  /** An agent that was out of DNS counts after this time. One that boots has joined by then. */
  private static final long RETURN_NANOS = Duration.ofSeconds(15).toNanos();

  /** After an outage of gossip, suspicions from its time still turn into failures for this long. */
  private static final long AFTERMATH_NANOS = Duration.ofMinutes(1).toNanos();

  /** So many failed agents that still call are an outage of gossip. */
  private static final int MANY = 2;

  /** Failed agents that call, with the time from which they count as running. */
  private final Map<String, Long> countsFrom = new HashMap<>();

  /** Failed agents that have stopped calling during an outage. */
  private final Map<String, Long> movingSince = new HashMap<>();

  /** Living agents that have stopped calling during an outage. */
  private final Map<String, Long> unheardSince = new HashMap<>();

  /** Those of them that count as failed. */
  private final Set<String> givenUp = new HashSet<>();

  private long until = Long.MIN_VALUE;
  private boolean anyFailed;

  /** The outage lasts while the catalog shows it, so the next leader continues it. */
  void observe(Observation seen) {
    if (seen.registry.nodes().values().stream().anyMatch(SerfHealth::isWithoutGossip)) {
      until = seen.now + AFTERMATH_NANOS;
    }
  }

  boolean needsContacts(Observation seen) {
    return lasts(seen) || anyFailed;
  }

  private boolean lasts(Observation seen) {
    return seen.now < until;
  }

  boolean hasTimers() {
    return !countsFrom.isEmpty()
        || !movingSince.isEmpty()
        || !unheardSince.isEmpty()
        || !givenUp.isEmpty();
  }

  /** Returns the members, corrected by their calls during an outage of gossip. */
  List<Agent> members(Observation seen) {
    if (!lasts(seen)) {
      unheardSince.clear();
      givenUp.clear();
      return seen.input.agents();
    }
    giveUpUnheard(seen);
    return seen.input.agents().stream()
        .map(each ->
            givenUp.contains(FoldedNames.fold(each.name())) || hasReturned(seen, each)
                ? new Agent(each.name(), each.id(), each.address(), MemberStatus.FAILED)
                : each)
        .toList();
  }

  /**
   * Isolated gossip takes eight seconds for each member, and would reach a dead one among hundreds
   * only after an hour.
   */
  private void giveUpUnheard(Observation seen) {
    Set<String> unheard =
        Observation.names(seen.alive.stream().filter(each -> !seen.hasCalled(each)).toList());
    unheardSince.keySet().retainAll(unheard);
    givenUp.retainAll(unheard);
    boolean few = seen.areFew(unheard.size() - givenUp.size());
    for (String name : unheard) {
      long silent = seen.now - unheardSince.computeIfAbsent(name, _ -> seen.now);
      if (few && Reconciliation.health(seen.registry.findNode(name)) == CheckStatus.CRITICAL) {
        // An earlier leader has given it up.
        givenUp.add(name);
      } else if (few && silent >= seen.grace(MOVE, MOVE_PER_NODE)) {
        if (seen.askIsolated()) {
          givenUp.add(name);
        } else if (seen.question == null) {
          // Gossip works again. The next probe follows after the same time.
          unheardSince.remove(name);
        }
      }
    }
  }

  /** Whether an agent that had left runs again, which gossip cannot tell. */
  private boolean hasReturned(Observation seen, Agent agent) {
    return agent.memberStatus() == MemberStatus.LEFT
        && (seen.hasCalled(agent)
            || SerfHealth.isWithoutGossip(seen.registry.findNode(agent.name())));
  }

  /** See {@link Reconciliation.Verdicts}. */
  Set<String> kept(Observation seen, Set<String> failed) {
    anyFailed = !failed.isEmpty();
    if (anyFailed && !seen.hasContacts()) {
      seen.question = Question.CONTACTS;
      return Set.of();
    }
    countsFrom.keySet().removeIf(name -> !failed.contains(name) || !seen.hasCalled(name));
    movingSince
        .keySet()
        .removeIf(name -> !failed.contains(name) || seen.hasCalled(name) || !mayMove(seen, name));
    Set<String> running =
        failed.stream().filter(name -> runs(seen, name)).collect(Collectors.toSet());
    // Gossip gives up the members one by one, so the first one needs the probe. After the repair
    // they return one by one, and the last one is no single failure.
    return lasts(seen)
            || running.size() >= MANY
            || (running.stream().anyMatch(name -> isInDns(seen, name)) && seen.askIsolated())
        ? running
        : Set.of();
  }

  private boolean runs(Observation seen, String name) {
    if (seen.hasCalled(name)) {
      long from = isInDns(seen, name) ? seen.now : seen.now + RETURN_NANOS;
      return seen.now >= countsFrom.computeIfAbsent(name, _ -> from);
    }
    return mayMove(seen, name)
        && seen.now - movingSince.computeIfAbsent(name, _ -> seen.now)
            < seen.grace(MOVE, MOVE_PER_NODE);
  }

  /** During an outage, an agent that was shut down registers its node again without a health. */
  private boolean isInDns(Observation seen, String name) {
    CheckStatus health = Reconciliation.health(seen.registry.findNode(name));
    return health == null ? lasts(seen) : health != CheckStatus.CRITICAL;
  }

  /**
   * Whether a silent agent gets time to find another server. It need not be marked as kept: each
   * server's gossip gives up the agents in another order, so a new leader has other failed ones.
   */
  private boolean mayMove(Observation seen, String name) {
    return SerfHealth.isWithoutGossip(seen.registry.findNode(name))
        || (lasts(seen) && isInDns(seen, name) && !givenUp.contains(name));
  }
}
