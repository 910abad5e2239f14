package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.rolling.core.LocalTurn.Outcome;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.Turn;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One turn with its times, and the steps that it takes by itself. Times are monotonic, ns. */
final class TimedTurn {
  static final long SECOND = 1_000_000_000L;
  static final long MILLI = 1_000_000L;
  static final long NEVER = Long.MAX_VALUE;

  /** How long a turn that is over remains, for its command to read. */
  private static final long KEPT = 60 * SECOND;

  /** How long a turn outlives its services, whose files Puppet may remove and write again. */
  private static final long WITHOUT_SERVICE = 3600 * SECOND;

  /** The same for a turn of Puppet, if a later run has removed them. */
  private static final long AFTER_REMOVAL = 10 * SECOND;

  /** How long the first change waits for other machines to say whether they can connect. */
  private static final long FIRST_CONNECTIONS = 12 * SECOND;

  /** The time that the checks get after a start of the agent, even if their own has ended. */
  private static final long FIRST_RESULTS = 15 * SECOND;

  private long createdAt;
  private LocalTurn turn;
  private long since;
  private long heardAt;
  private long declaredAt;

  /** Whether an instance was declared in this phase. If none was, its loss may be the failure. */
  private boolean wasDeclared;

  private long drainedAt = NEVER;

  /** Results from before this time do not count. */
  private long checkedFrom;

  /** Since when the instances are healthy and have traffic, without interruption. */
  private long healthySince = NEVER;

  /** Whether they have been so in this phase. */
  private boolean wasHealthy;

  /** The doubts that fail the turn, as a server has said last. */
  private List<Doubt> binding = List.of(Doubt.values());

  /** Whether the lost instances were seen to be gone, so that they can return. */
  private boolean wasRemoved;

  /** Whether a comparison has found a closed port, rather than nobody to try it. */
  private boolean wasRefused;

  /** The instances whose checks decide about their traffic again, although the turn waits. */
  private final Set<String> undrained = new HashSet<>();

  /** Whether it takes the place of a failed turn, whose outage may not have been reported yet. */
  private boolean followsFailure;

  /** Null until the instances have proved healthy. */
  private @Nullable Comparison comparison;

  TimedTurn(LocalTurn turn, long now) {
    this.turn = turn;
    wasRemoved = turn.phase() == Phase.FAILED;
    createdAt = now;
    since = now;
    heardAt = now;
    declaredAt = now;
    checkedFrom = now;
  }

  /** Counts the time in an earlier process. The servers judge Puppet's catalog by its age. */
  void resume(long age, long checked) {
    createdAt -= Math.max(0, age);
    long left = Math.max(0, turn.order().timeoutMillis() * MILLI - FIRST_RESULTS);
    since -= turn.phase() == Phase.CHECKING ? Math.clamp(checked, 0, left) : 0;
  }

  TimedTurn following(@Nullable LocalTurn unproved) {
    followsFailure = unproved != null && unproved.phase() == Phase.FAILED && !unproved.isRemoval();
    return this;
  }

  LocalTurn turn() {
    return turn;
  }

  void set(LocalTurn next, long now) {
    if (next.phase() != turn.phase()) {
      since = now;
      drainedAt = NEVER;
      healthySince = next.phase() == Phase.FAILED ? healthySince : NEVER;
      wasHealthy = false;
      wasDeclared = false;
      undrained.clear();
      checkedFrom = next.phase() == Phase.CHECKING ? now : checkedFrom;
    }
    turn = next;
  }

  void renew(long now) {
    heardAt = now;
  }

  Turn.@Nullable Request request(long now) {
    return turn.request((now - createdAt) / MILLI);
  }

  boolean isForgotten(long now) {
    return turn.phase().isOver() && now - since >= KEPT;
  }

  /** The instances to keep out of the answers. */
  Stream<String> drained() {
    return turn.order().serviceIds().stream()
        .filter(id -> turn.drains() && !turn.alone().contains(id) && !undrained.contains(id));
  }

