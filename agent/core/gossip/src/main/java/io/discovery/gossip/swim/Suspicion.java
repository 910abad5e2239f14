package io.discovery.gossip.swim;

import java.util.ArrayList;
import java.util.List;

/**
 * The time that a suspected member has to refute the suspicion (Lifeguard §4.2, dogpile). It begins
 * long and gets shorter with each member that confirms the suspicion independently: one accuser may
 * have a fault of its own, but several agree on the same member only if it is dead.
 */
final class Suspicion {
  /** Incarnation of the member when the suspicion began. */
  final long incarnation;

  final int member;
  private final long since;
  private final long minNanos;
  private final long maxNanos;

  /** Number of confirmations for the shortest time. */
  private final int needed;

  /** Names of the members that suspect it, the first one included. */
  private final List<String> accusers = new ArrayList<>(4);

  private long until;

  /** Whether the last probe was sent. */
  private boolean probed;

  /**
   * Whether a confirmation ended the time at once, as happens when two groups of members meet
   * again.
   */
  private boolean late;

  Suspicion(
      int member,
      long incarnation,
      String from,
      long now,
      int needed,
      long minNanos,
      long maxNanos) {
    this.member = member;
    this.incarnation = incarnation;
    this.since = now;
    this.needed = needed;
    this.minNanos = minNanos;
    this.maxNanos = maxNanos;
    this.until = now + (needed > 0 ? maxNanos : minNanos);
    accusers.add(from);
  }

  /** Adds a confirmation. Returns whether it was new and has to be broadcast. */
  boolean confirm(String from, long now) {
    if (confirmations() >= needed || accusers.contains(from)) {
      return false;
    }
    accusers.add(from);
    double part = Math.log(confirmations() + 1.0) / Math.log(needed + 1.0);
    long nanos = (long) (maxNanos - part * (maxNanos - minNanos));
    until = Math.min(until, since + Math.max(nanos, minNanos));
    late = until <= now;
    return true;
  }

  /** Shortens the time, because there is better evidence than missing answers. */
  void shorten(long until) {
    this.until = Math.min(this.until, until);
  }

  /**
   * Returns the time of the next action.
   *
   * @param answerNanos how long an answer may take
   */
  long nextAt(long answerNanos) {
    return isDecided() ? until : until - answerNanos;
  }

  /**
   * Whether the member has to be probed once more, with time for an answer. Too few members have
   * confirmed the suspicion, or they did so late; this member may have received nothing for a
   * while, and may not have probed since.
   *
   * @param answerNanos how long an answer may take
   */
  boolean needsProbe(long now, long answerNanos) {
    if (isDecided()) {
      return false;
    }
    probed = true;
    until = Math.max(until, now + answerNanos);
    return true;
  }

  private boolean isDecided() {
    return probed || (isConfirmed() && !late);
  }

  boolean isConfirmed() {
    return needed > 0 && confirmations() >= needed;
  }

  int confirmations() {
    return accusers.size() - 1;
  }

  long until() {
    return until;
  }
}
