package io.discovery.simulator.bootstrap;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * Counts what happened in the runs. A simulation in which the expected faults did not occur proves
 * nothing.
 */
public final class BootstrapCoverage {
  /** The counters. */
  public enum Counter {
    /** Simulation runs. */
    RUNS,
    /** Simulated events. */
    EVENTS,
    /** Simulated time, ms. */
    MILLIS,
    /** Starts of server processes. */
    STARTS,
    /** Processes that were killed. */
    KILLS,
    /** Machines that lost power. */
    POWER_LOSSES,
    /** Processes that ended between two effects, or within a write. */
    CRASHES_IN_AN_EFFECT,
    /** Machines that lost their data and returned as new servers. */
    WIPES,
    /** Those whose server had accepted a plan. */
    WIPES_OF_ACCEPTED_PLANS,
    /** Changes of the connections between machines. */
    CUTS,
    /** Old queries that were delivered again. */
    REPLAYS,
    /** Writes that were refused because a disk was full. */
    REFUSED_BY_FULL_DISK,
    /** Plans that a server accepted. */
    ACCEPTED_PLANS,
    /** Accepted plans that a server released. */
    RELEASED_PLANS,
    /** Plans that a server refused. */
    REFUSALS,
    /** Plans that at least one server accepted. */
    PLANS,
    /** Clusters that were formed. */
    CLUSTERS,
    /** Servers that formed a cluster. */
    FORMED,
    /** Servers that joined a cluster. */
    JOINED,
    /** Clusters that were recovered from a surviving server. */
    RECOVERED,
    /** Servers that need an operator, and reported it. */
    BLOCKED,
    /** Runs in which no plan was refused. */
    WITHOUT_REFUSAL
  }

  private final Map<Counter, Long> counts = new EnumMap<>(Counter.class);

  void add(Counter what) {
    add(what, 1);
  }

  void add(Counter what, long times) {
    counts.merge(what, times, Long::sum);
  }

  /** Adds the counts of other runs. */
  public void add(BootstrapCoverage other) {
    other.counts.forEach(this::add);
  }

  /** The value of a counter. */
  public long of(Counter what) {
    return counts.getOrDefault(what, 0L);
  }

  /** One line for each counter. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (Counter what : Counter.values()) {
      text.append("%12d %s%n".formatted(of(what), what.name().toLowerCase(Locale.ROOT)));
    }
    return text.toString();
  }
}
