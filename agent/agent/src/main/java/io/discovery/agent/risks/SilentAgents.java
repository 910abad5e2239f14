package io.discovery.agent.risks;

import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the machines that gossip reaches, but whose agents call no server. The results of their
 * checks do not arrive, their DNS answers grow old, and they cannot report that themselves. Belongs
 * to one thread.
 */
final class SilentAgents {
  /** Longer than a restart, or the move to another server. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(45).toNanos();

  /**
   * The silence may be this much longer for each node, as all agents connect anew after a restart
   * of the servers.
   */
  private static final long HANDSHAKE_NANOS = Duration.ofMillis(30).toNanos();

  /** Pause between two questions to the other servers, whose answers name all agents. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(15).toNanos();

  private final Lasting silence = new Lasting();
  private List<String> found = List.of();
  private long askAt;
  private final String serverService;
  private final Supplier<Set<String>> members;

  /**
   * @param serverService marks the servers, which have a risk of their own
   * @param members returns the folded names of the living members of gossip
   */
  SilentAgents(String serverService, Supplier<Set<String>> members) {
    this.members = members;
    this.serverService = serverService;
  }

  /**
   * Returns their node names, sorted.
   *
   * @param heard returns the ids and folded names of the agents that have called lately
   */
  List<String> step(long now, boolean leads, Snapshot state, Supplier<Set<String>> heard) {
    // Older servers do not tell whom they hear.
    if (!leads || state.featureLevel() < FeatureLevel.RISKS) {
      found = silence.step(now, List.of(), 0);
    } else if (now >= askAt) {
      askAt = now + PAUSE_NANOS;
      compare(now, state.registry(), heard.get());
    }
    return found;
  }

  private void compare(long now, Registry registry, Set<String> heard) {
    Set<String> living = members.get();
    List<String> silent =
        registry.nodes().entrySet().stream()
            .filter(
                each ->
                    !heard.contains(each.getKey())
                        && !heard.contains(each.getValue().node().value().id())
                        && isClientAgent(each.getValue(), living.contains(each.getKey())))
            .map(Map.Entry::getKey)
            .toList();
    found = silence.step(now, silent, SILENCE_NANOS + registry.nodes().size() * HANDSHAKE_NANOS);
  }

  /** A node that is mirrored from Consul has {@code serfHealth} too, but no agent here. */
  private boolean isClientAgent(NodeEntry node, boolean member) {
    Versioned<Check> alive = node.checks().get(Check.SERF_HEALTH);
    return alive != null
        && !node.services().containsKey(serverService)
        && alive.value().status() == CheckStatus.PASSING
        && (member
            || node.checks().values().stream()
                .anyMatch(each -> each.value().definitionDigest() != Check.NO_DEFINITION));
  }
}
