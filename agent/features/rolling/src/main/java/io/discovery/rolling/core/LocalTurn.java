package io.discovery.rolling.core;

import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One turn of this machine, as it is stored across restarts of the agent.
 *
 * @param alone ids of the instances whose clients no other instance can take. They are not drained,
 *     because that would only prolong the outage.
 * @param forced whether it went on without a grant
 * @param problem why it has failed, or was postponed or aborted
 */
public record LocalTurn(
    Order order,
    Phase phase,
    Outcome outcome,
    List<String> alone,
    boolean forced,
    String problem,
    Progress progress,
    Evidence evidence) {

  public LocalTurn {
    alone = List.copyOf(alone);
    // The file of version 0.3.0 has none.
    progress =
        Objects.requireNonNullElse(progress, new Progress(true, false, false, RunResult.NONE));
    // Nor has that of version 0.4.0.
    evidence = Objects.requireNonNullElse(evidence, Evidence.NONE);
  }

  /** The steps of a turn. */
  public enum Phase {
    /** The turn is due, but no command waits for it. */
    PENDING,
    /** A command waits for the slots. */
    WAITING,
    /** The instances leave the answers, and the grace period runs. */
    DRAINING,
    /** The command may begin. */
    READY,
    /** The command runs. Puppet returns to the drain before a change that needs one. */
    RUNNING,
    /** The checks must pass on new results, and then go on passing while there is traffic. */
    CHECKING,
    /** An instance has not proved healthy. The turn keeps its slots until it does. */
    FAILED,
    DONE,
    /** The command has failed without harm, or an operator has ended the turn. */
    ABORTED;

    /** Whether a turn in this phase has its slots. */
    public boolean holds() {
      return this != PENDING && this != WAITING && !isOver();
    }

    /** Whether a command waits to begin, or to go on. */
    boolean isBeforeStart() {
      return this == WAITING || this == DRAINING || this == READY;
    }

    boolean hasCommand() {
      return isBeforeStart() || this == RUNNING;
    }

    public boolean isOver() {
      return this == DONE || this == ABORTED;
    }
  }

  /** How the command itself has ended. */
  public enum Outcome {
    UNKNOWN,
    SUCCEEDED,
    FAILED,
    /** A Puppet run has made some of its changes, and could not drain for the others. */
    POSTPONED
  }

  /**
   * How far a turn has come.
   *
   * @param drain whether its instances are to be out of the answers while it has its slots
   * @param begun whether its command may have changed something
   * @param repair whether it follows a turn whose instances have not proved healthy
   */
  public record Progress(boolean drain, boolean begun, boolean repair, RunResult result) {}

  /**
   * What a turn is judged by, apart from the checks of its instances.
   *
   * @param baseline null until the turn is ready for the first time
   * @param wasDown see {@link Turn.Assessment}
   */
  public record Evidence(@Nullable Baseline baseline, boolean wasDown, List<Doubt> doubts) {
    static final Evidence NONE = new Evidence(null, false, List.of());

    public Evidence {
      doubts = List.copyOf(doubts);
    }
  }

  /** A repair is compared with the machine as it was before the unproved turn. */
  static LocalTurn waiting(Order order, @Nullable LocalTurn unproved) {
    boolean repair = unproved != null && !unproved.isRemoval();
    List<String> lost =
        unproved == null || !order.isChange() ? List.of() : unproved.progress.result().lost();
    Progress progress =
        new Progress(!order.isChange(), false, repair, RunResult.NONE.with("", lost, false));
    Evidence evidence =
        unproved != null && repair && (unproved.order.isChange() || unproved.evidence.wasDown())
            ? unproved.evidence
            : Evidence.NONE;
    return new LocalTurn(
            order, Phase.WAITING, Outcome.UNKNOWN, List.of(), false, "", progress, evidence)
        .doubting(List.of());
  }

  /** Whether it has failed only because instances are no longer declared. */
  public boolean isRemoval() {
    return phase == Phase.FAILED && evidence.doubts().equals(List.of(Doubt.REMOVED));
  }

  LocalTurn withOrder(Order next) {
    return new LocalTurn(next, phase, outcome, alone, forced, problem, progress, evidence);
  }

  LocalTurn judgedBy(Baseline baseline, boolean wasDown) {
    return withEvidence(new Evidence(baseline, wasDown, evidence.doubts()));
  }

  LocalTurn doubting(List<Doubt> doubts) {
    return withEvidence(new Evidence(evidence.baseline(), evidence.wasDown(), doubts));
  }

  private LocalTurn withEvidence(Evidence next) {
    return new LocalTurn(order, phase, outcome, alone, forced, problem, progress, next);
  }

  /** The turn without a drain of these instances. After the grace period, no drain begins. */
  LocalTurn sparing(List<String> ids) {
    List<String> all =
        phase == Phase.DRAINING
            ? ids
            : Stream.concat(alone.stream(), ids.stream()).distinct().toList();
    return new LocalTurn(order, phase, outcome, all, forced, problem, progress, evidence);
  }

  /** Whether the instances are kept out of the answers. */
  public boolean drains() {
    return progress.drain() && phase.holds() && phase != Phase.FAILED;
  }

  /** Whether only another Puppet run can complete the turn, whatever the checks say. */
  public boolean isUnfinished() {
    return order.isChange()
        && outcome != Outcome.SUCCEEDED
        && !progress.result().unchanged()
        && phase.holds()
        && !phase.hasCommand();
  }

  LocalTurn in(Phase next) {
    return in(next, "");
  }

  LocalTurn in(Phase next, String why) {
    return new LocalTurn(order, next, outcome, alone, forced, line(why), progress, evidence);
  }

  /** The text on one line that the catalog accepts. */
  static String line(String text) {
    String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
    int length = line.codePointCount(0, line.length());
    return line.substring(
        0, line.offsetByCodePoints(0, Math.min(length, RollingState.MAX_TEXT / 2)));
  }

  LocalTurn granted(List<String> withoutOthers, boolean byForce) {
    return new LocalTurn(
        order, Phase.DRAINING, outcome, withoutOthers, byForce, "", progress, evidence);
  }

  LocalTurn draining(boolean drain) {
    return with(new Progress(drain, progress.begun(), progress.repair(), progress.result()));
  }

  LocalTurn started() {
    return with(new Progress(progress.drain(), true, progress.repair(), progress.result()))
        .in(Phase.RUNNING);
  }

  /** Whether a Puppet run has changed something, so that the turn must not give up its slots. */
  boolean hasChanged() {
    return order.isChange() && progress.begun();
  }

  /** The turn when the command may not begin, or may not go on to a change that needs a drain. */
  LocalTurn postponed(String why) {
    return hasChanged() ? draining(false).in(Phase.RUNNING, why) : in(Phase.PENDING, why);
  }

  LocalTurn checking(Outcome ended) {
    return new LocalTurn(order, Phase.CHECKING, ended, alone, forced, "", progress, evidence);
  }

  LocalTurn reported(List<String> awaited, RunResult result) {
    Progress next = new Progress(progress.drain(), true, progress.repair(), result);
    return new LocalTurn(
        order.awaiting(awaited), phase, outcome, alone, forced, problem, next, evidence);
  }

  /** The turn when an operator accepts it as it is. */
  LocalTurn accepted() {
    RunResult result = progress.result().with(Turn.Run.UNPROVED, List.of(), false);
    return reported(order.awaited(), result).doubting(List.of()).complete();
  }

  /** The turn after its proof. What its run has held back is still due. */
  LocalTurn complete() {
    return in(progress.result().held() ? Phase.PENDING : Phase.DONE);
  }

  private LocalTurn with(Progress next) {
    return new LocalTurn(order, phase, outcome, alone, forced, problem, next, evidence);
  }

  /**
   * The turn for the catalog; null if the catalog is to forget it.
   *
   * @param ageMillis of the turn
   */
  Turn.@Nullable Request request(long ageMillis) {
    Turn.State state =
        switch (phase) {
          case PENDING -> Turn.State.PENDING;
          case WAITING -> Turn.State.WAITING;
          case DRAINING, READY, RUNNING, CHECKING -> Turn.State.HELD;
          case FAILED -> Turn.State.FAILED;
          case DONE -> Turn.State.DONE;
          case ABORTED -> null;
        };
    Order.PuppetRun run = order.run();
    // Without a grant, nobody has tested before the change whether other machines could connect.
    boolean unproved =
        forced && phase == Phase.DONE && order.isChange() && !progress.result().unchanged();
    return state == null
        ? null
        : new Turn.Request(
            order.id(),
            order.serviceIds(),
            order.reboot(),
            state,
            order.author(),
            order.reason(),
            order.graceMillis() + order.timeoutMillis(),
            problem,
            new Turn.Run(
                run == null ? List.of() : run.served(),
                run == null ? 0 : Math.max(1, run.catalogAgeMillis() + ageMillis),
                unproved ? Turn.Run.UNPROVED : progress.result().digest(),
                phase == Phase.DONE ? List.of() : progress.result().resources(),
                isUnfinished(),
                assessment()));
  }

  Turn.Assessment assessment() {
    Order.PuppetRun run = order.run();
    // The evidence may be that of an earlier turn, which has brought the instances back.
    boolean wasDown = evidence.wasDown() && (run == null || run.served().isEmpty());
    return new Turn.Assessment(run != null && run.keeps(), wasDown, evidence.doubts());
  }
}