  /** The instances whose checks should run more often than their interval says. */
  Stream<String> watched() {
    if (turn.phase() == Phase.CHECKING) {
      return Stream.concat(
          turn.order().awaited().stream(),
          comparison == null ? Stream.empty() : comparison.watched().stream());
    }
    return healthySince != NEVER && comparison == null
        ? turn.order().awaited().stream()
        : Stream.empty();
  }

  /** Leaves these instances to their own turns. */
  void disregard(List<String> ids) {
    Baseline baseline = turn.evidence().baseline();
    if (baseline != null && !Collections.disjoint(baseline.others(), ids)) {
      turn = turn.judgedBy(baseline.without(ids), turn.evidence().wasDown());
    }
  }

  /**
   * Takes the step that is due.
   *
   * @param view null while no server answers
   */
  void advance(long now, @Nullable CatalogTurns view, Observations machine) {
    if (!turn.phase().isOver()) {
      set(next(now, view, machine), now);
    }
  }

  private LocalTurn next(long now, @Nullable CatalogTurns view, Observations machine) {
    Order order = turn.order();
    CatalogTurns.Seen seen = view == null ? null : view.find(order.id());
    if (seen != null && seen.state() == Turn.State.RELEASED) {
      return turn.in(
          Phase.ABORTED,
          Doubt.areLosses(turn.evidence().doubts()) ? "" : "an operator has released the turn");
    }
    if (seen != null && seen.state().holds() && turn.phase().holds()) {
      binding = seen.binding();
      turn = turn.sparing(seen.alone());
    }
    boolean lasts = turn.phase() == Phase.PENDING || turn.phase() == Phase.FAILED;
    if (!lasts
        || order.reboot()
        || turn.isRemoval()
        || order.serviceIds().stream().anyMatch(id -> machine.health(id) != null)) {
      declaredAt = now;
      wasDeclared = true;
    } else if (now - declaredAt
        >= (wasDeclared && order.isChange() ? AFTER_REMOVAL : WITHOUT_SERVICE)) {
      return turn.in(Phase.ABORTED, "the service was removed");
    }
    if (turn.phase().hasCommand() && hasLostCommand(now)) {
      return turn.phase() == Phase.RUNNING || turn.hasChanged()
          ? turn.checking(Outcome.UNKNOWN)
          : turn.in(Phase.PENDING);
    }
    return switch (turn.phase()) {
      case WAITING -> seen == null ? undeclared(machine) : waited(seen);
      case DRAINING, READY -> withBaseline(prepared(view != null, seen, now), machine, now);
      case CHECKING, FAILED -> checked(seen, now, machine);
      case PENDING, RUNNING, DONE, ABORTED -> turn;
    };
  }

  /** A restart has a time limit; a Puppet run has none, and so renews its lease. */
  private boolean hasLostCommand(long now) {
    return (turn.phase() == Phase.RUNNING && !turn.order().isChange())
        ? now - since >= turn.order().timeoutMillis() * MILLI + Turns.LEASE
        : now - heardAt >= Turns.LEASE;
  }

  /** After an outage, the servers may get the turn before they learn of a recovery. */
  private LocalTurn undeclared(Observations machine) {
    Stream<String> working =
        turn.order().serviceIds().stream()
            .filter(id -> {
              InstanceHealth health = machine.health(id);
              return health != null && health.status() != CheckStatus.CRITICAL;
            });
    return turn.progress().repair() ? turn : turn.withOrder(turn.order().serving(working));
  }

  private LocalTurn waited(CatalogTurns.Seen seen) {
    if (seen.state() == Turn.State.HELD) {
      return turn.granted(seen.alone(), false);
    }
    return seen.refusal().isEmpty() ? turn : turn.postponed(seen.refusal());
  }

