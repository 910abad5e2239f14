package io.discovery.localstate;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.CheckpointSchedule;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/** The active checks: their states, and the events that change them. */
final class Checks {
  /**
   * Minimum time between two updates of a check's output in the catalog while its status stays the
   * same: 30 s in ns. Otherwise a plugin that prints the time would cause a log entry on every
   * server for each run. Consul waits for 5 min. The first change after a longer time is written at
   * once.
   */
  static final long OUTPUT_PAUSE = 30_000_000_000L;

  private final Map<String, CheckState> states = new HashMap<>();
  private final TimerQueue timers;
  private final Schedule schedule;

  /**
   * Whether there was a view of the catalog. Before the first one it is unknown which checks are
   * new.
   */
  private boolean catalogSeen;

  private PSet<String> flapping = HashTreePSet.empty();
  private PMap<String, CheckDefinition> definitions = HashTreePMap.empty();

  /** Receives the id of each check whose catalog entry may have to change. */
  private final Consumer<String> changed;

  private final CheckpointSchedule checkpoints;

  /** Applies to the checks of the start; null once those are declared. */
  private @Nullable Resumption previous;

  private Resumption.Kind start = Resumption.Kind.FIRST_START;

  /** Whether the first view of the catalog had this node's id, which a new data directory lacks. */
  private boolean sameNode;

  Checks(TimerQueue timers, long seed, CheckpointSchedule checkpoints, Consumer<String> changed) {
    this.checkpoints = checkpoints;
    this.timers = timers;
    this.schedule = new Schedule(timers, seed);
    this.changed = changed;
  }

  /** Continues the previous process with the checks that are declared until {@link #started}. */
  void resume(Resumption from) {
    previous = from;
    start = from.kind();
  }

  void started() {
    previous = null;
  }

  /** The results for a checkpoint; unless it is the last one, only reports outlast the process. */
  Map<String, Checkpoint.Result> results(boolean last, long now) {
    Map<String, Checkpoint.Result> results = new HashMap<>();
    states.forEach((id, state) -> {
      if (last || state.hasTtl()) {
        results.put(id, state.result(now));
      }
    });
    return results;
  }

  @Nullable CheckState get(String id) {
    return states.get(id);
  }

  Iterable<String> ids() {
    return states.keySet();
  }

  /**
   * Sets the definition of a check; null if the check must not be active.
   *
   * @param held the check in the catalog
   */
  void declare(
      String id, @Nullable CheckDefinition definition, @Nullable Check held, StepContext step) {
    CheckState old = states.get(id);
    if (definition == null) {
      retire(old, step);
      return;
    }
    long digest = definition.digest();
    if (old != null && old.digest == digest) {
      old.definition = definition;
      limit(old, step.now);
    } else {
      retire(old, step);
      CheckState fresh = new CheckState(definition, digest);
      states.put(id, fresh);
      fresh.ttlFrom = step.now;
      // The reports of a TTL check need no confirmation.
      if (old != null
          && (old.confirmation.hasBegun() || fresh.hasTtl())
          && old.checksTheSameAs(definition)) {
        fresh.continueFrom(old);
      } else if (previous != null) {
        fresh.resume(previous, step.now);
        flapping = fresh.flapping.now() ? flapping.plus(id) : flapping;
      }
      boolean known =
          held != null && fresh.continueFrom(held, previous != null && isOnlyInCatalog(fresh));
      known |= previous != null && fresh.confirmation.hasBegun();
      schedule.begin(fresh, known || !catalogSeen, step.now);
      if (fresh.hasTtl()) {
        awaitReport(fresh, step.now);
        checkpoints.changed(step.now);
      }
    }
    definitions = definitions.plus(id, definition);
    changed.accept(id);
  }

  /** A version without checkpoints has kept statuses there; after its crash only reports count. */
  private boolean isOnlyInCatalog(CheckState state) {
    return start == Resumption.Kind.UPGRADE
        || (start == Resumption.Kind.FIRST_START && sameNode && state.hasTtl());
  }

  private void awaitReport(CheckState state, long now) {
    long end = state.ttlFrom + ((CheckKind.Ttl) state.definition.kind()).ttl().toNanos();
    timers.set(new ScheduledEvent.Expiry(state.definition.id()), Math.max(end, now));
  }

  private void retire(@Nullable CheckState state, StepContext step) {
    if (state != null) {
      String id = state.definition.id();
      states.remove(id);
      definitions = definitions.minus(id);
      flapping = flapping.minus(id);
      schedule.end(state, step);
      timers.cancel(new ScheduledEvent.OutputShown(id));
      timers.cancel(new ScheduledEvent.DeregisterCritical(id));
      changed.accept(id);
      if (state.hasTtl()) {
        checkpoints.changed(step.now);
      }
    }
  }

