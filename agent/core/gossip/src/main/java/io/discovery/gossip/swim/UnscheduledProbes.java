package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Probes members at once when there is a sign that they are dead: a connection was closed as if the
 * process had been killed, or another machine claims the name.
 *
 * <p>Departs from SWIM. The member is probed at the same time directly, by other members and over a
 * stream. If any of these probes is answered, nothing changes. If none is, and the helpers send
 * negative answers, the member is suspected as usual, but has only {@link #DECISION_NANOS} in total
 * to refute it. Other members need no support for this: they receive a suspicion and then, earlier
 * than usual, that the member is dead, which the protocol allows every member to publish. If no
 * helper sends a negative answer, this member itself may be cut off, and the suspicion is not
 * shortened.
 */
final class UnscheduledProbes {
  /**
   * Time from the sign to the decision, ns. It is short because the connection has already broken.
   */
  static final long DECISION_NANOS = 1_500_000_000L;

  /** Time for an answer, ns. */
  private static final long ANSWER_NANOS = 800_000_000L;

  /**
   * Limit of concurrent probes; further members are left to the regular probes. If so many
   * connections break at once, the cause is this machine.
   */
  private static final int MAX_PROBES = 16;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final PendingStreams calls;
  private final MemberUpdates updates;
  private final List<ProbeAttempt> running = new ArrayList<>();
  private final Alarms.Alarm alarm;

  UnscheduledProbes(
      SwimContext context,
      Dissemination dissemination,
      PendingStreams calls,
      MemberUpdates updates) {
    this.context = context;
    this.dissemination = dissemination;
    this.calls = calls;
    this.updates = updates;
    this.alarm = context.timers.alarm(this::expire);
  }

  void begin(int member) {
    if (!context.members.isLive(member)
        || running.size() >= MAX_PROBES
        || running.stream().anyMatch(each -> each.member == member)) {
      return;
    }
    ProbeAttempt attempt = new ProbeAttempt(context, member);
    running.add(attempt);
    alarm.setAtLatest(context.now + ANSWER_NANOS);
    attempt.probe(dissemination);
    attempt.probeIndirectly(dissemination, calls, context.now + ANSWER_NANOS);
  }

  /** Returns whether the acknowledgement belongs to one of these probes. */
  boolean acked(Message.Ack ack) {
    ProbeAttempt attempt = find(ack.sequence());
    if (attempt == null) {
      return false;
    }
    running.remove(attempt);
    reached(attempt);
    return true;
  }

  private @Nullable ProbeAttempt find(long sequence) {
    return running.stream().filter(each -> each.sequence == sequence).findFirst().orElse(null);
  }

  private void reached(ProbeAttempt attempt) {
    if (context.members.find(attempt.target.node()) == attempt.member) {
      context.delegate.reached(attempt.member);
    }
  }

  void nacked(long sequence) {
    ProbeAttempt attempt = find(sequence);
    if (attempt != null) {
      attempt.nack();
      if (attempt.silentHelpers() == 0 && !attempt.isStreamOpen()) {
        running.remove(attempt);
        conclude(attempt);
      }
    }
  }

  private void expire() {
    while (!running.isEmpty() && running.getFirst().startedAt + ANSWER_NANOS <= context.now) {
      conclude(running.removeFirst());
    }
    if (!running.isEmpty()) {
      alarm.set(running.getFirst().startedAt + ANSWER_NANOS);
    }
  }

  private void conclude(ProbeAttempt attempt) {
    if (attempt.isStreamAnswered()) {
      reached(attempt);
    } else if (attempt.nacks() > 0 && context.awareness.score() == 0) {
      updates.suspect(attempt.accusation());
      updates.suspicions().shorten(attempt.member, attempt.startedAt + DECISION_NANOS);
    }
  }
}
