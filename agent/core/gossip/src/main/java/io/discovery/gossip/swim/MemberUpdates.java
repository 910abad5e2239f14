package io.discovery.gossip.swim;

import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.swim.Dissemination.Kind;
import io.discovery.invariant.Invariant;
import java.util.Arrays;

/**
 * Applies claims about members (SWIM §4.2). A higher incarnation supersedes a lower one; of equal
 * ones the worse condition wins. A claim that changes something is broadcast. A member that
 * receives a false claim about itself refutes it with a higher incarnation.
 */
final class MemberUpdates {
  /** Limit of the length of a name, characters: the same as memberlist's. */
  static final int NAME_LENGTH = 128;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final Suspicions suspicions;
  private final StaleUpdateReplies staleReplies;
  private final NameConflicts conflicts;
  private final PendingJoins pendingJoins;
  private final AddressChanges addressChanges;
  private final OriginalMachine original;

  MemberUpdates(SwimContext context, Dissemination dissemination, NameConflicts conflicts) {
    this.context = context;
    this.dissemination = dissemination;
    this.conflicts = conflicts;
    this.staleReplies = new StaleUpdateReplies(context, dissemination);
    this.pendingJoins = new PendingJoins(context, this::answered);
    this.suspicions =
        new Suspicions(
            context,
            dissemination,
            over ->
                dead(
                    new Message.Dead(
                        over.incarnation,
                        context.members.facts(over.member).node(),
                        context.name())));
    this.addressChanges = new AddressChanges(context, dissemination, this::moved);
    this.original = new OriginalMachine(context, dissemination, conflicts::reportConflict);
  }

  AddressChanges addressChanges() {
    return addressChanges;
  }

  OriginalMachine original() {
    return original;
  }

  Suspicions suspicions() {
    return suspicions;
  }

  PendingJoins pendingJoins() {
    return pendingJoins;
  }

  /**
   * Applies a claim that a member is alive.
   *
   * @param spread whether this member broadcasts it
   * @return whether the claim was new
   */
  boolean alive(Alive claim, boolean spread) {
    int member = context.members.find(claim.node());
    if (member < 0) {
      return unknownMember(claim, spread);
    }
    if (member == MemberTable.SELF) {
      claimAboutSelf(claim);
      return false;
    }
    Alive known = context.members.facts(member);
    boolean there = context.members.isLive(member);
    if (there && !known.endpoint().equals(claim.endpoint()) && !isSameMachine(known, claim)) {
      conflicts.handle(member, claim);
      return false;
    }
    if (!context.rules.isNewer(context.members.incarnation(member), claim.incarnation())) {
      if (!there) {
        staleReplies.replyTo(member, claim);
      }
      return false;
    }
    if (!isValid(claim) || isRefused(claim)) {
      return false;
    }
    if (there && !known.endpoint().equals(claim.endpoint())) {
      addressChanges.hold(known, claim, spread);
      return false;
    }
    if (spread && !there && !known.endpoint().equals(claim.endpoint())) {
      // Other members need both claims. Without the first they would protect the name of the dead
      // member against its successor.
      dissemination.broadcast(Kind.CLAIM, null, accusation(member));
    }
    accept(member, known, claim);
    if (spread) {
      dissemination.broadcast(Kind.CLAIM, claim.node(), claim);
    }
    return true;
  }

  /** Applies a held claim, unless a newer one has arrived in the meantime. */
  private void moved(Alive claim) {
    int member = context.members.find(claim.node());
    if (member > MemberTable.SELF
        && isSameMachine(context.members.facts(member), claim)
        && context.rules.isNewer(context.members.incarnation(member), claim.incarnation())) {
      accept(member, context.members.facts(member), claim);
      dissemination.broadcast(Kind.CLAIM, claim.node(), claim);
    }
  }

  private void accept(int member, Alive known, Alive claim) {
    Condition before = context.members.condition(member);
    boolean there = context.members.isLive(member);
    suspicions.end(member);
    context.members.renew(member, claim, claim.incarnation());
    context.members.clear(member);
    switch (before) {
      case DEAD, LEFT -> context.delegate.returned(member);
      case SUSPECT -> context.delegate.cleared(member);
      case ALIVE -> {}
    }
    boolean same =
        Arrays.equals(known.meta(), claim.meta())
            && known.endpoint().equals(claim.endpoint())
            && known.versions().equals(claim.versions());
    if (!same && there) {
      context.delegate.updated(member);
    }
  }

  private boolean unknownMember(Alive claim, boolean spread) {
    if (!isValid(claim) || staleReplies.isOutdated(claim) || isRefused(claim)) {
      return false;
    }
    if (context.members.hasManyUnverified()) {
      pendingJoins.probe(claim);
      return false;
    }
    return add(claim, spread, false);
  }

  private void answered(Alive claim) {
    if (context.members.find(claim.node()) < 0) {
      add(claim, true, true);
    }
  }

  private boolean add(Alive claim, boolean spread, boolean answered) {
    if (context.members.isFull()) {
      context.delegate.notice(
          true,
          "a new member is ignored, because the member list is full ("
              + MemberTable.MAX_MEMBERS
              + " members); remove dead members with `discovery force-leave"
              + " -prune`, or split the datacenter");
      return false;
    }
    int member = context.members.add(claim);
    if (answered) {
      context.members.setAnswered(member);
    }
    if (spread) {
      dissemination.broadcast(Kind.CLAIM, claim.node(), claim);
    }
    context.delegate.joined(member);
    return true;
  }

