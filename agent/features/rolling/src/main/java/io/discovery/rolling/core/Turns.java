package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one machine. The shell passes on what commands and the catalog say, calls {@link
 * #advance}, stores {@link #all} and only then acts on it. Times are monotonic, ns. One thread.
 *
 * <p>The agent, not the command, ends a turn, because a command may be killed and does not survive
 * a reboot.
 */
public final class Turns {
  /** A command that should renew its turn and is silent for so long has ended. */
  public static final long LEASE = 30 * TimedTurn.SECOND;

  private static final long NO_VERSION = -1;

  private final String node;
  private final Map<String, TimedTurn> entries = new LinkedHashMap<>();
  private @Nullable CatalogTurns view;
  private long advancedAt;

  /** The version for which a declaration may still be on its way. */
  private long declaredFor = NO_VERSION;

  /** Whether an earlier process may have left such a declaration. */
  private boolean inherited;

  /**
   * Continues the turns of an earlier process.
   *
   * @param rebooted whether the machine has booted since they were stored
   */
  public Turns(String node, List<LocalTurn> stored, boolean rebooted, long now) {
    this.node = node;
    advancedAt = now;
    inherited = !stored.isEmpty();
    for (LocalTurn turn : stored) {
      entries.put(turn.order().id(), new TimedTurn(rebooted ? afterBoot(turn) : turn, now));
    }
  }

  /**
   * Gives a stored turn the times of the earlier process. Call it before any step.
   *
   * @param checked for how long it has waited for its checks
   */
  public void resume(String id, long age, long checked) {
    TimedTurn entry = entries.get(id);
    if (entry != null) {
      entry.resume(age, checked);
    }
  }

  private static LocalTurn afterBoot(LocalTurn turn) {
    boolean reboot = turn.order().reboot();
    if (turn.order().isChange()) {
      return turn.phase().hasCommand() ? withoutRun(turn) : turn;
    }
    return switch (turn.phase()) {
      case PENDING, WAITING, DRAINING, READY -> turn.in(reboot ? Phase.DONE : Phase.PENDING);
      case RUNNING, CHECKING, FAILED ->
          turn.draining(true).checking(reboot ? Outcome.SUCCEEDED : turn.outcome());
      case DONE, ABORTED -> turn;
    };
  }

  /** The turn of a Puppet run that has ended without a report. */
  private static LocalTurn withoutRun(LocalTurn turn) {
    return turn.hasChanged() ? turn.checking(Outcome.UNKNOWN) : turn.in(Phase.PENDING);
  }

  /** Adds a turn in place of the pending ones that it covers. Returns why not, or an empty text. */
  public String begin(Order order, long now) {
    for (LocalTurn other : all()) {
      if (other.order().overlaps(order) && excludes(other, order)) {
        return "%s by %s is in progress".formatted(other.order().what(), other.order().author());
      }
    }
    Order next = order;
    LocalTurn unproved = null;
    for (LocalTurn found : all()) {
      if (found.phase().isOver() || !found.order().overlaps(order)) {
        continue;
      }
      // Only one run of Puppet at a time asks for turns, so the earlier one is over.
      change(found.order().id(), now, Phase::hasCommand, Turns::withoutRun);
      LocalTurn other = Objects.requireNonNull(entries.get(found.order().id())).turn();
      next = order.covers(other.order()) ? next.replacing(other.order()) : next;
      if (other.isRemoval()) {
        unproved = unproved == null ? other : unproved;
      } else if (other.phase().holds()) {
        unproved =
            unproved == null || unproved.isRemoval() || !unproved.order().isChange()
                ? other
                : unproved;
        next = next.after(other.order());
        boolean failed = other.phase() == Phase.FAILED || other.isUnfinished();
        next = failed && other.outcome() != Outcome.POSTPONED ? next.asRepair() : next;
      }
    }
    removeCovered(order, Phase.PENDING::equals);
    if (next.serviceIds().size() > RollingState.MAX_TURNS) {
      return "a turn can include at most " + RollingState.MAX_TURNS + " services";
    }
    if (entries.size() >= RollingState.MAX_TURNS) {
      return "this machine has %d open turns; end them with \"discovery rolling release NODE\""
          .formatted(entries.size());
    }
    entries.put(
        order.id(), new TimedTurn(LocalTurn.waiting(next, unproved), now).following(unproved));
    return "";
  }

  /** A turn that only waits for its checks must not keep a repair out. */
  private static boolean excludes(LocalTurn other, Order order) {
    if (other.phase() == Phase.CHECKING) {
      return !order.isChange() && (order.reboot() || !other.order().reboot());
    }
    return other.phase().hasCommand() && !(order.isChange() && other.order().isChange());
  }

  private void removeCovered(Order order, Predicate<Phase> phases) {
    entries
        .values()
        .removeIf(it -> phases.test(it.turn().phase()) && order.covers(it.turn().order()));
  }

  /**
   * Ends the pending turns of an author for these instances, whose changes are no longer wanted.
   */
  public void withdraw(List<String> serviceIds, String author, long now) {
    for (LocalTurn turn : all()) {
      Order order = turn.order();
      if (!order.reboot()
          && order.author().equals(author)
          && !Collections.disjoint(order.serviceIds(), serviceIds)) {
        // The lease of a Puppet run that was killed while it waited may still last.
        boolean waits = order.isChange() && turn.phase().isBeforeStart() && !turn.hasChanged();
        change(order.id(), now, it -> waits || it == Phase.PENDING, it -> it.in(Phase.ABORTED));
      }
    }
  }

  /** Notes that the turn's command still runs. */
  public void renew(String id, long now) {
    TimedTurn entry = entries.get(id);
    if (entry != null) {
      entry.renew(now);
    }
  }

  /** Goes on without the catalog. */
  public void force(String id, long now) {
    change(
        id,
        now,
        phase -> phase == Phase.WAITING || phase == Phase.DRAINING,
        it -> it.granted(it.alone(), true));
  }

  /** Drains the instances of a turn that has begun without a drain. It then needs a new start. */
  public void drain(String id, long now) {
    change(
        id,
        now,
        phase -> phase.hasCommand() && phase.holds(),
        it -> it.drains() ? it : it.draining(true).in(Phase.DRAINING));
  }

  /**
   * Notes that the command begins. It may only if the turn is running afterwards, without a
   * problem. The turn then takes the slots of the unproved turns that it covers.
   */
  public void start(String id, long now) {
    TimedTurn entry = entries.get(id);
    if (entry != null && entry.turn().phase() == Phase.READY) {
      entry.set(entry.turn().started(), now);
      removeCovered(
          entry.turn().order(), phase -> phase == Phase.CHECKING || phase == Phase.FAILED);
    }
  }

  /** Notes that the command gives up before a restart, or before a change that needs a drain. */
  public void postpone(String id, long now) {
    change(
        id,
        now,
        Phase::hasCommand,
        it -> it.hasChanged() && it.phase() == Phase.RUNNING ? it : it.postponed(""));
  }

  /** Notes the end of a restart. No check may still run that began before. */
  public void end(String id, boolean succeeded, long now) {
    // The command for a reboot returns before the machine goes down.
    change(
        id,
        now,
        Phase.RUNNING::equals,
        it ->
            it.order().isChange() || (succeeded && it.order().reboot())
                ? it
                : it.checking(succeeded ? Outcome.SUCCEEDED : Outcome.FAILED));
  }

  /**
   * Notes the end of a Puppet run, also after its lease. No check may still run that began before.
   */
  public void report(String id, Outcome outcome, RunResult result, long now) {
    change(
        id,
        now,
        Phase::holds,
        it ->
            it.hasChanged() && it.outcome() == Outcome.UNKNOWN
                ? reported(it, outcome, result)
                : it);
  }

  private static LocalTurn reported(LocalTurn turn, Outcome outcome, RunResult result) {
    List<String> lostBefore = turn.progress().result().lost();
    boolean isFirst = !turn.progress().repair() && lostBefore.isEmpty();
    boolean unchanged = result.unchanged() && outcome == Outcome.FAILED && isFirst;
    if (outcome == Outcome.POSTPONED && result.resources().isEmpty() && isFirst) {
      return turn.in(Phase.PENDING);
    }
    // An instance that was down, and is meant to be, is no worse than before.
    Order order = turn.order();
    List<String> awaited =
        result.services().stream()
            .filter(order.serviceIds()::contains)
            .filter(id ->
                !(unchanged || result.stopped().contains(id))
                    || order.proof().was(id) != CheckStatus.CRITICAL)
            .toList();
    List<String> lost =
        order.serviceIds().stream()
            .filter(id -> result.lost().contains(id) || lostBefore.contains(id))
            .filter(id -> !result.services().contains(id))
            .toList();
    String digest = unchanged ? Turn.Run.UNCHANGED : result.digest();
    return turn.reported(awaited, result.with(digest, lost, unchanged)).checking(outcome);
  }

  private void change(String id, long now, Predicate<Phase> from, UnaryOperator<LocalTurn> step) {
    TimedTurn entry = entries.get(id);
    if (entry != null && from.test(entry.turn().phase())) {
      entry.set(step.apply(entry.turn()), now);
    }
  }

  /** Takes an answer of a server; null if there is none, or nobody asks for one. */
  public void observe(@Nullable CatalogTurns answer) {
    if (answer == null || view == null || answer.index() >= view.index()) {
      view = answer;
    }
  }

  /** Takes every step that is due. */
  public void advance(long now, Observations machine) {
    List<String> inTurns =
        all().stream()
            .filter(it -> it.phase().holds())
            .flatMap(it -> it.order().serviceIds().stream())
            .toList();
    entries.values().forEach(entry -> entry.disregard(inTurns));
    advancedAt = now;
    entries.values().forEach(entry -> entry.advance(now, view, machine));
    if (view != null && (!view.supported() || declaration() == null)) {
      entries.values().removeIf(entry -> entry.isForgotten(now));
    }
  }

  /** The turns, the oldest first. */
  public List<LocalTurn> all() {
    return entries.values().stream().map(TimedTurn::turn).toList();
  }

  /** The ids of the instances that wait for their slots. */
  public Stream<String> waiting() {
    return all().stream()
        .filter(turn -> turn.phase() == Phase.WAITING)
        .flatMap(turn -> turn.order().serviceIds().stream());
  }

  /** The instances whose checks should run now, whatever their interval. */
  public List<String> watched() {
    return entries.values().stream().flatMap(TimedTurn::watched).distinct().toList();
  }

  /** The instances to keep out of the answers, each with its turn. */
  public SortedMap<String, Order> drains() {
    SortedMap<String, Order> drains = new TreeMap<>();
    for (TimedTurn entry : entries.values()) {
      entry.drained().forEach(id -> drains.put(id, entry.turn().order()));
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
        entries.values().stream()
            .map(entry -> entry.request(advancedAt))
            .filter(Objects::nonNull)
            .toList();
    Map<String, Turn.Request> wanted = new HashMap<>();
    requests.stream()
        .filter(request -> request.state() != Turn.State.DONE)
        .forEach(request -> wanted.put(request.id(), request));
    boolean same =
        wanted.size() == known.turns().size()
            && known.turns().stream().allMatch(seen -> seen.shows(wanted.get(seen.id())));
    // Only a newer version proves that no earlier declaration will still be applied.
    return same && !inherited && known.version() > declaredFor
        ? null
        : new RollingCommands.Declare(node, known.version(), requests);
  }

  /** When to call {@link #advance} again at the latest; {@link Long#MAX_VALUE} without a turn. */
  public long nextStep(long now) {
    return entries.values().stream()
        .mapToLong(entry -> entry.nextStep(now))
        .min()
        .orElse(TimedTurn.NEVER);
  }
}
