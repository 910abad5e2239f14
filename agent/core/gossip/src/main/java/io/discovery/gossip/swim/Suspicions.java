package io.discovery.gossip.swim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The running suspicions, by member. */
final class Suspicions {
  /**
   * The number of confirmations needed is the multiplier less this, so that the shortest time is
   * reached before it ends.
   */
  private static final int SPARE_CONFIRMATIONS = 2;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final Consumer<Suspicion> expired;
  private final Map<Integer, Suspicion> running = new HashMap<>();

  /** The first time of {@link Suspicion#nextAt}, or earlier. */
  private final Alarms.Alarm alarm;

  /**
   * @param expired receives each suspicion that was not refuted
   */
  Suspicions(SwimContext context, Dissemination dissemination, Consumer<Suspicion> expired) {
    this.context = context;
    this.dissemination = dissemination;
    this.expired = expired;
    this.alarm = context.timers.alarm(this::expire);
  }

  @Nullable Suspicion of(int member) {
    return running.get(member);
  }

  void begin(int member, long incarnation, String from) {
    Timing timing = context.timing;
    int members = context.members.live();
    int needed = timing.suspicionMultiplier() - SPARE_CONFIRMATIONS;
    // This member and the suspected one cannot confirm it.
    if (members - 2 < needed) {
      needed = 0;
    }
    long least = context.rules.suspicionNanos(timing, members);
    Suspicion suspicion =
        new Suspicion(
            member,
            incarnation,
            from,
            context.now,
            needed,
            least,
            timing.suspicionMaxMultiplier() * least);
    running.put(member, suspicion);
    alarm.setAtLatest(nextAt(suspicion));
  }

  private long nextAt(Suspicion suspicion) {
    return suspicion.nextAt(context.timing.probeTimeoutNanos());
  }

  /** Adds a confirmation. Returns whether it was new. */
  boolean confirm(Suspicion suspicion, String from) {
    boolean isNew = suspicion.confirm(from, context.now);
    alarm.setAtLatest(nextAt(suspicion));
    return isNew;
  }

  void shorten(int member, long until) {
    Suspicion suspicion = running.get(member);
    if (suspicion != null) {
      suspicion.shorten(until);
      alarm.setAtLatest(nextAt(suspicion));
    }
  }

  void end(int member) {
    running.remove(member);
  }

  private void expire() {
    List<Suspicion> ended = new ArrayList<>();
    for (Iterator<Suspicion> each = running.values().iterator(); each.hasNext(); ) {
      Suspicion suspicion = each.next();
      long answerNanos = context.timing.probeTimeoutNanos();
      if (nextAt(suspicion) <= context.now && suspicion.needsProbe(context.now, answerNanos)) {
        new ProbeAttempt(context, suspicion.member).probe(dissemination);
      }
      if (suspicion.until() <= context.now) {
        each.remove();
        ended.add(suspicion);
      } else {
        alarm.setAtLatest(nextAt(suspicion));
      }
    }
    ended.forEach(expired);
  }
}
