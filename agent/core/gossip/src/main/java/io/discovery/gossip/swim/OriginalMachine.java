package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this member was started from a copy of another one's disk: a machine with its
 * name and id answers at another address, and no member probes this one. A copy refutes nothing and
 * announces no leave, because the others would apply both to the original.
 */
final class OriginalMachine {
  /** Time for which a silent original keeps its name, ns: enough for a reboot. */
  private static final long ABSENCE_NANOS = 600_000_000_000L;

  /** The member that has the name is probed about once a second, so surely in this time, ns. */
  private static final long PROBED_NANOS = 30_000_000_000L;

  /** Shortest interval between two probes of the other machine, ns. */
  private static final long REPEAT_NANOS = 1_000_000_000L;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final Consumer<Alive> report;
  private @Nullable Alive other;
  private long sequence;
  private long nextProbe = Long.MIN_VALUE;
  private long nextReport = Long.MIN_VALUE;
  private long holderUntil = Long.MIN_VALUE;
  private long copyUntil = Long.MIN_VALUE;

  /**
   * @param report tells the operator about the other machine
   */
  OriginalMachine(SwimContext context, Dissemination dissemination, Consumer<Alive> report) {
    this.context = context;
    this.dissemination = dissemination;
    this.report = report;
  }

  boolean isCopy() {
    return context.now < copyUntil;
  }

  /** Handles a claim with this member's name and id, and another address. It may be an old one. */
  void claimed(Alive claim) {
    if (context.now >= nextProbe) {
      nextProbe = context.now + REPEAT_NANOS;
      other = claim;
      sequence = context.nextSequence();
      String target = AddressChanges.target(claim.node(), claim.endpoint());
      dissemination.send(claim.endpoint(), false, context.ping(sequence, target));
    }
  }

  /** Returns whether the acknowledgement is from the other machine. */
  boolean acked(Message.Ack ack) {
    if (other == null || ack.sequence() != sequence) {
      return false;
    }
    if (context.now >= holderUntil) {
      copyUntil = context.now + ABSENCE_NANOS;
    }
    if (context.now >= nextReport) {
      nextReport = context.now + NameConflicts.NOTICE_NANOS;
      report.accept(other);
    }
    return true;
  }

  /** Notes an ordinary probe, which shows that the others know the name at this address. */
  void probed() {
    holderUntil = context.now + PROBED_NANOS;
    copyUntil = Long.MIN_VALUE;
  }

  /**
   * Whether a probe asks for this member at its address. A copy does not answer, or an original
   * that has just restarted could take itself for the copy.
   */
  boolean answers(Message.Ping ping) {
    return !isCopy()
        && ping.node().equals(AddressChanges.target(context.name(), context.self().endpoint()));
  }
}
