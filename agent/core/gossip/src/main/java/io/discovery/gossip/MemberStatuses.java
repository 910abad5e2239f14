package io.discovery.gossip;

import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.Payloads;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;

/**
 * Statuses of members in the Serf layer. For SWIM a member is alive or gone. Here a member that is
 * gone has left or failed, and a live one may be leaving.
 */
final class MemberStatuses {
  private final MemberTable members;
  private final SwimRules rules;
  private final Effects effects;

  /** Lamport time of the latest join or leave intent of each member, by its index. */
  private long[] times = new long[16];

  /** Members that are leaving or have left. */
  private final BitSet leaving = new BitSet();

  /** Members to remove from the list as soon as they are gone. */
  private final BitSet pruned = new BitSet();

  MemberStatuses(MemberTable members, SwimRules rules, Effects effects) {
    this.members = members;
    this.rules = rules;
    this.effects = effects;
  }

  /** A member was added to the list at that index. */
  void enter(int member, long time, boolean leaves) {
    if (member >= times.length) {
      times = Arrays.copyOf(times, Math.max(member + 1, times.length + times.length / 2));
    }
    times[member] = time;
    leaving.set(member, leaves);
    pruned.clear(member);
  }

  long time(int member) {
    return times[member];
  }

  void setTime(int member, long time) {
    times[member] = time;
  }

  void setLeaving(int member, boolean leaves) {
    leaving.set(member, leaves);
    if (!leaves) {
      pruned.clear(member);
    }
  }

  boolean isPruned(int member) {
    return pruned.get(member);
  }

  void prune(int member) {
    pruned.set(member);
  }

  Member.Status status(int member) {
    boolean leaves = leaving.get(member);
    return switch (members.condition(member)) {
      case ALIVE, SUSPECT -> leaves ? Member.Status.LEAVING : Member.Status.ALIVE;
      case DEAD, LEFT ->
          rules.hasLeft(members.condition(member) == Condition.LEFT, leaves)
              ? Member.Status.LEFT
              : Member.Status.FAILED;
    };
  }

  Member member(int member) {
    Message.Alive facts = members.facts(member);
    return new Member(
        facts.node(),
        facts.endpoint(),
        tags(facts),
        status(member),
        members.condition(member) == Condition.SUSPECT,
        facts.versions());
  }

  void report(Change change, int member) {
    effects.report(new Output.Event.Changed(change, member(member)));
  }

  /** Returns the tags, or none if they cannot be read; the member is alive nevertheless. */
  static Map<String, String> tags(Message.Alive member) {
    try {
      return Payloads.tags(member.meta());
    } catch (MalformedMessage e) {
      return Map.of();
    }
  }
}
