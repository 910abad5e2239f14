package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage.Condition;
import java.util.SplittableRandom;

/** State that the parts of the protocol share: the configuration, the members and the time. */
final class SwimContext {
  /** Sequence numbers have 32 bits. */
  private static final long SEQUENCES = 0xffff_ffffL;

  /** First version of memberlist's protocol with checksums. */
  private static final int CHECKSUMS = 5;

  final Timing timing;
  final SwimRules rules;
  final SplittableRandom random;
  final Outbox outbox;
  final MembershipDelegate delegate;
  final MemberTable members;
  final Awareness awareness;
  final Alarms timers = new Alarms();

  /** Time of the protocol, which omits pauses; see {@link PauseDetector}. */
  long now;

  /** Total length of the pauses of the process, ns. */
  long missed;

  /** Whether this member has left. */
  boolean left;

  private long sequence;

  SwimContext(
      Message.Alive self,
      Timing timing,
      SwimRules rules,
      long seed,
      Outbox outbox,
      MembershipDelegate delegate) {
    this.timing = timing;
    this.rules = rules;
    this.random = new SplittableRandom(seed);
    this.outbox = outbox;
    this.delegate = delegate;
    this.members = new MemberTable(self, seed);
    this.awareness = new Awareness(timing.awarenessMax());
    // Begins at a random number, so that a late answer to the previous process is not mistaken for
    // an answer to this one.
    this.sequence = random.nextLong() & SEQUENCES;
  }

  Message.Alive self() {
    return members.facts(MemberTable.SELF);
  }

  String name() {
    return self().node();
  }

  /** Returns the identifier of the next probe. */
  long nextSequence() {
    sequence = (sequence + 1) & SEQUENCES;
    return sequence;
  }

  Message.Ping ping(long sequence, String node) {
    return new Message.Ping(sequence, node, self().endpoint(), name());
  }

  /**
   * Picks random members that are alive and not suspected, for indirect probes of another one. If
   * many members are unverified, only verified ones are picked: a missing answer of an invented
   * member would mean nothing.
   */
  int[] helpers(int about) {
    boolean crowded = members.isCrowded();
    return members.pick(
        timing.indirectProbes(),
        member ->
            member != about
                && members.condition(member) == Condition.ALIVE
                && (!crowded || members.hasAnswered(member)),
        random);
  }

  boolean knowsChecksums(int member) {
    return members.facts(member).versions().protocolMax() >= CHECKSUMS;
  }
}
