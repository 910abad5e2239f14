package io.discovery.catalog.leader;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.RefusedFailure;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the machines whose reported health cannot be believed: gossip reaches their agents, but the
 * writes do not arrive; or gossip has never reached them, and they have stopped calling.
 */
final class DoubtSurvey {
  /** The time between two searches for doubts. The servers' answers name all agents. */
  private static final long INTERVAL_NANOS = Duration.ofSeconds(15).toNanos();

  /** While gossip works, a silence is a doubt once it is longer than a restart of the servers. */
  private static final Duration SILENCE = Duration.ofSeconds(45);

  private static final Duration SILENCE_PER_NODE = Duration.ofMillis(30);

  SortedMap<String, Doubt> doubts = Collections.emptySortedMap();
  Set<RefusedFailure> failures = Set.of();
  long dueAt;

  /** Whether {@link #healthOfLiving} has given a warning in this step. */
  boolean warns;

  private final String serverService;

  /** The agents that the last survey did not hear, with the time from which that is a doubt. */
  private Map<String, Long> silentFrom = Map.of();

  /** Agents without a health from gossip, with the time of the last survey that heard them. */
  private final Map<String, Long> unjoined = new HashMap<>();

  /** The first survey is due at once if an earlier leader has left doubts. */
  DoubtSurvey(long now, Registry registry, String serverService) {
    this.serverService = serverService;
    boolean inherits = registry.nodes().values().stream().anyMatch(SerfHealth::isUnknown);
    dueAt = inherits ? now : now + INTERVAL_NANOS;
  }

  void runIfDue(Observation seen) {
    if (seen.now >= dueAt) {
      dueAt = seen.now + INTERVAL_NANOS;
      findDoubts(seen);
      findUnjoined(seen);
    }
  }

  /** Finds the running machines whose writes do not arrive. */
  private void findDoubts(Observation seen) {
    Set<String> members = Observation.names(seen.alive);
    Map<String, Long> silent = new HashMap<>();
    SortedMap<String, Doubt> doubts = new TreeMap<>();
    Set<RefusedFailure> failures = new HashSet<>(seen.contacts.failures());
    for (Map.Entry<String, NodeEntry> each : seen.registry.nodes().entrySet()) {
      String name = each.getKey();
      NodeEntry node = each.getValue();
      if (!runsClientAgent(node, members.contains(name))) {
        continue;
      }
      Doubt doubt = seen.contacts.doubt(name, node.node().value().id());
      if (!seen.hasCalled(name)) {
        long grace = SerfHealth.isUnknown(node) ? 0 : seen.grace(SILENCE, SILENCE_PER_NODE);
        long from = silentFrom.getOrDefault(name, seen.now + grace);
        silent.put(name, from);
        doubt = doubt == null && seen.now >= from ? Doubt.SILENT : doubt;
      }
      if (doubt != null) {
        doubts.put(name, doubt);
      }
      if (isSilence(doubt)) {
        // The failure is the last that is known.
        RefusedFailure.checksOn(node)
            .forEach(it -> failures.add(new RefusedFailure(name, it.serviceId())));
      }
    }
    failures.removeIf(each -> !doubts.containsKey(each.node()));
    this.failures = failures;
    silentFrom = silent;
    this.doubts = Collections.unmodifiableSortedMap(doubts);
  }

  /** A node that is copied from Consul may have {@code serfHealth} too, but no agent here. */
  private boolean runsClientAgent(NodeEntry node, boolean member) {
    CheckStatus health = Reconciliation.health(node);
    return health != null
        && health != CheckStatus.CRITICAL
        && !node.services().containsKey(serverService)
        && (member || hasCheckOfAgent(node));
  }

  private static boolean hasCheckOfAgent(NodeEntry node) {
    return node.checks().values().stream()
        .anyMatch(each -> each.value().definitionDigest() != Check.NO_DEFINITION);
  }

  private void findUnjoined(Observation seen) {
    unjoined.keySet().retainAll(seen.registry.nodes().keySet());
    seen.registry
        .nodes()
        .forEach((name, node) -> {
          if (Reconciliation.health(node) != null || node.node().value().id().isEmpty()) {
            unjoined.remove(name);
          } else if (seen.hasCalled(name)) {
            unjoined.put(name, seen.now);
          } else if (hasCheckOfAgent(node)) {
            unjoined.putIfAbsent(name, seen.now);
          }
        });
  }

  boolean isUnheard(Observation seen, String name) {
    if (seen.hasCalled(name)) {
      unjoined.replace(name, seen.now);
      return false;
    }
    return SerfHealth.of(seen.registry.findNode(name)) == SerfHealth.UNHEARD
        || (seen.hasContacts()
            && seen.now - unjoined.getOrDefault(name, seen.now)
                > seen.grace(SILENCE, SILENCE_PER_NODE));
  }

  /** Returns what gives the state of each agent that gossip reaches, for one step. */
  Function<String, SerfHealth> healthOfLiving(Observation seen) {
    warns = false;
    PassingPools pools = new PassingPools(seen.registry, this::isUnknown);
    boolean fewUnheard =
        seen.areFew(doubts.values().stream().filter(DoubtSurvey::isSilence).count());
    return name -> {
      NodeEntry node = isUnknown(name) ? seen.registry.findNode(name) : null;
      if (node == null) {
        return SerfHealth.ALIVE;
      }
      if ((fewUnheard || doubts.get(name) == Doubt.OUTDATED) && pools.canSpare(node)) {
        warns = true;
        return SerfHealth.UNKNOWN;
      }
      return SerfHealth.UNKNOWN_NEEDED;
    };
  }

  private boolean isUnknown(String name) {
    return doubts.getOrDefault(name, Doubt.REFUSED) != Doubt.REFUSED;
  }

  private static boolean isSilence(@Nullable Doubt doubt) {
    return doubt == Doubt.SILENT || doubt == Doubt.STALLING;
  }
}
