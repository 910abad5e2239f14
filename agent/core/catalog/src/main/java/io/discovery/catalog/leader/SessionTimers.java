package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The remaining time of each session, in the memory of the leader. Belongs to one thread. */
public final class SessionTimers {
  /** No wake-up is needed. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A session may last this many times its TTL, as in Consul. */
  public static final int GRACE = 2;

  /** Delay before another attempt to end a session, ns. */
  public static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * Most expiries in progress at once, so that many that are due together do not block other
   * writes.
   */
  static final int MAX_IN_PROGRESS = 64;

  /** Most renewals that wait while the end of one session is decided; a session has one client. */
  static final int MAX_WAITING = 64;

  /** An event. */
  public sealed interface Input {
    /**
     * The published state. Passed before any other input whenever it has changed.
     *
     * @param leads whether this server leads, and the snapshot's {@link Snapshot#termStart} is that
     *     of its term
     */
    record Seen(boolean leads, Snapshot snapshot) implements Input {}

    /**
     * A client renews a session. This server was leader at some time after the client sent the
     * request.
     *
     * @param ticket returned with the answer
     */
    record Renew(long ticket, String session) implements Input {}

    /**
     * The result of an {@link Expiry}.
     *
     * @param ticket the expiry's
     */
    record Ended(long ticket, End end) implements Input {}

    /** The time that {@link Output#wakeAt} requested has come. */
    record TimePassed() implements Input {}
  }

  /** The result of a command. */
  public enum End {
    /** It was applied, and its effect, if any, was passed in with {@link Input.Seen}. */
    APPLIED,
    /** It was not applied and never will be. */
    REFUSED,
    /** It may or may not be applied. */
    UNKNOWN
  }

  /** A session to end; the result is passed in as {@link Input.Ended}. */
  public record Expiry(long ticket, Command.SessionExpire command) {}

  /** The answer to a client that renews a session. */
  public enum Renewal {
    /** The session has its full time again. */
    RENEWED,
    /** The session does not exist. */
    GONE,
    /** This server does not lead; ask the leader. */
    NOT_LEADING,
    /** The session may have ended. */
    UNDECIDED
  }

  /** The answer to a renewal. */
  public record Answer(long ticket, Renewal renewal) {}

  /**
   * The result of one step.
   *
   * @param wakeAt latest time for {@link Input.TimePassed}, or {@link #NEVER}
   */
  public record Output(List<Expiry> expiries, List<Answer> answers, long wakeAt) {
    public Output {
      expiries = List.copyOf(expiries);
      answers = List.copyOf(answers);
    }
  }

  private static final class Timer {
    final String session;

    /** Create index of the session: a restore may create another session with the same id. */
    final long created;

    final long nanos;
    long at;

    /** Whether an expiry of the session may be in progress. */
    boolean ending;

    final List<Long> waiting = new ArrayList<>();

    Timer(Versioned<Session> session) {
      this.session = session.value().id();
      this.created = session.createIndex();
      this.nanos = GRACE * session.value().ttl().toNanos();
    }
  }

  private static final Comparator<Timer> BY_TIME =
      Comparator.<Timer>comparingLong(timer -> timer.at).thenComparing(timer -> timer.session);

  private final Map<String, Timer> timers = new HashMap<>();
  private final TreeSet<Timer> due = new TreeSet<>(BY_TIME);
  private final Map<Long, Timer> inProgress = new HashMap<>();
  private @Nullable Sessions sessions;
  private boolean leads;
  private long termStart;
  private long nextTicket;
  private List<Expiry> expiries = new ArrayList<>();
  private List<Answer> answers = new ArrayList<>();

  /**
   * Handles one event.
   *
   * @param now by a monotonic clock, ns; never decreases
   */
  public Output step(long now, Input input) {
    switch (input) {
      case Input.Seen seen -> seen(now, seen);
      case Input.Renew renew -> renew(now, renew);
      case Input.Ended ended -> ended(now, ended);
      case Input.TimePassed _ -> {}
    }
    expire(now);
    Output output = new Output(expiries, answers, wakeAt());
    expiries = new ArrayList<>();
    answers = new ArrayList<>();
    return output;
  }

