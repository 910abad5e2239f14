package io.discovery.rolling.part;

import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.rolling.part.RollingCommands.Decision;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What a {@link RestartBudget} depends on besides the instances, the turns and the pauses. The keys
 * are folded names, the times are cluster times.
 *
 * @param allowances by service; the empty name stands for all
 * @param stopped by node; from feature level 13 on, the record of expected instances has them
 * @param repairs by service: when a failed turn of Puppet last ended
 * @param departures by node
 * @param acceptances by service
 */
public record BudgetState(
    PSortedMap<String, Allowance> allowances,
    PSortedMap<String, Stopped> stopped,
    PSortedMap<String, Long> repairs,
    PSortedMap<String, Departures.Departure> departures,
    PSortedMap<String, Acceptance> acceptances) {
  static final BudgetState EMPTY =
      new BudgetState(
          TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

  /** How long the instances of a stopped agent count: enough for a reboot or a small repair, ms. */
  static final long STOPPED_MILLIS = 3_600_000;

  /** An agent that stops leaves within this time, ms. A later removal has another reason. */
  private static final long LEAVING_MILLIS = 60_000;

  /** Most services whose last repair is known; the oldest one is forgotten. */
  private static final int MAX_REPAIRS = 4096;

  /** An operator accepts an outage of a service until that time. */
  public record Allowance(Decision decision, long untilMillis) {}

  /**
   * An agent that a signal has stopped. Its node leaves the catalog, but is expected back.
   *
   * @param instances names of its services, by the ids of the instances that are not back yet
   * @param left whether the node has left the catalog
   */
  public record Stopped(
      String node, SortedMap<String, String> instances, long sinceMillis, boolean left) {
    public Stopped {
      instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    }

    boolean isExpired(long now) {
      return now - sinceMillis >= (left ? STOPPED_MILLIS : LEAVING_MILLIS);
    }
  }

  /** The allowance that applies to a service at that time. */
  public @Nullable Allowance allowanceOf(String service, long now) {
    Allowance own = allowances.get(FoldedNames.fold(service));
    Allowance found = own == null || own.untilMillis() <= now ? allowances.get("") : own;
    return found == null || found.untilMillis() <= now ? null : found;
  }

  /** The doubts that fail no turn of a service at that time. */
  public List<Doubt> accepted(String service, long now) {
    Acceptance found = acceptances.get(FoldedNames.fold(service));
    return found == null || found.untilMillis() <= now ? List.of() : found.doubts();
  }

  /** The doubts that are accepted for any service of a turn, which share their program. */
  public List<Doubt> acceptedFor(Turn turn, long now) {
    return turn.instances().values().stream().flatMap(it -> accepted(it, now).stream()).toList();
  }

  BudgetState withAcceptances(PSortedMap<String, Acceptance> others) {
    return new BudgetState(allowances, stopped, repairs, departures, others);
  }

  BudgetState accepting(Acceptance one) {
    return withAcceptances(acceptances.plus(FoldedNames.fold(one.decision().service()), one));
  }

  BudgetState withDepartures(PSortedMap<String, Departures.Departure> others) {
    return new BudgetState(allowances, stopped, repairs, others, acceptances);
  }

  BudgetState plus(Allowance allowance) {
    return withAllowances(
        allowances.plus(FoldedNames.fold(allowance.decision().service()), allowance));
  }

  BudgetState withAllowances(PSortedMap<String, Allowance> others) {
    return new BudgetState(others, stopped, repairs, departures, acceptances);
  }

  BudgetState plus(Stopped agent) {
    return new BudgetState(
        allowances,
        stopped.plus(FoldedNames.fold(agent.node()), agent),
        repairs,
        departures,
        acceptances);
  }

  BudgetState withoutStopped(String node) {
    return new BudgetState(
        allowances, stopped.minus(FoldedNames.fold(node)), repairs, departures, acceptances);
  }

  BudgetState repaired(String service, long now) {
    PSortedMap<String, Long> next = repairs.plus(FoldedNames.fold(service), now);
    if (next.size() > MAX_REPAIRS) {
      next = next.minus(Collections.min(next.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    return new BudgetState(allowances, stopped, next, departures, acceptances);
  }

  /**
   * Follows a change of a node: notes that it has left, and forgets the instances that are back.
   */
  BudgetState following(String name, @Nullable NodeEntry node, long now) {
    Stopped old = stopped.get(FoldedNames.fold(name));
    if (old == null || (node != null && !old.left())) {
      return this;
    }
    SortedMap<String, String> missing = new TreeMap<>(old.instances());
    if (node != null) {
      missing.keySet().removeAll(node.services().keySet());
    }
    return missing.isEmpty() || old.isExpired(now)
        ? withoutStopped(name)
        : plus(new Stopped(old.node(), missing, old.sinceMillis(), true));
  }

  BudgetState withoutExpired(long now) {
    BudgetState next = this;
    for (Stopped each : stopped.values()) {
      next = each.isExpired(now) ? next.withoutStopped(each.node()) : next;
    }
    for (Map.Entry<String, Allowance> each : allowances.entrySet()) {
      if (each.getValue().untilMillis() <= now) {
        next = next.withAllowances(next.allowances().minus(each.getKey()));
      }
    }
    for (Map.Entry<String, Acceptance> each : acceptances.entrySet()) {
      if (each.getValue().untilMillis() <= now) {
        next = next.withAcceptances(next.acceptances().minus(each.getKey()));
      }
    }
    return next;
  }
}