  /**
   * Handles the first view of the catalog. A check that has no status to continue with runs now.
   */
  void rememberAll(CatalogState catalog, String nodeId, StepContext step) {
    catalogSeen = true;
    Node node = catalog.node();
    sameNode = node != null && node.id().equals(nodeId);
    for (Map.Entry<String, CheckState> entry : states.entrySet()) {
      CheckState state = entry.getValue();
      Check known = catalog.check(entry.getKey());
      if (known != null && state.continueFrom(known, isOnlyInCatalog(state))) {
        step.touchedChecks.add(entry.getKey());
      } else if (!state.confirmation.hasBegun() && state.definition.kind().runs()) {
        schedule.due(state, step.now);
      }
    }
  }

  /** Handles a timer of one check or run. */
  void handle(ScheduledEvent due, StepContext step) {
    switch (due) {
      case ScheduledEvent.Run run -> schedule.due(active(run.checkId()), step.now);
      case ScheduledEvent.Recheck again -> schedule.runNow(active(again.checkId()));
      case ScheduledEvent.Slow slow -> schedule.markSlow(slow.run(), step.now);
      case ScheduledEvent.Overdue overdue -> overdue(overdue.run(), step);
      case ScheduledEvent.OutputShown shown -> show(active(shown.checkId()), step.now);
      default ->
          throw new IllegalStateException(
              "invariant broken: this timer does not belong to a check: " + due);
    }
  }

  private CheckState active(String id) {
    return Objects.requireNonNull(states.get(id), "only an active check has timers");
  }

  void start(StepContext step) {
    schedule.start(states::get, step);
  }

  /** Handles the result of a run; the result of an unknown or cancelled run is ignored. */
  void finished(long run, CheckStatus found, String output, StepContext step) {
    CheckState state = endRun(run);
    if (state != null) {
      CheckStatus status = state.limited(found);
      CheckStatus next = state.confirmation.count(status, state.definition.handling());
      boolean soft = next != status;
      if (soft) {
        retryLater(state, status, step);
      } else {
        timers.cancel(new ScheduledEvent.Recheck(state.definition.id()));
      }
      countChange(state, next, step);
      found(state, status, CheckOutput.head(output), step);
      // The output of a soft result would contradict a status that stays passing or critical.
      boolean silent = soft && next != CheckStatus.WARNING;
      applyConfirmed(state, next, silent ? state.output : kept(state, output), step);
    }
  }

  /** Ends a run, and returns its check; null if the run is unknown or was cancelled. */
  @Nullable CheckState endRun(long run) {
    CheckDefinition ran = schedule.finished(run);
    CheckState state = ran == null ? null : states.get(ran.id());
    if (state == null || state.run != run) {
      return null;
    }
    state.run = 0;
    return state;
  }

  private static void found(CheckState state, CheckStatus status, String output, StepContext step) {
    step.found(state.definition.id(), status, output, state.flapping.now());
  }

  /** Counts a status change. Logs once when the check starts flapping, and once when it stops. */
  private void countChange(CheckState state, CheckStatus status, StepContext step) {
    CheckDefinition check = state.definition;
    if (!state.flapping.count(status, check.handling().flaps())) {
      return;
    }
    String what =
        " flapping id=%s service=%s change=%d%%"
            .formatted(check.id(), check.serviceId(), Math.round(state.flapping.percent()));
    if (state.flapping.now()) {
      flapping = flapping.plus(check.id());
      step.warn(
          "check started"
              + what
              + "; its status changes too often; to see its results, run: "
              + ShellWords.of("discovery", "history", check.id()));
    } else {
      flapping = flapping.minus(check.id());
      step.notice("check stopped" + what);
    }
  }

  /** Ids of the checks that are flapping. */
  PSet<String> flapping() {
    return flapping;
  }

  PMap<String, CheckDefinition> definitions() {
    return definitions;
  }

  /** Applies a confirmed result; while a check is held, a better result changes nothing. */
  private void applyConfirmed(
      CheckState state, CheckStatus status, String output, StepContext step) {
    boolean better = state.isHeld() && status.compareTo(state.status) < 0;
    result(state, better ? state.status : status, better ? state.output : output, step);
  }

  private void retryLater(CheckState state, CheckStatus found, StepContext step) {
    String id = state.definition.id();
    long pause = state.definition.handling().retryInterval().toNanos();
    step.notice("check result not confirmed yet id=" + id + " found=" + found.wireName());
    if (pause > 0) {
      timers.set(new ScheduledEvent.Recheck(id), step.now + pause);
    }
  }

  /** Handles {@link Input.RunChecks}. */
  void runNow(Collection<String> ids, boolean discard, StepContext step) {
    for (String id : ids) {
      CheckState state = states.get(id);
      if (state != null && state.definition.kind().runs()) {
        if (discard) {
          schedule.cancel(state, step);
        }
        schedule.runNow(state);
      }
    }
  }

