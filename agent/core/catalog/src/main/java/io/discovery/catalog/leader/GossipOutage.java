package io.discovery.catalog.leader;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a fault of gossip from failed machines. An agent that gossip has given up, but that still
 * calls a server, is either behind a firewall of its own, which may block its services, too; or
 * gossip is blocked for many, and their services are fine. In the second case they stay in DNS.
 * Belongs to one thread.
 */
public final class GossipOutage {

  /** While {@link #isActive}, the time between two steps, ns. */
  public static final long STEP_NANOS = Duration.ofSeconds(1).toNanos();

  /** An agent that stays has this long to find another server, ns. */
  static final long SILENCE_NANOS = Duration.ofSeconds(5).toNanos();

  /** It has this much longer for each node, because all agents of a server move at once, ns. */
  private static final long HANDSHAKE_NANOS = Duration.ofMillis(10).toNanos();

  /** An agent that was out of DNS counts after this time, ns. One that boots has joined by then. */
  static final long RETURN_NANOS = Duration.ofSeconds(15).toNanos();

  private static final int MANY = 2;

  /** If more than a tenth of the agents fall silent at once, a server has not reported its own. */
  private static final int FEW_SHARE = 10;

  /** After an outage, suspicions from its time still turn into failures for this long, ns. */
  static final long AFTERMATH_NANOS = Duration.ofMinutes(1).toNanos();

  private final Map<String, Long> countsFrom = new HashMap<>();
  private final Map<String, Long> silentSince = new HashMap<>();

  /** Agents that gossip counts as alive, with the time since when they call no server. */
  private final Map<String, Long> unheardSince = new HashMap<>();

  /** Those of them that count as failed. */
  private final Set<String> givenUp = new HashSet<>();

  private long aftermathUntil = Long.MIN_VALUE;

  /** Whether a node stays although gossip does not reach its agent. */
  public static boolean isKept(@Nullable NodeEntry node) {
    return SerfHealth.isWithoutGossip(node);
  }

  /**
   * Makes a step of the reconciliation with what the servers hear.
   *
   * @param heard the folded names or ids of the agents that have called a server within the last
   *     seconds. It is asked only if gossip may be wrong
   * @param isolated whether gossip reaches none of the other members either. Gossip gives them up
   *     one by one, so it is asked for the first
   */
  public Reconciliation.Output reconcile(
      long now,
      Reconciliation reconciliation,
      Reconciliation.Input input,
      Supplier<Set<String>> heard,
      BooleanSupplier isolated) {
    Registry registry = input.snapshot().registry();
    if (registry.nodes().values().stream().anyMatch(GossipOutage::isKept)) {
      aftermathUntil = now + AFTERMATH_NANOS;
    }
    if (now >= aftermathUntil) {
      unheardSince.clear();
      givenUp.clear();
      return reconciliation.step(
          now,
          input,
          failed ->
              kept(now, registry, failed, failed.isEmpty() ? Set.of() : heard.get(), isolated));
    }
    Set<String> callers = heard.get();
    List<Agent> overdue = overdue(now, input, callers);
    if (!overdue.isEmpty() && isolated.getAsBoolean()) {
      // That question took seconds.
      Set<String> since = heard.get();
      overdue.stream()
          .filter(each -> !isAmong(since, each))
          .forEach(each -> givenUp.add(each.name()));
    }
    List<Agent> agents =
        input.agents().stream()
            .map(
                each ->
                    givenUp.contains(each.name()) || hasReturned(each, registry, callers)
                        ? new Agent(each.name(), each.id(), each.address(), MemberStatus.FAILED)
                        : each)
            .toList();
    return reconciliation.step(
        now,
        new Reconciliation.Input(
            input.leads(), input.snapshot(), input.self(), agents, input.all()),
        failed -> kept(now, registry, failed, callers, isolated));
  }