  /** Number of sessions with a timer. */
  public int size() {
    return timers.size();
  }

  @SuppressWarnings("ReferenceEquality") // the same object until a session changes
  private void seen(long now, Input.Seen seen) {
    boolean begins = seen.leads() && !(leads && termStart == seen.snapshot().termStart());
    if (begins || !seen.leads()) {
      clear();
    }
    leads = seen.leads();
    termStart = seen.snapshot().termStart();
    if (!leads || sessions == seen.snapshot().sessions()) {
      return;
    }
    sessions = seen.snapshot().sessions();
    removeEnded();
    for (Versioned<Session> session : sessions.all().values()) {
      String id = session.value().id();
      if (!session.value().ttl().isZero() && !timers.containsKey(id)) {
        Timer timer = new Timer(session);
        timers.put(id, timer);
        restart(now, timer);
      }
    }
  }

  private void clear() {
    timers.values().forEach(timer -> answer(timer, Renewal.NOT_LEADING));
    timers.clear();
    due.clear();
    inProgress.clear();
    sessions = null;
  }

  /**
   * Removes the timers of sessions that have ended. If another session has replaced one under the
   * same id, it gets its full time, and no expiry of the former session can end it.
   */
  private void removeEnded() {
    List<Timer> gone = new ArrayList<>();
    for (Timer timer : timers.values()) {
      if (!exists(timer)) {
        gone.add(timer);
      }
    }
    for (Timer timer : gone) {
      timers.remove(timer.session);
      due.remove(timer);
      answer(timer, exists(timer.session) ? Renewal.RENEWED : Renewal.GONE);
    }
  }

  private boolean exists(Timer timer) {
    Versioned<Session> session = sessions == null ? null : sessions.all().get(timer.session);
    return session != null && session.createIndex() == timer.created;
  }

  private boolean exists(String session) {
    return sessions != null && sessions.all().containsKey(session);
  }

  private void renew(long now, Input.Renew renew) {
    Timer timer = timers.get(renew.session());
    if (!leads) {
      answers.add(new Answer(renew.ticket(), Renewal.NOT_LEADING));
    } else if (!exists(renew.session())) {
      answers.add(new Answer(renew.ticket(), Renewal.GONE));
    } else if (timer == null) {
      answers.add(new Answer(renew.ticket(), Renewal.RENEWED));
    } else if (!timer.ending) {
      restart(now, timer);
      answers.add(new Answer(renew.ticket(), Renewal.RENEWED));
    } else if (timer.waiting.size() < MAX_WAITING) {
      timer.waiting.add(renew.ticket());
    } else {
      answers.add(new Answer(renew.ticket(), Renewal.UNDECIDED));
    }
  }

  private void ended(long now, Input.Ended ended) {
    Timer timer = inProgress.remove(ended.ticket());
    if (timer == null || !exists(timer)) {
      return;
    }
    if (ended.end() == End.UNKNOWN) {
      answer(timer, Renewal.UNDECIDED);
      put(now + RETRY_NANOS, timer);
      return;
    }
    timer.ending = false;
    if (timer.waiting.isEmpty()) {
      put(now + RETRY_NANOS, timer);
    } else {
      restart(now, timer);
      answer(timer, Renewal.RENEWED);
    }
  }

  private void expire(long now) {
    while (!due.isEmpty() && due.first().at <= now && inProgress.size() < MAX_IN_PROGRESS) {
      Timer timer = due.removeFirst();
      timer.ending = true;
      inProgress.put(nextTicket, timer);
      expiries.add(
          new Expiry(
              nextTicket, new Command.SessionExpire(timer.session, timer.created, termStart)));
      nextTicket++;
    }
  }

  private long wakeAt() {
    return due.isEmpty() || inProgress.size() >= MAX_IN_PROGRESS ? NEVER : due.first().at;
  }

  private void restart(long now, Timer timer) {
    put(now + timer.nanos, timer);
  }

  private void put(long at, Timer timer) {
    due.remove(timer);
    timer.at = at;
    due.add(timer);
  }

  private void answer(Timer timer, Renewal renewal) {
    timer.waiting.forEach(ticket -> answers.add(new Answer(ticket, renewal)));
    timer.waiting.clear();
  }
}
