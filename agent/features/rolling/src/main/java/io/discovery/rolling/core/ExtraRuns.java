package io.discovery.rolling.core;

import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this machine asks for an extra run of Puppet: for a held change, or for a turn that
 * has failed on a resource. {@link RunPermits} answers. Times are monotonic, ns. One thread.
 *
 * <p>Each run replaces the turn of the last one, so a change is known by {@link Order#requestedAt}.
 */
public final class ExtraRuns {
  /** Most extra runs for one change. After them it waits for Puppet's regular runs. */
  public static final int MAX_RUNS = 5;

  private static final long MINUTE = 60 * TimedTurn.SECOND;

  /** For the run that has held the change to end. */
  static final long AFTER_HOLD = 3 * TimedTurn.SECOND;

  /** After a failed resource, and after runs that were held although the slot was free. */
  static final long AFTER_FAILURE = 2 * MINUTE;

  /** After a run that has not asked for the turn: one in noop, or without a catalog. */
  static final long AFTER_NO_EFFECT = 15 * MINUTE;

  private final Map<Long, Integer> runs = new TreeMap<>();

  /** By the ids of the turns that need a run. */
  private final Map<String, Need> needs = new TreeMap<>();

  private boolean running;
  private int lastNumber;
  private long lastStart;

  private record Need(Order order, long notBefore) {
    Need until(long time) {
      return new Need(order, Math.max(notBefore, time));
    }
  }

  /** How many extra runs a change has had. It is stored, because a run may restart the agent. */
  public record Count(long requestedAt, int runs) {}

  /**
   * A run to ask for.
   *
   * @param number from 1 to {@link #MAX_RUNS}
   */
  public record Request(Order order, int number) {
    /** An early run is in vain if its wait is shorter than a turn, so there is only one. */
    public boolean early() {
      return number == 1;
    }
  }

  public ExtraRuns(List<Count> stored, long now) {
    stored.forEach(count -> runs.put(count.requestedAt(), count.runs()));
    lastNumber = stored.stream().mapToInt(Count::runs).max().orElse(0);
    lastStart = now;
  }

  /** Takes the present turns of the machine. */
  public void observe(List<LocalTurn> turns, long now) {
    List<LocalTurn> open =
        turns.stream().filter(it -> it.order().isChange() && !it.phase().isOver()).toList();
    // What an extra run holds continues its count; otherwise two services could alternate forever.
    int inherited = !runs.isEmpty() && now - lastStart < AFTER_NO_EFFECT ? lastNumber : 0;
    runs.keySet().retainAll(open.stream().map(it -> it.order().requestedAt()).toList());
    open.forEach(it -> runs.putIfAbsent(it.order().requestedAt(), inherited));
    lastNumber = open.isEmpty() ? 0 : lastNumber;
    running =
        turns.stream().anyMatch(it -> it.phase().hasCommand() || it.phase() == Phase.CHECKING);

    List<LocalTurn> due = open.stream().filter(this::needsRun).toList();
    needs.keySet().retainAll(due.stream().map(it -> it.order().id()).toList());
    for (LocalTurn turn : due) {
      boolean failed = turn.outcome() == Outcome.FAILED || turn.phase() == Phase.FAILED;
      long pause = failed || runsOf(turn.order()) > 1 ? AFTER_FAILURE : AFTER_HOLD;
      needs.putIfAbsent(turn.order().id(), new Need(turn.order(), now + pause));
    }
  }

  /** The same catalog repairs no failed check, and somebody may have meant to kill a run. */
  private boolean needsRun(LocalTurn turn) {
    boolean unfinished =
        turn.phase() == Phase.FAILED && turn.isUnfinished() && turn.outcome() != Outcome.UNKNOWN;
    return (turn.phase() == Phase.PENDING || unfinished) && runsOf(turn.order()) < MAX_RUNS;
  }

  private int runsOf(Order order) {
    return runs.getOrDefault(order.requestedAt(), 0);
  }

  /** The run to ask for now, if any. */
  public @Nullable Request due(long now) {
    return needs.values().stream()
        .filter(need -> !running && need.notBefore() <= now)
        .min(Comparator.comparingLong(Need::notBefore))
        .map(need -> new Request(need.order(), runsOf(need.order()) + 1))
        .orElse(null);
  }

  /** Notes that the leader has refused; the machine's other turns may still get a run. */
  public void refused(Request request, long retryAt) {
    needs.computeIfPresent(request.order().id(), (_, need) -> need.until(retryAt));
  }

  /** Asks for no run before that time, because Puppet cannot run now. */
  public void suspend(long until) {
    needs.replaceAll((_, need) -> need.until(until));
  }

  /** Notes that Puppet was told to run. */
  public void started(Request request, long now) {
    runs.put(request.order().requestedAt(), request.number());
    lastNumber = request.number();
    lastStart = now;
    suspend(now + AFTER_NO_EFFECT);
  }

  /** What to store. */
  public List<Count> counts() {
    return runs.entrySet().stream()
        .filter(it -> it.getValue() > 0)
        .map(it -> new Count(it.getKey(), it.getValue()))
        .toList();
  }

  /** When a run is due, unless the turns change; {@link Long#MAX_VALUE} if none is. */
  public long nextStep() {
    return running
        ? TimedTurn.NEVER
        : needs.values().stream().mapToLong(Need::notBefore).min().orElse(TimedTurn.NEVER);
  }
}
