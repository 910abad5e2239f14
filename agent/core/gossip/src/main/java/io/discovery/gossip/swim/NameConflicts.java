package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Name conflicts: a machine claims the name of a member from another address. Usually the machine
 * was rebuilt, and the failure of its predecessor is not detected yet. So once the new machine has
 * answered, the predecessor is probed at once, and if it does not answer, the new machine gets the
 * name. If both are alive, the first one keeps the name, and both report the conflict.
 */
final class NameConflicts {
  /** Limit of concurrent conflicts; the oldest is dropped. */
  private static final int MAX_CONFLICTS = 64;

  /** Time in which the claimant has to answer, ns. */
  private static final long ANSWER_NANOS = 5_000_000_000L;

  /** Interval between two messages to the operator about the same conflict, ns. */
  static final long NOTICE_NANOS = 600_000_000_000L;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final IntConsumer probeNow;

  private final Map<String, Claimant> claimants =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Claimant> eldest) {
          return size() > MAX_CONFLICTS;
        }
      };

  /**
   * @param probeNow probes a member at once
   */
  NameConflicts(SwimContext context, Dissemination dissemination, IntConsumer probeNow) {
    this.context = context;
    this.dissemination = dissemination;
    this.probeNow = probeNow;
  }

  private record Claimant(Alive claim, long sequence, boolean answered, long until) {}

  /** Handles a claim to the name of a member that is alive as far as is known. */
  void handle(int member, Alive claim) {
    Claimant before = claimants.get(claim.node());
    if (before != null && context.now < before.until) {
      if (claim.endpoint().equals(before.claim.endpoint())
          && context.rules.isNewer(before.claim.incarnation(), claim.incarnation())) {
        claimants.replace(
            claim.node(), new Claimant(claim, before.sequence, before.answered, before.until));
      }
      return;
    }
    long sequence = context.nextSequence();
    claimants.remove(claim.node());
    claimants.put(claim.node(), new Claimant(claim, sequence, false, context.now + ANSWER_NANOS));
    // The claim may be an old one of the same member: only an answer proves that there is another
    // machine.
    Message.Ping ping = context.ping(sequence, claim.node());
    if (member == MemberTable.SELF) {
      dissemination.send(claim.endpoint(), false, ping, context.self());
    } else {
      dissemination.send(claim.endpoint(), false, ping);
    }
  }

  /** Returns whether the acknowledgement is from one of the claimants. */
  boolean acked(Message.Ack ack) {
    for (Claimant claimant : claimants.values()) {
      if (claimant.sequence == ack.sequence()) {
        Alive claim = claimant.claim;
        claimants.replace(
            claim.node(), new Claimant(claim, claimant.sequence, true, context.now + NOTICE_NANOS));
        int member = context.members.find(claim.node());
        if (member == MemberTable.SELF) {
          reportConflict(claim);
        } else if (member > MemberTable.SELF) {
          probeNow.accept(member);
        }
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the claim of the machine that gets the name of a dead member, or null if there is none.
   */
  @Nullable Alive successor(String node) {
    Claimant claimant = claimants.remove(node);
    return claimant != null && claimant.answered ? claimant.claim : null;
  }

  /** Reports another running machine with the name of this member. */
  void reportConflict(Alive other) {
    String id = context.delegate.id(context.self());
    String otherId = context.delegate.id(other);
    if (id == null || otherId == null) {
      context.delegate.nameConflict(other);
      return;
    }
    context.delegate.notice(
        true,
        "duplicate node name: this machine (node="
            + context.name()
            + " id="
            + id
            + " address="
            + context.self().endpoint()
            + ") has the same name as another machine (id="
            + otherId
            + " address="
            + other.endpoint()
            + "); only the machine that joined first is a member; set another node_name on one of"
            + " them"
            + (id.equals(otherId)
                ? ", and empty that machine's data directory (the equal ids show"
                    + " that a data directory was copied)"
                : ""));
  }
}
