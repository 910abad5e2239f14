package io.discovery.simulator;

import java.util.EnumMap;
import java.util.Map;

/**
 * Counts what happened in the runs. A simulation in which the expected faults did not occur proves
 * nothing.
 */
public final class Coverage {
  /** The counters. */
  public enum Counter {
    /** Simulation runs, one for each seed. */
    RUNS,
    /** Simulated events. */
    EVENTS,
    /** Virtual time, ms. */
    MILLIS,
    /** Terms that had a leader. */
    ELECTIONS,
    /** Leaders that were asked to transfer leadership. */
    TRANSFERS,
    /** Transfers after which the chosen server became leader. */
    COMPLETED_TRANSFERS,
    /** Starts of server processes. */
    STARTS,
    /** Processes that were killed, between two events or within one. */
    CRASHES,
    /** Power losses of one machine. */
    POWER_LOSSES,
    /** Power losses of all machines at once. */
    POWER_LOSSES_OF_ALL,
    /** Crashes between two effects of one event. */
    CRASHES_IN_AN_EVENT,
    /** Power losses in which a disk lost synced data. */
    LOST_SYNCED_DATA,
    /** Logs with a torn tail, which was cut. */
    TORN_TAILS,
    /** Servers that have caught up with a leader after their tail was cut. */
    TAILS_CAUGHT_UP,
    /** Processes that stopped themselves because the log could not be written. */
    STOPPED,
    /** Syncs that failed. */
    FAILED_SYNCS,
    /** Disks that became full. */
    FULL_DISKS,
    /** Writes that were refused because a disk was full. */
    REFUSED_BY_FULL_DISK,
    /** Disks that were slow for a while. */
    SLOW_DISKS,
    /** Disks that hung in a cluster without other faults. */
    HUNG_DISKS,
    /** Disks that were replaced with an earlier copy. */
    REVERTED_DISKS,
    /** Snapshots that were taken. */
    SNAPSHOTS,
    /** Starts with a snapshot. */
    RESTORED_SNAPSHOTS,
    /** Chunks of snapshots that followers stored. */
    CHUNKS,
    /** Snapshots that replaced a follower's log. */
    INSTALLED_SNAPSHOTS,
    /** Flipped bits in closed files. */
    BIT_FLIPS,
    /** Flipped bits that a start detected; the error named the file. */
    DETECTED_BIT_FLIPS,
    /** Pauses of a process. */
    PAUSES,
    /** Pauses between two effects of one event. */
    PAUSES_IN_AN_EVENT,
    /** Jumps of a wall clock. */
    CLOCK_JUMPS,
    /** Interrupted connections. */
    CUTS,
    /** Partitions between servers. */
    PARTITIONS,
    /** Partitions that isolated the leader. */
    ISOLATED_LEADERS,
    /** Configurations committed. */
    MEMBER_CHANGES,
    /** Servers that became voters after the start of the run. */
    PROMOTIONS,
    /** Leaders that were removed from the cluster. */
    REMOVED_LEADERS,
    /** Voters that were removed from the cluster, including leaders. */
    REMOVALS,
    /** Machines that lost their data and returned as new servers. */
    WIPES,
    /** Increases of the cluster's feature level. */
    LEVELS_RAISED,
    /** Learners that stopped because they did not support the feature level. */
    LEVELS_REFUSED,
    /** Entries applied. */
    APPLIED,
    /** Restores that replaced the whole state. */
    RESTORES,
    /** Writes acknowledged. */
    ACKNOWLEDGED,
    /** Reads answered. */
    READS,
    /** Reads that a leader answered from its lease. */
    LEASE_READS,
    /** Reads that a follower answered. */
    FOLLOWER_READS,
    /** Requests that a server forwarded. */
    FORWARDED,
    /** Locks that got a new holder. */
    LOCKS_TAKEN,
    /** Sessions that expired. */
    SESSIONS_EXPIRED,
    /** Processes of agents. */
    AGENT_STARTS,
    /** Commands that agents submitted. */
    AGENT_COMMANDS,
    /** Writes by another tool to the data of an agent. */
    FOREIGN_WRITES,
    /** Clusters that were recovered from surviving servers. */
    RECOVERIES,
    /** Recoveries that were reported to be lossless. */
    LOSSLESS_RECOVERIES,
    /** Operations without an answer. */
    UNANSWERED,
    /** Registers whose history was checked. */
    HISTORIES,

    // The others occur only while servers form a cluster.

    /** Processes that were killed. */
    KILLS,
    /** Processes that ended between two effects, or within a write. */
    CRASHES_IN_AN_EFFECT,
    /** Those whose server had accepted a plan. */
    WIPES_OF_ACCEPTED_PLANS,
    /** Old queries that were delivered again. */
    REPLAYS,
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

  /** Counts one occurrence. */
  public void add(Counter what) {
    add(what, 1);
  }

  /** Counts several. */
  public void add(Counter what, long times) {
    counts.merge(what, times, Long::sum);
  }

  /** Adds the counts of other runs. */
  public void add(Coverage other) {
    other.counts.forEach(this::add);
  }

  /** The value of a counter. */
  public long of(Counter what) {
    return counts.getOrDefault(what, 0L);
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
