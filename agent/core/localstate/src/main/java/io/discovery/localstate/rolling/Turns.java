package io.discovery.localstate.rolling;

import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.RollingState;
import io.discovery.catalog.Turn;
import io.discovery.localstate.rolling.LocalTurn.Order;
import io.discovery.localstate.rolling.LocalTurn.Outcome;
import io.discovery.localstate.rolling.LocalTurn.Phase;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one machine. The shell passes on what commands and the catalog say, calls {@link
 * #advance}, stores {@link #all} and only then acts on it. Times are monotonic, ns. One thread.
 *
 * <p>The agent, not the command, ends a turn, because a command may be killed and does not survive
 * a reboot.
 */
public final class Turns {
  private static final long SECOND = 1_000_000_000L;
  private static final long MILLI = 1_000_000L;

  /** A command that has not begun its restart and is silent for so long has ended. */
  public static final long LEASE = 30 * SECOND;

  /** How long a turn that is over remains, for its command to read. */
  private static final long KEPT = 60 * SECOND;

  /** How long a turn outlives its services, whose files Puppet may remove and write again. */
  private static final long WITHOUT_SERVICE = 3600 * SECOND;

  private static final long NEVER = Long.MAX_VALUE;
  private static final long NO_VERSION = -1;

  private final String node;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private @Nullable CatalogTurns view;

  /** The version for which a declaration may still be on its way. */
  private long declaredFor = NO_VERSION;

  /** Whether an earlier process may have left such a declaration. */
  private boolean inherited;

  /** A turn with its times, which begin again with the agent. */
  private static final class Entry {
    LocalTurn turn;
    long since;
    long heardAt;
    long declaredAt;
    long drainedAt = NEVER;

    /** Results from before this time do not count. */
    long checkedFrom;

    Entry(LocalTurn turn, long now) {
      this.turn = turn;
      since = now;
      heardAt = now;
      declaredAt = now;
      checkedFrom = now;
    }

    void set(LocalTurn next, long now) {
      if (next.phase() != turn.phase()) {
        since = now;
        drainedAt = NEVER;
        checkedFrom = turn.phase() == Phase.RUNNING ? now : checkedFrom;
      }
      turn = next;
    }
  }

  /**
   * Continues the turns of an earlier process.
   *
   * @param rebooted whether the machine has booted since they were stored
   */
  public Turns(String node, List<LocalTurn> stored, boolean rebooted, long now) {
    this.node = node;
    inherited = !stored.isEmpty();
    for (LocalTurn turn : stored) {
      entries.put(turn.order().id(), new Entry(rebooted ? afterBoot(turn) : turn, now));
    }
  }

  private static LocalTurn afterBoot(LocalTurn turn) {
    boolean reboot = turn.order().reboot();
    return switch (turn.phase()) {
      case PENDING, WAITING, DRAINING, READY -> turn.in(reboot ? Phase.DONE : Phase.PENDING);
      case RUNNING, CHECKING, FAILED -> turn.checking(reboot ? Outcome.SUCCEEDED : turn.outcome());
      case DONE, ABORTED -> turn;
    };
  }

  /** Adds a turn in place of the pending ones that it covers. Returns why not, or an empty text. */
  public String begin(Order order, long now) {
    for (LocalTurn other : all()) {
      if ((other.phase() == Phase.WAITING || other.phase().drains())
          && other.order().overlaps(order)) {
        return "%s by %s is in progress".formatted(other.order().what(), other.order().author());
      }
    }
    entries
        .values()
        .removeIf(it -> it.turn.phase() == Phase.PENDING && order.covers(it.turn.order()));
    if (entries.size() >= RollingState.MAX_TURNS) {
      return "this machine has %d turns; release some".formatted(entries.size());
    }
    LocalTurn turn = new LocalTurn(order, Phase.WAITING, Outcome.UNKNOWN, List.of(), false, "");
    entries.put(order.id(), new Entry(turn, now));
    return "";
  }

  /** Notes that the turn's command still runs. */
  public void renew(String id, long now) {
    Entry entry = entries.get(id);
    if (entry != null) {
      entry.heardAt = now;
    }
  }

  /** Goes on without the catalog. */
  public void force(String id, long now) {
    change(
        id,
        now,
        phase -> phase == Phase.WAITING || phase == Phase.DRAINING,
        it -> new LocalTurn(it.order(), Phase.DRAINING, it.outcome(), it.alone(), true, ""));
  }

  /** Notes that the command begins the restart. It may only if the turn is running afterwards. */
  public void start(String id, long now) {
    change(id, now, Phase.READY::equals, it -> it.in(Phase.RUNNING));
  }

  /** Notes that the command gives up without having restarted anything. */
  public void postpone(String id, long now) {
    change(id, now, it -> it.isBeforeStart() || it == Phase.RUNNING, it -> it.in(Phase.PENDING));
  }

  /** Notes the end of the restart. No check may still run that began before. */
  public void end(String id, boolean succeeded, long now) {
    // The command for a reboot returns before the machine goes down.
    change(
        id,
        now,
        Phase.RUNNING::equals,
        it ->
            succeeded && it.order().reboot()
                ? it
                : it.checking(succeeded ? Outcome.SUCCEEDED : Outcome.FAILED));
  }

  private void change(String id, long now, Predicate<Phase> from, UnaryOperator<LocalTurn> step) {
    Entry entry = entries.get(id);
    if (entry != null && from.test(entry.turn.phase())) {
      entry.set(step.apply(entry.turn), now);
    }
  }

  /** Takes an answer of a server; null if there is none, or nobody asks for one. */
  public void observe(@Nullable CatalogTurns answer) {
    if (answer == null || view == null || answer.index() >= view.index()) {
      view = answer;
    }
  }

  /**
   * Takes every step that is due.
   *
   * @param health of an instance by its id; null if it is not declared
   */
  public void advance(long now, Function<String, @Nullable InstanceHealth> health) {
    for (Entry entry : List.copyOf(entries.values())) {
      entry.set(next(entry, now, health), now);
      if (entry.turn.phase() == Phase.FAILED) {
        // The newer turn has the same slots.
        entries
            .values()
            .removeIf(
                it ->
                    it.turn.phase() == Phase.FAILED
                        && it.since < entry.since
                        && entry.turn.order().covers(it.turn.order()));
      }
    }
    if (view != null && (!view.supported() || declaration() == null)) {
      entries.values().removeIf(it -> it.turn.phase().isOver() && now - it.since >= KEPT);
    }
  }

  private LocalTurn next(Entry entry, long now, Function<String, @Nullable InstanceHealth> health) {
    LocalTurn turn = entry.turn;
    Order order = turn.order();
    CatalogTurns.Seen seen = view == null ? null : view.find(order.id());
    if (turn.phase().isOver()) {
      return turn;
    }
    if (seen != null && seen.state() == Turn.State.RELEASED) {
      return turn.in(Phase.ABORTED, "an operator has released the turn");
    }
    boolean lasts = turn.phase() == Phase.PENDING || turn.phase() == Phase.FAILED;
    if (!lasts
        || order.reboot()
        || order.serviceIds().stream().anyMatch(id -> health.apply(id) != null)) {
      entry.declaredAt = now;
    } else if (now - entry.declaredAt >= WITHOUT_SERVICE) {
      return turn.in(Phase.ABORTED, "the service was removed");
    }
    if (turn.phase().isBeforeStart()) {
      return now - entry.heardAt >= LEASE ? turn.in(Phase.PENDING) : prepared(entry, seen, now);
    }
    if (turn.phase() == Phase.RUNNING) {
      boolean lost = now - entry.since >= order.timeoutMillis() * MILLI + LEASE;
      return lost ? turn.checking(Outcome.UNKNOWN) : turn;
    }
    return turn.phase() == Phase.PENDING ? turn : checked(entry, now, health);
  }

  private LocalTurn prepared(Entry entry, CatalogTurns.@Nullable Seen seen, long now) {
    LocalTurn turn = entry.turn;
    boolean granted = seen != null && seen.state() == Turn.State.HELD;
    if (turn.phase() == Phase.WAITING) {
      return seen != null && granted
          ? new LocalTurn(turn.order(), Phase.DRAINING, turn.outcome(), seen.alone(), false, "")
          : turn;
    }
    if (view != null && !granted && !turn.forced()) {
      return turn.in(Phase.WAITING);
    }
    if (turn.alone().containsAll(turn.order().serviceIds())) {
      return turn.in(Phase.READY);
    }
    if (turn.forced() || (seen != null && seen.drained())) {
      entry.drainedAt = Math.min(entry.drainedAt, now);
    } else if (seen != null) {
      entry.drainedAt = NEVER;
    }
    return graceEnd(entry) <= now ? turn.in(Phase.READY) : turn;
  }

  private static long graceEnd(Entry of) {
    return of.drainedAt == NEVER ? NEVER : of.drainedAt + of.turn.order().graceMillis() * MILLI;
  }

  private static LocalTurn checked(
      Entry entry, long now, Function<String, @Nullable InstanceHealth> health) {
    LocalTurn turn = entry.turn;
    String problem = "";
    boolean down = false;
    for (String id : turn.order().awaited()) {
      InstanceHealth found = health.apply(id);
      if (found == null) {
        problem = id + " is not registered";
      } else if (found.measuredAt() <= entry.checkedFrom) {
        problem = problem.isEmpty() ? "a check of " + id + " has no new result" : problem;
      } else if (!found.problem().isEmpty()) {
        problem = found.problem();
        down |= found.critical();
      }
    }
    if (problem.isEmpty()) {
      return switch (turn.outcome()) {
        case SUCCEEDED -> turn.in(Phase.DONE);
        case UNKNOWN -> turn.in(Phase.PENDING);
        // An instance that was down and is back has been started again by someone else.
        case FAILED ->
            turn.phase() == Phase.FAILED
                ? turn.in(Phase.DONE)
                : turn.in(Phase.ABORTED, "the command has failed, but the checks pass");
      };
    }
    boolean late = now - entry.since >= turn.order().timeoutMillis() * MILLI;
    return turn.phase() == Phase.CHECKING && (late || (down && turn.outcome() == Outcome.FAILED))
        ? turn.in(Phase.FAILED, problem)
        : turn;
  }

  /** The turns, the oldest first. */
  public List<LocalTurn> all() {
    return entries.values().stream().map(entry -> entry.turn).toList();
  }

  /** The instances to keep out of the answers, each with its turn. */
  public SortedMap<String, Order> drains() {
    SortedMap<String, Order> drains = new TreeMap<>();
    for (LocalTurn turn : all()) {
      if (turn.phase().drains()) {
        turn.order().serviceIds().stream()
            .filter(id -> !turn.alone().contains(id))
            .forEach(id -> drains.put(id, turn.order()));
      }
    }
    return drains;
  }

  /** The command to submit now; null if the catalog has these turns, or does not answer. */
  public RollingCommands.@Nullable Declare declare() {
    RollingCommands.Declare command = view == null || !view.supported() ? null : declaration();
    if (command != null) {
      declaredFor = command.version();
      inherited = false;
    }
    return command;
  }

  private RollingCommands.@Nullable Declare declaration() {
    CatalogTurns known = Objects.requireNonNull(view);
    List<Turn.Request> requests =
        all().stream().map(LocalTurn::request).filter(Objects::nonNull).toList();
    Map<String, Turn.State> wanted = new HashMap<>();
    requests.stream()
        .filter(request -> request.state() != Turn.State.DONE)
        .forEach(request -> wanted.put(request.id(), request.state()));
    boolean same =
        wanted.size() == known.turns().size()
            && known.turns().stream().allMatch(seen -> seen.state() == wanted.get(seen.id()));
    // Only a newer version proves that no earlier declaration will still be applied.
    return same && !inherited && known.version() > declaredFor
        ? null
        : new RollingCommands.Declare(node, known.version(), requests);
  }

  /** When to call {@link #advance} again at the latest; {@link Long#MAX_VALUE} without a turn. */
  public long nextStep(long now) {
    long next = NEVER;
    for (Entry entry : entries.values()) {
      long pause =
          switch (entry.turn.phase()) {
            case PENDING, DONE, ABORTED -> KEPT;
            case CHECKING -> SECOND / 10;
            case WAITING, DRAINING, READY, RUNNING, FAILED -> SECOND;
          };
      next = Math.min(next, now + pause);
      next = entry.turn.phase() == Phase.DRAINING ? Math.min(next, graceEnd(entry)) : next;
    }
    return next;
  }
}
