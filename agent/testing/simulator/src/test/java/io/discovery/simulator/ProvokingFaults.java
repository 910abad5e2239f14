package io.discovery.simulator;

import io.discovery.simulator.FaultSchedule.Fault;
import io.discovery.simulator.ScriptedFaults.Script;
import java.util.Locale;
import java.util.Map;

/**
 * The faults that provoke the planted bugs which few runs of {@link FaultMix#ALL} detect. {@code
 * -Dsimulator.provoke=false} searches without them, as a real bug would be searched.
 */
final class ProvokingFaults {
  private static final boolean ENABLED = !"false".equals(System.getProperty("simulator.provoke"));

  static final Map<String, FaultMix> BY_NAME =
      Map.ofEntries(
          Map.entry(
              "votes twice in a term",
              FaultMix.of(Fault.PAUSE, Fault.PAUSE, Fault.PAUSE_LEADER, Fault.ISOLATE_LEADER)
                  .withVoters(5)),
          Map.entry("votes for the longer log", FaultMix.of(Script.DIVERGING_LOG)),
          Map.entry("removed server not asked for consent", FaultMix.of(Script.REMOVED_SUCCESSOR)),
          Map.entry("learner not asked for consent", FaultMix.of(Script.LOST_PROMOTION)),
          Map.entry("persisted without its term", FaultMix.of(Script.BLOCKED_DISK)),
          Map.entry(
              "replaces committed entries",
              FaultMix.of(Script.SLOW_FOLLOWER).and(Fault.BAD_NETWORK)),
          Map.entry(
              "reads before its term begins",
              FaultMix.of(Fault.POWER_LOSS_OF_ALL, Fault.SLOW_DISK, Fault.SLOW_DISK)),
          Map.entry("lease kept over a pause", FaultMix.of(Script.PAUSED_LEADER)),
          Map.entry("lease kept during a transfer", FaultMix.of(Script.LEADERSHIP_TRANSFER)),
          Map.entry(
              "valid tail cut",
              FaultMix.of(Fault.POWER_LOSS_OF_ALL, Fault.KILL_LEADER_AT_AN_EFFECT).withVoters(1)),
          Map.entry("cut tail not recorded", FaultMix.of(Script.TORN_TAIL)),
          Map.entry(
              "deposed leader replaces entries",
              FaultMix.of(Script.DIVERGING_LOG, Script.PAUSED_LEADER).and(Fault.BAD_NETWORK)),
          Map.entry("recovered from the longest log", FaultMix.of(Script.DIVERGING_LOG)),
          Map.entry(
              "recovery ignores damage", FaultMix.of(Script.TORN_TAIL).and(Fault.LOSE_SYNCED_DATA)),
          Map.entry("full disk acknowledged", FaultMix.of(Fault.FILL_DISK)),
          Map.entry("lease valid while sending", FaultMix.of(Fault.PAUSE_AT_AN_EFFECT)),
          Map.entry(
              "sole voter reads while sending",
              FaultMix.of(Fault.PAUSE_AT_AN_EFFECT).withVoters(1)),
          Map.entry(
              "sole voter reads from a cut log",
              FaultMix.of(Fault.POWER_LOSS_OF_ALL, Fault.KILL_LEADER_AT_AN_EFFECT).withVoters(1)),
          Map.entry("session renewed by a deposed leader", FaultMix.of(Script.ISOLATED_LEADER)),
          Map.entry(
              "stamps before earlier stamps are applied",
              FaultMix.of(Script.SUCCESSIVE_LEADERS)
                  .and(Fault.POWER_LOSS_OF_SEVERAL, Fault.SLOW_DISK)));

  private ProvokingFaults() {}

  static FaultMix of(Object bug) {
    return ENABLED ? BY_NAME.getOrDefault(name(bug), FaultMix.ALL) : FaultMix.ALL;
  }

  static String name(Object bug) {
    return bug.toString().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