  /**
   * Returns the agents that gossip counts as alive, but that have stopped calling. Isolated gossip
   * takes eight seconds for each member, and would reach a dead one among hundreds only after an
   * hour.
   */
  private List<Agent> overdue(long now, Reconciliation.Input input, Set<String> callers) {
    Registry registry = input.snapshot().registry();
    List<Agent> alive =
        input.agents().stream().filter(each -> each.memberStatus() == MemberStatus.ALIVE).toList();
    List<Agent> unheard = alive.stream().filter(each -> !isAmong(callers, each)).toList();
    Set<String> names = unheard.stream().map(Agent::name).collect(Collectors.toSet());
    unheardSince.keySet().retainAll(names);
    givenUp.retainAll(names);
    boolean few = names.size() - givenUp.size() <= Math.max(1, alive.size() / FEW_SHARE);
    List<Agent> overdue = new ArrayList<>();
    for (Agent each : unheard) {
      boolean out = Reconciliation.health(registry.findNode(each.name())) == CheckStatus.CRITICAL;
      long silent = now - unheardSince.computeIfAbsent(each.name(), _ -> now);
      if (few && out) {
        // An earlier leader has given it up.
        givenUp.add(each.name());
      } else if (few && silent >= silenceNanos(registry)) {
        overdue.add(each);
        unheardSince.remove(each.name());
      }
    }
    return overdue;
  }

  /** Whether an agent that had left runs again, which gossip cannot tell. */
  private static boolean hasReturned(Agent agent, Registry registry, Set<String> callers) {
    return agent.memberStatus() == MemberStatus.LEFT
        && (isAmong(callers, agent) || isKept(registry.findNode(agent.name())));
  }

  private static boolean isAmong(Set<String> callers, Agent agent) {
    return callers.contains(agent.id()) || callers.contains(FoldedNames.fold(agent.name()));
  }

  private static long silenceNanos(Registry registry) {
    return SILENCE_NANOS + registry.nodes().size() * HANDSHAKE_NANOS;
  }

  /** Returns those of the failed agents that stay. All names are folded. */
  private Set<String> kept(
      long now,
      Registry registry,
      Set<String> failed,
      Set<String> callers,
      BooleanSupplier isolated) {
    Set<String> heard = new HashSet<>();
    for (String name : failed) {
      NodeEntry node = registry.findNode(name);
      if (node != null && (callers.contains(name) || callers.contains(node.node().value().id()))) {
        heard.add(name);
      }
    }
    countsFrom.keySet().retainAll(heard);
    silentSince
        .keySet()
        .removeIf(
            name ->
                !failed.contains(name)
                    || heard.contains(name)
                    || !mayChangeServer(now, registry.findNode(name)));
    Set<String> running = new HashSet<>();

    boolean answered = false;
    for (String name : failed) {
      NodeEntry node = registry.findNode(name);
      boolean passing = isInDns(now, node);
      boolean runs =
          heard.contains(name)
              ? now >= countsFrom.computeIfAbsent(name, _ -> passing ? now : now + RETURN_NANOS)
              : mayChangeServer(now, node)
                  && now - silentSince.computeIfAbsent(name, _ -> now) < silenceNanos(registry);
      if (runs) {
        running.add(name);

        answered |= passing;
      }
    }
    // After the repair the agents return one by one, and the last one is no single failure.
    return now < aftermathUntil || running.size() >= MANY || (answered && isolated.getAsBoolean())
        ? running
        : Set.of();
  }

  /** During an outage, an agent that was shut down registers its node again without a health. */
  private boolean isInDns(long now, @Nullable NodeEntry node) {
    CheckStatus health = Reconciliation.health(node);
    return health == CheckStatus.PASSING || (health == null && now < aftermathUntil);
  }

  /**
   * Whether a silent agent gets time to find another server. It need not be marked as kept: each
   * server's gossip gives up the agents in another order, so a new leader has other failed ones.
   */
  private boolean mayChangeServer(long now, @Nullable NodeEntry node) {
    return isKept(node)
        || (now < aftermathUntil
            && node != null
            && isInDns(now, node)
            && !givenUp.contains(node.node().value().name()));
  }

  /** Whether the result may change without a change of the members. */
  public boolean isActive() {
    return !countsFrom.isEmpty()
        || !silentSince.isEmpty()
        || !unheardSince.isEmpty()
        || !givenUp.isEmpty();
  }
}
