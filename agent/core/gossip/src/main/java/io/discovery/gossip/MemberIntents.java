package io.discovery.gossip;

import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.swim.Broadcast;
import io.discovery.gossip.swim.Dissemination.Kind;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.Swim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Join and leave intents. SWIM only detects that a member is gone; the intent that it sent before
 * tells whether it left or failed. Lamport times determine which of two intents is the later one.
 */
final class MemberIntents {
  /**
   * Intents of members that are not in the list, or not any more. If there are more, the oldest is
   * dropped.
   */
  private static final int MAX_EARLY = 4_096;

  /** How long such an intent is kept, ns. */
  private static final long EARLY_NANOS = 300_000_000_000L;

  /**
   * An operator may force a member out before it has failed here, or with a Lamport time that other
   * members consider old. The intent is then sent again if the member fails within this time and
   * has not answered since, ns.
   */
  private static final long FORCED_NANOS = 60_000_000_000L;

  private final Swim swim;
  private final MemberTable members;
  private final MemberStatuses statuses;
  private final IntConsumer forget;
  private final LamportClock clock;

  /** Whether this member is leaving. */
  private boolean leaving;

  private final Map<String, EarlyIntent> early =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, EarlyIntent> eldest) {
          return size() > MAX_EARLY || eldest.getValue().until <= swim.now();
        }
      };

  /** The latest member that an operator forced out through this member; null if there is none. */
  private @Nullable Forced forced;

  private record Forced(String node, boolean prune, long until) {}

  private record EarlyIntent(long time, boolean leaves, long until) {}

  /**
   * @param forget removes a dead member from the list
   */
  MemberIntents(Swim swim, MemberStatuses statuses, IntConsumer forget, LamportClock clock) {
    this.clock = clock;
    this.swim = swim;
    this.members = swim.members();
    this.statuses = statuses;
    this.forget = forget;
  }

  long time() {
    return clock.time();
  }

  void restore(long time) {
    clock.witness(time);
  }

  /** A member was added to the list. */
  void joined(int member) {
    addStatus(member);
    returned(member);
  }

  private void addStatus(int member) {
    String node = members.facts(member).node();
    EarlyIntent announced = early.remove(node);
    if (announced == null || announced.until <= swim.now()) {
      statuses.enter(member, 0, false);
      return;
    }
    statuses.enter(member, announced.time, announced.leaves);
    if (announced.leaves) {
      // The intent may be from before the member's restart. The member can only refute it if it
      // receives it.
      var _ = spread(node, new SerfMessage.LeaveIntent(announced.time, node, false));
    }
  }

  /**
   * A dead member is reported alive. Either it has restarted, or the report is a delayed one from
   * before its death. The probe decides it: only a member that has restarted answers.
   */
  void returned(int member) {
    if (isForced(member)) {
      swim.probeNow(member);
    }
  }

  /**
   * A member answered. The forced leave does not apply to this run of it, so a later failure is
   * reported as a failure.
   */
  void reached(int member) {
    if (isForced(member)) {
      forced = null;
    }
  }

  private boolean isForced(int member) {
    return forced != null && forced.node.equals(members.facts(member).node());
  }

  /** A member is removed from the list. Its intents until now do not apply if it joins again. */
  void forgotten(int member) {
    keepEarly(members.facts(member).node(), statuses.time(member), false);
  }

  /** This member has joined, or refutes that it leaves. */
  void join() {
    SerfMessage.JoinIntent intent =
        new SerfMessage.JoinIntent(clock.time(), members.facts(MemberTable.SELF).node());
    applyJoin(intent.time(), intent.node());
    spread(intent.node(), intent);
  }

  /** This member leaves. */
  Broadcast leave() {
    leaving = true;
    return announce(members.facts(MemberTable.SELF).node(), false);
  }

  /** An operator wants a member to have the status left. It may not have failed yet. */
  void force(String node, boolean prune) {
    forced = new Forced(node, prune, swim.now() + FORCED_NANOS);
    var _ = announce(node, prune);
    int member = members.find(node);
    if (member >= 0) {
      swim.probeNow(member);
    }
  }

  /** A member has failed, or a newer join intent of a failed member has arrived. */
  void failed(int member) {
    Forced wanted = forced;
    if (wanted != null && isForced(member) && swim.now() < wanted.until) {
      var _ = announce(wanted.node, wanted.prune);
    }
  }

  private Broadcast announce(String node, boolean prune) {
    SerfMessage.LeaveIntent intent = new SerfMessage.LeaveIntent(clock.time(), node, prune);
    applyLeave(intent.time(), node, prune);
    return spread(node, intent);
  }

  void received(SerfMessage.JoinIntent intent) {
    if (applyJoin(intent.time(), intent.node())) {
      spread(intent.node(), intent);
    }
  }

  void received(SerfMessage.LeaveIntent intent) {
    if (applyLeave(intent.time(), intent.node(), intent.prune())) {
      spread(intent.node(), intent);
    }
  }

  private Broadcast spread(String node, SerfMessage intent) {
    return swim.dissemination().broadcast(Kind.INTENT, node, new Message.User(intent));
  }

  /** Applies a join intent. Returns whether it was new. */
  private boolean applyJoin(long time, String node) {
    if (!clock.witness(time)) {
      return false;
    }
    int member = members.find(node);
    if (member < 0) {
      return isNewOfUnknown(node, time, false);
    }
    if (time <= statuses.time(member)) {
      return false;
    }
    statuses.setTime(member, time);
    if (statuses.status(member) == Member.Status.LEAVING) {
      statuses.setLeaving(member, false);
      statuses.report(Change.UPDATED, member);
    } else if (!members.isLive(member)) {
      failed(member);
    }
    return true;
  }

  private boolean applyLeave(long time, String node, boolean prune) {
    if (!clock.witness(time)) {
      return false;
    }
    int member = members.find(node);
    if (member < 0) {
      return isNewOfUnknown(node, time, true);
    }
    if (member == MemberTable.SELF && !leaving && time >= statuses.time(member)) {
      // Intents of the same Lamport time are refuted as well: while this member was cut off, some
      // members may have received only that intent.
      join();
      return false;
    }
    if (time <= statuses.time(member)) {
      return false;
    }
    statuses.setTime(member, time);
    Member.Status before = statuses.status(member);
    statuses.setLeaving(member, true);
    switch (before) {
      case ALIVE -> statuses.report(Change.LEAVING, member);
      case FAILED -> statuses.report(Change.LEFT, member);
      case NONE, LEAVING, LEFT -> {}
    }
    if (member == MemberTable.SELF) {
      return true;
    }
    if (prune && members.isLive(member)) {
      statuses.prune(member);
    } else if (prune) {
      forget.accept(member);
    }
    return true;
  }

  private boolean isNewOfUnknown(String node, long time, boolean leaves) {
    EarlyIntent before = early.get(node);
    if (before != null && time <= before.time) {
      return false;
    }
    keepEarly(node, time, leaves);
    return true;
  }

  private void keepEarly(String node, long time, boolean leaves) {
    early.remove(node);
    early.put(node, new EarlyIntent(time, leaves, swim.now() + EARLY_NANOS));
  }

  /** Returns the state of all members for a push/pull. */
  List<SerfState.MemberState> memberStates() {
    List<SerfState.MemberState> memberStates = new ArrayList<>(members.known());
    for (int member = 0; member < members.places(); member++) {
      if (members.isTaken(member)) {
        memberStates.add(
            new SerfState.MemberState(
                members.facts(member).node(),
                statuses.time(member),
                statuses.status(member) == Member.Status.LEFT));
      }
    }
    return memberStates;
  }

  /** Merges the state that another member sent in a push/pull. */
  void merge(SerfState state) {
    clock.follow(state.time());
    String self = members.facts(MemberTable.SELF).node();
    for (SerfState.MemberState memberState : state.members()) {
      if (memberState.node().equals(self)) {
        if (memberState.time() > statuses.time(MemberTable.SELF) && !leaving) {
          // Another member sent a leave intent for this one, which has not received it.
          join();
        }
      } else if (!memberState.left()) {
        applyJoin(memberState.time(), memberState.node());
      } else if (hasFailed(memberState.node())) {
        // A push/pull has no time of the leave, only that it was after the join.
        received(new SerfMessage.LeaveIntent(memberState.time() + 1, memberState.node(), false));
      }
    }
  }

  /**
   * Whether a leave intent from a push/pull applies. If the member is alive here, the intent is an
   * old one; it would not be broadcast, so the member could not refute it.
   */
  private boolean hasFailed(String node) {
    int member = members.find(node);
    return member >= 0 && statuses.status(member) == Member.Status.FAILED;
  }
}