  private LocalTurn prepared(boolean answered, CatalogTurns.@Nullable Seen seen, long now) {
    if (!turn.forced()) {
      // Without a server, nobody knows whether the budget still has room.
      if (!answered) {
        return turn;
      }
      if (seen == null || seen.state() != Turn.State.HELD) {
        return turn.hasChanged() ? turn.postponed("the slot was lost") : turn.in(Phase.WAITING);
      }
      if (!seen.refusal().isEmpty()) {
        return turn.postponed(seen.refusal());
      }
    }
    if (!turn.drains() || turn.alone().containsAll(turn.order().serviceIds())) {
      return turn.in(Phase.READY);
    }
    if (turn.phase() == Phase.DRAINING) {
      boolean drained = turn.forced() || (seen != null && seen.drained());
      drainedAt = drained ? Math.min(drainedAt, now) : NEVER;
    }
    return graceEnd() <= now ? turn.in(Phase.READY) : turn;
  }

  /** Keeps the turn from becoming ready until it has its baseline. */
  private LocalTurn withBaseline(LocalTurn next, Observations machine, long now) {
    if (next.phase() != Phase.READY
        || next.evidence().baseline() != null
        || next.progress().begun()) {
      return next;
    }
    Order order = next.order();
    // An attempt from before the drain may have found an instance that was still starting.
    long asked = graceEnd() <= now ? graceEnd() : since;
    Map<String, Connections> attempts = new HashMap<>();
    if (order.isChange() && !next.forced() && !binding.isEmpty()) {
      for (String id : order.serviceIds()) {
        attempts.put(
            id, Objects.requireNonNullElse(machine.connections(id, asked), Connections.UNKNOWN));
      }
    }
    if (now - asked < FIRST_CONNECTIONS
        && !attempts.values().stream().allMatch(Connections::isConclusive)) {
      return turn;
    }
    return next.judgedBy(Baseline.of(order, machine, attempts), wasDown(machine));
  }

  private boolean wasDown(Observations machine) {
    Order order = turn.order();
    Order.PuppetRun run = order.run();
    return !turn.progress().repair()
        && (run == null || run.served().isEmpty())
        && order.serviceIds().stream().allMatch(id -> order.proof().was(id) == CheckStatus.CRITICAL)
        && order.serviceIds().stream()
            .map(machine::health)
            .noneMatch(it -> it != null && it.traits().standby());
  }

  private long graceEnd() {
    return drainedAt == NEVER ? NEVER : drainedAt + turn.order().graceMillis() * MILLI;
  }

  private LocalTurn checked(CatalogTurns.@Nullable Seen seen, long now, Observations machine) {
    comparison = null;
    if (seen != null && seen.allowed()) {
      return turn.accepted();
    }
    List<String> replaced =
        turn.alone().stream().filter(id -> seen != null && !seen.alone().contains(id)).toList();
    Order order = turn.order();
    Verdict verdict = Verdict.of(order, order.awaited(), checkedFrom, machine, replaced);
    long proof = proofMillis(seen) * MILLI;
    boolean late = now - since >= turn.order().timeoutMillis() * MILLI + (wasHealthy ? proof : 0);
    if (turn.isUnfinished()) {
      // The drain lasts until the checks know whether the instances work.
      return turn.phase() == Phase.CHECKING && (late || verdict.probedAt() > checkedFrom)
          ? turn.in(Phase.FAILED, unfinished(verdict))
          : turn;
    }
    if (!verdict.isHealthy()) {
      healthySince = NEVER;
      for (String id : order.awaited()) {
        Verdict own = Verdict.of(order, List.of(id), checkedFrom, machine, replaced);
        // An instance that does not start is reported as after any other reboot.
        if (own.isHealthy() || (order.reboot() && own.critical())) {
          undrained.add(id);
        }
      }
      boolean hopeless =
          (wasHealthy && verdict.worse())
              || (verdict.critical() && turn.outcome() == Outcome.FAILED);
      // An acceptance must not end the turn of an instance that has broken since.
      boolean fails =
          turn.phase() == Phase.CHECKING
              ? late || hopeless
              : verdict.worse() && !turn.evidence().doubts().isEmpty() && !turn.isRemoval();
      if (fails) {
        return turn.doubting(List.of()).in(Phase.FAILED, verdict.problem());
      }
      // A drain would keep an outage that began before the turn from being reported.
      boolean wasDown = followsFailure || turn.evidence().wasDown();
      return verdict.critical() && wasDown ? turn.draining(false) : turn;
    }
    if (turn.outcome() == Outcome.UNKNOWN) {
      return turn.in(Phase.PENDING);
    }
    if (turn.progress().result().unchanged()) {
      return turn.complete();
    }
    if (turn.outcome() == Outcome.FAILED && turn.phase() == Phase.CHECKING) {
      return turn.in(Phase.ABORTED, "the command has failed, but the checks pass");
    }
    healthySince = Math.min(healthySince, now);
    wasHealthy = true;
    long end = healthySince + proof;
    return proof == 0 || (now >= end && verdict.probedAt() >= end)
        ? compared(machine, end, late)
        : turn.draining(false);
  }

