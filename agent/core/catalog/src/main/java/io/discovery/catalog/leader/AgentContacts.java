package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.RefusedFailure;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;

/**
 * One server's evidence for {@link HealthTrust}: the calls of client agents, and their refused
 * writes. Times are ns of a monotonic clock. Belongs to one thread.
 */
public final class AgentContacts {
  /**
   * A client agent calls every two seconds, or once in as many milliseconds as there are nodes.
   * This is less than gossip takes to give up a silent machine.
   */
  public static final Duration RECENT = Duration.ofMillis(3_500);

  private static final long RECENT_NANOS_PER_NODE = 1_500_000;

  /** Within this time an agent repeats a refused write, or its report of stalling connections. */
  private static final long REPEAT_NANOS = Duration.ofSeconds(30).toNanos();

  /** A reason outlasts the doubt that it explains, and the search through all servers. */
  private static final long REASON_NANOS = Duration.ofMinutes(1).toNanos();

  /** Refusals count after this time. A token that is being replaced is refused for a moment. */
  private static final long REFUSED_NANOS = Duration.ofSeconds(10).toNanos();

  /** Twice the client agents that a server accepts. */
  private static final int MAX_AGENTS = 10_000;

  /** An event that an agent keeps causing. */
  private record Series(String name, long countsFrom, long last) {}

  /** A reason for a refusal, with the time when it was last given. */
  private record Reason(String text, long last) {}

  private final SequencedMap<String, Reason> reasons = new LinkedHashMap<>();
  private final SequencedMap<UUID, Series> calls = new LinkedHashMap<>();
  private final Map<Doubt, SequencedMap<UUID, Series>> doubts = new EnumMap<>(Doubt.class);
  private final SequencedMap<RefusedFailure, Series> failures = new LinkedHashMap<>();

  /** Records the regular call of an agent. */
  public void called(long now, UUID agent, String name, boolean stalling, Registry registry) {
    if (!calls.containsKey(agent)) {
      inheritFailures(now, agent, name, registry);
    }
    add(calls, agent, name, now, 0);
    if (stalling) {
      add(series(Doubt.STALLING), agent, name, now, 0);
    }
  }

  /** The server that has refused them may be gone, and the agent needs time to repeat them here. */
  private void inheritFailures(long now, UUID agent, String name, Registry registry) {
    NodeEntry node = registry.findNode(name);
    for (Check each : node == null ? List.<Check>of() : RefusedFailure.checksOn(node)) {
      add(series(Doubt.OUTDATED), agent, name, now, 0);
      add(failures, new RefusedFailure(FoldedNames.fold(name), each.serviceId()), name, now, 0);
    }
  }

  /** Forgets the calls of an agent at once, because its process may have been killed. */
  public void disconnected(UUID agent) {
    calls.remove(agent);
  }

  /**
   * Records a refused write of an agent, if it concerns its own node. A refused new service casts
   * no doubt on the registered ones. Without any, nothing else would show the refusals.
   */
  public void refused(
      long now, UUID agent, String name, Command command, String why, Registry registry) {
    String target = target(command);
    NodeEntry node = registry.findNode(target);
    if (node == null
        || !(target.equalsIgnoreCase(name) || node.node().value().id().equals(agent.toString()))) {
      return;
    }
    if (worsens(command, node) || updates(command, node)) {
      explain(now, FoldedNames.fold(target), why);
    }
    if (worsens(command, node)) {
      add(series(Doubt.OUTDATED), agent, name, now, REFUSED_NANOS);
      for (String id : node.services().keySet()) {
        if (withdraws(command, id)) {
          add(failures, new RefusedFailure(FoldedNames.fold(target), id), name, now, REFUSED_NANOS);
        }
      }
    }
    if (updates(command, node)) {
      add(series(Doubt.REFUSED), agent, name, now, REFUSED_NANOS);
    }
  }

  /** Records that the machine of a node may not connect or call. Other addresses do not count. */
  public void refusedAt(long now, String address, String why, Registry registry) {
    if (registry.nodeAt(address) != null) {
      explain(now, address, why);
    }
  }

