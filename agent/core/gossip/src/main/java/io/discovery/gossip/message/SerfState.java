package io.discovery.gossip.message;

import java.util.List;

/**
 * State of the Serf layer that two members exchange in a push/pull.
 *
 * @param time of the Lamport clock of members
 * @param members each one once, in any order
 * @param eventTime of the Lamport clock of events
 * @param events recent ones
 * @param queryTime of the Lamport clock of queries
 */
public record SerfState(
    long time, List<MemberState> members, long eventTime, List<Events> events, long queryTime) {
  public SerfState {
    members = List.copyOf(members);
    events = List.copyOf(events);
  }

  /**
   * Status of a member.
   *
   * @param time of its latest join or leave, as far as it is known
   * @param left whether it has left
   */
  public record MemberState(String node, long time, boolean left) {}

  /** All events of one Lamport time. */
  public record Events(long time, List<EventData> events) {
    public Events {
      events = List.copyOf(events);
    }
  }

  /** An event without its time. */
  public record EventData(String name, byte[] payload) {}
}