  /**
   * Applies the result of an alias check, which follows from other checks. Returns whether it
   * changed.
   */
  boolean applyDerived(Aliases.Finding finding, StepContext step) {
    CheckState state = states.get(finding.checkId());
    String output = CheckOutput.head(finding.output());
    if (state == null
        || (state.measured && state.status == finding.status() && state.output.equals(output))) {
      return false;
    }
    found(state, finding.status(), output, step);
    result(state, finding.status(), output, step);
    return true;
  }

  /** Handles a run without a result long after its timeout. */
  private void overdue(long run, StepContext step) {
    step.stop(run);
    String why = "The check returned no result within its timeout";
    step.warn(
        "a check returned no result within its timeout, so the agent cancels that run and counts it"
            + " as critical: run="
            + run);
    finished(run, CheckStatus.CRITICAL, why, step);
  }

  /** The part of an output that is kept. For programs, the runner has already cut it to its end. */
  private static String kept(CheckState state, String output) {
    return switch (state.definition.kind()) {
      case CheckKind.Script _, CheckKind.Docker _ -> CheckOutput.head(output);
      default -> CheckOutput.head(output, state.definition.handling().outputMaxSize());
    };
  }

  /**
   * Handles a report for a TTL check; refuses it if there is no such check. Consul's clients
   * recognise this exact message and then register again.
   */
  void report(Input.Report report, StepContext step) {
    String id = report.checkId();
    CheckState state = states.get(id);
    if (state == null || !state.hasTtl()) {
      step.refuse(state == null, "CheckID \"" + id + "\" does not have associated TTL");
      return;
    }
    state.lastReport = kept(state, report.output());
    state.ttlFrom = step.now;
    awaitReport(state, step.now);
    checkpoints.renewed(step.now);
    apply(state, report.status(), state.lastReport, step);
  }

  void expired(String id, boolean acceptsReports, StepContext step) {
    CheckState state = Objects.requireNonNull(states.get(id), "an active check expires");
    if (!acceptsReports) {
      // The missing report says nothing about the service, so the TTL begins again.
      state.ttlFrom = step.now;
      awaitReport(state, step.now);
      return;
    }
    String output =
        state.lastReport.isEmpty()
            ? ReleasedTexts.TTL_EXPIRED
            : ReleasedTexts.TTL_EXPIRED
                + " (last output before timeout follows): "
                + state.lastReport;
    apply(state, CheckStatus.CRITICAL, CheckOutput.head(output), step);
  }

  private void apply(CheckState state, CheckStatus status, String output, StepContext step) {
    countChange(state, status, step);
    found(state, status, output, step);
    applyConfirmed(state, status, output, step);
  }

  private void result(CheckState state, CheckStatus status, String output, StepContext step) {
    boolean statusChanged = state.status != status;
    String id = state.definition.id();
    if (statusChanged) {
      step.notice(state.transition(status, output));
      state.inherited = false;
      state.failedAt = Long.MIN_VALUE;
    }
    if (statusChanged && state.hasTtl()) {
      checkpoints.changed(step.now);
    }
    if (statusChanged || state.changedAt == Long.MIN_VALUE) {
      state.changedAt = step.now;
    }
    if (status != CheckStatus.CRITICAL) {
      state.startingUntil = Long.MIN_VALUE;
    }
    state.resultAt = step.now;
    state.measured = true;
    state.status = status;
    state.output = output;
    limit(state, step.now);
    step.touchedChecks.add(id);
    if (statusChanged) {
      show(state, step.now);
    } else if (output.equals(state.shownOutput)) {
      timers.cancel(new ScheduledEvent.OutputShown(id));
    } else if (state.shownAt == Long.MIN_VALUE || step.now >= state.shownAt + OUTPUT_PAUSE) {
      show(state, step.now);
    } else if (!timers.has(new ScheduledEvent.OutputShown(id))) {
      timers.set(new ScheduledEvent.OutputShown(id), state.shownAt + OUTPUT_PAUSE);
    }
  }

  /**
   * Starts or stops the timer for how long a check may be critical. It runs from the first critical
   * result.
   */
  private void limit(CheckState state, long now) {
    ScheduledEvent.DeregisterCritical end =
        new ScheduledEvent.DeregisterCritical(state.definition.id());
    long after = state.definition.handling().deregisterAfter().toNanos();
    if (after == 0 || !state.measured || state.status != CheckStatus.CRITICAL) {
      timers.cancel(end);
    } else if (!timers.has(end)) {
      timers.set(end, (state.failedAt == Long.MIN_VALUE ? now : state.failedAt) + after);
    }
  }

  boolean isCritical(String id) {
    CheckState state = states.get(id);
    return state != null && state.status == CheckStatus.CRITICAL;
  }

  /** The service of an active check; empty for the node. */
  String serviceOf(String id) {
    return active(id).definition.serviceId();
  }

  private void show(CheckState state, long now) {
    timers.cancel(new ScheduledEvent.OutputShown(state.definition.id()));
    state.shownOutput = state.output;
    state.shownAt = now;
    changed.accept(state.definition.id());
  }
}
