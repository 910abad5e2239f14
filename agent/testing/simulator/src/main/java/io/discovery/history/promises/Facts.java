package io.discovery.history.promises;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * What is true of a site with one guarded service, and since when. None of it comes from the
 * product: the test has caused it, or has read it from files and real requests.
 */
public final class Facts {
  /** The state of a machine's agent. */
  public enum Agent {
    RUNS,
    /** Planned: it restarts or has left, or its machine reboots. */
    STOPPED,
    /** Not planned: killed, without power, or refused by the servers. */
    FAILED
  }

  /** The state of a machine's instance of the service. */
  public enum Instance {
    WORKS,
    /** It works, but an operator has taken it out of DNS. */
    MAINTENANCE,
    /** Planned: it is not yet installed, restarts, or its machine is off or boots. */
    STOPPED,
    /** Not planned: its program has died, or cannot start with its files. */
    FAILED
  }

  /** A lasting state of the site that suspends a promise. */
  public enum Condition {
    PAUSED,
    SILENCED,
    /** A turn has failed, or its Puppet run was killed. That may send a message. */
    FAILED_TURN,
    /** No Puppet server answers, or Puppet is disabled on a machine. */
    NO_PUPPET,
    /** A server has left, and the failure of another leaves the remaining ones no majority. */
    NO_QUORUM,
    /** A fault that the other facts do not show, such as a broken network. Only promise 2 holds. */
    DISTURBED
  }

  /** A value, and the time of its last change. */
  record Since<T>(T value, long time) {}

  /** Long before the start of any clock, and far from an overflow. */
  static final long NEVER = Long.MIN_VALUE / 2;

  final Set<String> servers;
  final Map<String, Since<Agent>> agents = new LinkedHashMap<>();
  final Map<String, Since<Instance>> instances = new LinkedHashMap<>();
  final Map<String, Since<String>> files = new LinkedHashMap<>();
  final Map<String, Long> lastFailed = new HashMap<>();
  final Set<String> badCommits = new HashSet<>();

  /** The commits that were made during the present pause. */
  final Set<String> pausedCommits = new HashSet<>();

  /** The commit that the Puppet server has. */
  Since<String> head;

  /** The last change of any fact. */
  long changedAt;

  private final LongSupplier clock;
  private final Map<Condition, Since<Boolean>> conditions = new HashMap<>();
  private Since<Boolean> majority;
  private Since<Boolean> trouble = new Since<>(false, NEVER);

  /**
   * @param clock monotonic, in nanoseconds
   * @param servers the machines that should vote
   */
  public Facts(LongSupplier clock, List<String> servers) {
    this.clock = clock;
    this.servers = Set.copyOf(servers);
    changedAt = now();
    head = new Since<>("", changedAt);
    majority = new Since<>(false, changedAt);
  }

  public void agent(String machine, Agent state) {
    set(agents, machine, state);
  }

  public void instance(String machine, Instance state) {
    if (state == Instance.FAILED || is(instances, machine, Instance.FAILED)) {
      lastFailed.put(machine, now());
    }
    set(instances, machine, state);
  }

  public void condition(Condition condition, boolean holds) {
    if (holds || conditions.containsKey(condition)) {
      set(conditions, condition, holds);
    }
    if (!holds(Condition.PAUSED)) {
      pausedCommits.clear();
    }
  }

  /** The Puppet server has a new commit. A revert is a good one. */
  public void commit(String id, boolean good) {
    changedAt = now();
    head = new Since<>(id, changedAt);
    if (!good) {
      badCommits.add(id);
    }
    if (holds(Condition.PAUSED)) {
      pausedCommits.add(id);
    }
  }

  <K, T> void set(Map<K, Since<T>> facts, K key, T value) {
    Since<T> before = facts.get(key);
    if (before == null || !before.value().equals(value)) {
      changedAt = now();
      facts.put(key, new Since<>(value, changedAt));
      long running = servers.stream().filter(each -> is(agents, each, Agent.RUNS)).count();
      boolean hindered = holds(Condition.DISTURBED) || holds(Condition.NO_QUORUM);
      majority = next(majority, running * 2 > servers.size() && !hindered);
      trouble =
          next(
              trouble,
              !majority.value()
                  || holds(Condition.FAILED_TURN)
                  || agents.values().stream().anyMatch(each -> each.value() == Agent.FAILED)
                  || instances.values().stream().anyMatch(each -> each.value() == Instance.FAILED));
    }
  }

  private Since<Boolean> next(Since<Boolean> before, boolean value) {
    return before.value() == value ? before : new Since<>(value, now());
  }

  long now() {
    return clock.getAsLong();
  }

  boolean isOlder(long time, Duration limit) {
    return now() - time > limit.toNanos();
  }

  static <T> boolean is(Map<String, Since<T>> facts, String machine, T value) {
    Since<T> fact = facts.get(machine);
    return fact != null && fact.value().equals(value);
  }

  /** Whether the fact has held for that long, and a majority of the servers has run meanwhile. */
  <T> boolean lasts(Map<String, Since<T>> facts, String machine, T value, Duration limit) {
    Since<T> fact = facts.get(machine);
    return fact != null
        && fact.value().equals(value)
        && isOlder(fact.time(), limit)
        && hasMajority(limit);
  }

  public boolean holds(Condition condition) {
    Since<Boolean> fact = conditions.get(condition);
    return fact != null && fact.value();
  }

  boolean isFreeOf(Condition condition, Duration limit) {
    return endedBefore(conditions.getOrDefault(condition, new Since<>(false, NEVER)), limit);
  }

  boolean hasMajority(Duration limit) {
    return majority.value() && isOlder(majority.time(), limit);
  }

  /** Whether for that long nothing has failed, and a majority of the servers has run. */
  boolean onlyPlanned(Duration limit) {
    return endedBefore(trouble, limit);
  }

  private boolean endedBefore(Since<Boolean> fact, Duration limit) {
    return !fact.value() && isOlder(fact.time(), limit);
  }
}