  /** Ends the proof. What may recover by itself gets as much time as the checks. */
  private LocalTurn compared(Observations machine, long from, boolean late) {
    if (!turn.order().isChange()) {
      return turn.complete();
    }
    List<String> lost = turn.progress().result().lost();
    List<String> absent = lost.stream().filter(id -> machine.health(id) == null).toList();
    wasRemoved |= !absent.isEmpty();
    Comparison found = new Comparison(turn, wasRemoved ? absent : lost, machine, from);
    comparison = found;
    wasRefused |= found.isRefused();
    boolean over = late || turn.phase() == Phase.FAILED;
    // A turn is not to blame for what happens in the day after its loss.
    List<Doubt> known = turn.evidence().doubts();
    List<Doubt> open =
        found.doubts().stream()
            .filter(it -> binding.contains(it) && (known.isEmpty() || known.contains(it)))
            .toList();
    boolean mayRecover = !open.isEmpty() && !Doubt.areLosses(open) && !over;
    if (mayRecover || (!binding.isEmpty() && !found.isComplete(over))) {
      return turn.draining(false);
    }
    if (open.isEmpty()) {
      return turn.doubting(found.doubts()).complete();
    }
    if (open.equals(known) && turn.phase() == Phase.FAILED) {
      return turn;
    }
    // A port that nobody has tried is no finding, so the turn ends if its peers are removed.
    boolean untried = open.equals(List.of(Doubt.UNREACHABLE)) && !wasRefused;
    return turn.doubting(untried ? List.of() : open).in(Phase.FAILED, found.problem(open));
  }

  private String unfinished(Verdict verdict) {
    String failure =
        turn.outcome() == Outcome.UNKNOWN
            ? "the Puppet run has ended in the middle of its turn"
            : turn.progress().result().failure();
    return verdict.worse() ? failure + "; " + verdict.problem() : failure;
  }

  /**
   * How long the instances must stay healthy. What has failed once gets no benefit of the doubt.
   */
  private long proofMillis(CatalogTurns.@Nullable Seen seen) {
    Order.Proof proof = turn.order().proof();
    if (turn.order().awaited().isEmpty()) {
      return 0;
    }
    boolean proved = seen != null && seen.proved().contains(turn.progress().result().digest());
    return proved && !turn.progress().repair() && turn.phase() != Phase.FAILED
        ? proof.laterMillis()
        : proof.firstMillis();
  }

  /** When to call {@link #advance} again at the latest. */
  long nextStep(long now) {
    long pause =
        switch (turn.phase()) {
          case PENDING, DONE, ABORTED -> KEPT;
          case CHECKING -> SECOND / 10;
          case WAITING, DRAINING, READY, RUNNING, FAILED -> SECOND;
        };
    // A grace period that has ended waits for a server, whose answer wakes the loop.
    return graceEnd() > now ? Math.min(now + pause, graceEnd()) : now + pause;
  }
}
