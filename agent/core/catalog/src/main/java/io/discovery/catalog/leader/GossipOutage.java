package io.discovery.catalog.leader;

import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a fault of gossip from failed machines. An agent that gossip has given up, but that still
 * calls a server, is either behind a firewall of its own, which may block its services, too; or
 * gossip is blocked for many, and their services are fine. In the second case they stay in DNS.
 * Belongs to one thread.
 */
public final class GossipOutage {
  /**
   * The output of {@code serfHealth} for an agent that stays. The next leader continues from it.
   */
  public static final String OUTPUT = "Agent reaches the servers, but gossip does not reach it";

  /** While {@link #isActive}, the time between two steps, ns. */
  public static final long STEP_NANOS = Duration.ofSeconds(1).toNanos();

  /** An agent that stays has this long to find another server, ns. */
  static final long SILENCE_NANOS = Duration.ofSeconds(5).toNanos();

  /** It has this much longer for each node, because all agents of a server move at once, ns. */
  private static final long HANDSHAKE_NANOS = Duration.ofMillis(10).toNanos();

  /** An agent that was out of DNS counts after this time, ns. One that boots has joined by then. */
  static final long RETURN_NANOS = Duration.ofSeconds(15).toNanos();

  private static final int MANY = 2;

  private final Map<String, Long> countsFrom = new HashMap<>();
  private final Map<String, Long> silentSince = new HashMap<>();

  /** Whether a node stays although gossip does not reach its agent. */
  public static boolean isKept(@Nullable NodeEntry node) {
    Versioned<Check> check = node == null ? null : node.checks().get(Check.SERF_HEALTH);
    return check != null && check.value().output().equals(OUTPUT);
  }

  /**
   * Returns the agents that stay. All names are folded.
   *
   * @param failed those that gossip has given up
   * @param callers the names or ids of those that have called a server within the last seconds
   * @param isolated whether gossip reaches none of the other members either. Gossip gives them up
   *     one by one, so it is asked for the first
   */
  public Set<String> step(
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
                !failed.contains(name) || heard.contains(name) || !isKept(registry.findNode(name)));
    Set<String> running = new HashSet<>();
    boolean known = false;
    boolean answered = false;
    for (String name : failed) {
      NodeEntry node = registry.findNode(name);
      boolean passing = Reconciliation.health(node) == CheckStatus.PASSING;
      boolean runs =
          heard.contains(name)
              ? now >= countsFrom.computeIfAbsent(name, _ -> passing ? now : now + RETURN_NANOS)
              : isKept(node)
                  && now - silentSince.computeIfAbsent(name, _ -> now)
                      < SILENCE_NANOS + registry.nodes().size() * HANDSHAKE_NANOS;
      if (runs) {
        running.add(name);
        known |= isKept(node);
        answered |= passing;
      }
    }
    // After the repair the agents return one by one, and the last one is no single failure.
    return known || running.size() >= MANY || (answered && isolated.getAsBoolean())
        ? running
        : Set.of();
  }

  /** Whether the result may change without a change of the members. */
  public boolean isActive() {
    return !countsFrom.isEmpty() || !silentSince.isEmpty();
  }
}