  /** Of several reasons the first stays while it is given, because each change is a write. */
  private void explain(long now, String agent, String why) {
    String text =
        why.substring(0, Math.min(why.length(), SerfHealth.MAX_REFUSAL))
            .replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    Reason old = reasons.get(agent);
    if (old == null || old.text().equals(text) || now - old.last() > REPEAT_NANOS) {
      reasons.putLast(agent, new Reason(text, now));
    }
    if (reasons.size() > MAX_AGENTS) {
      reasons.pollFirstEntry();
    }
  }

  private static String target(Command command) {
    return switch (command) {
      case Command.Register c -> c.node().name();
      case Command.DeregisterService c -> c.node();
      case Command.DeregisterCheck c -> c.node();
      default -> "";
    };
  }

  private static boolean worsens(Command command, NodeEntry node) {
    return command instanceof Command.Register c
        ? c.checks().stream().anyMatch(each -> isWorse(each, node))
        : command instanceof Command.DeregisterService gone
            && node.services().containsKey(gone.serviceId());
  }

  private static boolean withdraws(Command command, String serviceId) {
    return command instanceof Command.Register c
        ? c.checks().stream()
            .filter(each -> each.status() == CheckStatus.CRITICAL)
            .anyMatch(each -> each.serviceId().isEmpty() || each.serviceId().equals(serviceId))
        : command instanceof Command.DeregisterService gone && gone.serviceId().equals(serviceId);
  }

  private static boolean isWorse(Check check, NodeEntry node) {
    Versioned<Check> known = node.checks().get(check.id());
    CheckStatus shown = known == null ? CheckStatus.PASSING : known.value().status();
    return check.status().compareTo(shown) > 0
        && (check.serviceId().isEmpty() || node.services().containsKey(check.serviceId()));
  }

  private static boolean updates(Command command, NodeEntry node) {
    return command instanceof Command.Register c
        ? (node.services().isEmpty() && !c.services().isEmpty())
            || c.services().stream().anyMatch(each -> node.services().containsKey(each.id()))
            || c.checks().stream().anyMatch(each -> node.checks().containsKey(each.id()))
        : command instanceof Command.DeregisterCheck gone
            && node.checks().containsKey(gone.checkId());
  }

  private SequencedMap<UUID, Series> series(Doubt doubt) {
    return doubts.computeIfAbsent(doubt, _ -> new LinkedHashMap<>());
  }

  private static <K> void add(
      SequencedMap<K, Series> all, K key, String name, long now, long delay) {
    Series old = all.get(key);
    long from = old == null || now - old.last() > REPEAT_NANOS ? now + delay : old.countsFrom();
    all.putLast(key, new Series(FoldedNames.fold(name), from, now));
    if (all.size() > MAX_AGENTS) {
      all.pollFirstEntry();
    }
  }

  /**
   * Returns what is known now.
   *
   * @param self the name of this server
   * @param nodes their number in the catalog
   */
  public ContactReport report(long now, String self, int nodes) {
    Set<String> callers =
        current(calls, now - Math.max(RECENT.toNanos(), nodes * RECENT_NANOS_PER_NODE));
    callers.add(FoldedNames.fold(self));
    Map<String, Doubt> found = new HashMap<>();
    doubts.forEach((doubt, all) ->
        current(all, now - REPEAT_NANOS).forEach(it -> found.putIfAbsent(it, doubt)));
    failures.values().removeIf(each -> each.last() < now - REPEAT_NANOS);
    Map<RefusedFailure, Series> lasting = new HashMap<>(failures);
    lasting.values().removeIf(each -> each.last() < each.countsFrom());
    reasons.values().removeIf(each -> each.last() < now - REASON_NANOS);
    Map<String, String> refusals = new HashMap<>();
    reasons.forEach((agent, reason) -> refusals.put(agent, reason.text()));
    return new ContactReport(callers, found, lasting.keySet(), refusals);
  }

  /** Drops the series that have ended, and returns the ids and names in those that count. */
  private static Set<String> current(Map<UUID, Series> all, long oldest) {
    all.values().removeIf(each -> each.last() < oldest);
    Set<String> agents = new HashSet<>();
    all.forEach((id, each) -> {
      if (each.last() >= each.countsFrom()) {
        agents.add(id.toString());
        agents.add(each.name());
      }
    });
    return agents;
  }
}