  private boolean isRefused(Alive claim) {
    return context.delegate.refusal(claim) != null;
  }

  private static boolean isValid(Alive claim) {
    return !claim.node().isEmpty()
        && claim.node().length() <= NAME_LENGTH
        && claim.meta().length <= Limits.TAGS_BYTES
        && claim.endpoint().port() > 0;
  }

  private boolean isSameMachine(Alive known, Alive claim) {
    String id = context.delegate.id(known);
    return id != null && id.equals(context.delegate.id(claim));
  }

  /** Handles a claim about this member: it is an old one, or another machine has the same name. */
  private void claimAboutSelf(Alive claim) {
    Alive self = context.self();
    if (context.left || claim.equals(self)) {
      return;
    }
    if (!self.endpoint().equals(claim.endpoint())) {
      if (!isSameMachine(self, claim)) {
        conflicts.handle(MemberTable.SELF, claim);
        return;
      }
      original.claimed(claim);
    }
    boolean same =
        claim.incarnation() == self.incarnation()
            && Arrays.equals(claim.meta(), self.meta())
            && claim.endpoint().equals(self.endpoint())
            && claim.versions().equals(self.versions());
    if (context.rules.counts(self.incarnation(), claim.incarnation()) && !same) {
      refute(claim.incarnation());
    }
  }

  /** Applies a suspicion. */
  void suspect(Message.Suspect claim) {
    int member = context.members.find(claim.node());
    if (member < 0 || !counts(member, claim, claim.from())) {
      return;
    }
    Suspicion suspicion = suspicions.of(member);
    if (suspicion != null) {
      if (suspicions.confirm(suspicion, claim.from())) {
        dissemination.broadcast(Kind.CLAIM, claim.node(), claim);
      }
      return;
    }
    if (context.members.condition(member) != Condition.ALIVE) {
      return;
    }
    if (member == MemberTable.SELF) {
      refute(claim.incarnation());
      return;
    }
    dissemination.broadcast(Kind.CLAIM, claim.node(), claim);
    context.members.setCondition(member, Condition.SUSPECT, claim.incarnation(), context.now);
    suspicions.begin(member, claim.incarnation(), claim.from());
    context.delegate.suspected(member);
  }

  /** Applies a claim that a member is dead or has left. */
  void dead(Message.Dead claim) {
    int member = context.members.find(claim.node());
    if (member < 0 || !counts(member, claim, claim.from())) {
      return;
    }
    if (!context.members.isLive(member)) {
      return;
    }
    if (member == MemberTable.SELF) {
      refute(claim.incarnation());
      return;
    }
    suspicions.end(member);
    dissemination.broadcast(Kind.CLAIM, claim.node(), claim);
    boolean leave = claim.node().equals(claim.from());
    context.members.setCondition(
        member, leave ? Condition.LEFT : Condition.DEAD, claim.incarnation(), context.now);
    context.delegate.gone(member, leave);
    Alive successor = conflicts.successor(claim.node());
    if (successor != null) {
      alive(successor, true);
    }
    Alive held = addressChanges.release(claim.node());
    if (held != null) {
      alive(held, true);
    }
  }

  /**
   * Whether an accusation applies. If this member has already refuted it, the accuser has not
   * received the refutation, and gets it again. Otherwise its suspicion would expire although the
   * two members communicate.
   */
  private boolean counts(int member, Message.Claim claim, String from) {
    if (context.rules.counts(context.members.incarnation(member), claim.incarnation())) {
      return true;
    }
    int accuser = member == MemberTable.SELF && !context.left ? context.members.find(from) : -1;
    if (accuser > MemberTable.SELF) {
      Alive other = context.members.facts(accuser);
      dissemination.send(other.endpoint(), context.knowsChecksums(accuser), context.self());
    }
    return false;
  }

  /** Refutes an accusation. Being accused is a sign of bad local health (Lifeguard §4.1). */
  private void refute(long accused) {
    if (context.left || original.isCopy()) {
      return;
    }
    context.awareness.change(1);
    announce(context.rules.refutation(context.self().incarnation(), accused));
  }

  /** Publishes the same data with another incarnation. */
  private void announce(long incarnation) {
    Alive self = context.self();
    publish(new Alive(incarnation, self.node(), self.endpoint(), self.meta(), self.versions()));
  }

  /** Publishes new data of this member. */
  Broadcast publish(Alive self) {
    context.members.renew(MemberTable.SELF, self, self.incarnation());
    return dissemination.broadcast(Kind.CLAIM, self.node(), self);
  }

  /** Returns the accusation of a member that is suspected or dead here. */
  Message accusation(int member) {
    String node = context.members.facts(member).node();
    long incarnation = context.members.incarnation(member);
    return context.members.isLive(member)
        ? new Message.Suspect(incarnation, node, context.name())
        : new Message.Dead(incarnation, node, context.name());
  }

  /** Broadcasts that this member has left. */
  Broadcast leave() {
    Alive self = context.self();
    context.members.setCondition(MemberTable.SELF, Condition.LEFT, self.incarnation(), context.now);
    return dissemination.broadcast(
        Kind.CLAIM, self.node(), new Message.Dead(self.incarnation(), self.node(), self.node()));
  }

  void forget(int member) {
    Invariant.check(!context.members.isLive(member), "only a dead member is removed");
    staleReplies.forget(context.members.facts(member).node(), context.members.incarnation(member));
    context.members.remove(member);
  }
}
