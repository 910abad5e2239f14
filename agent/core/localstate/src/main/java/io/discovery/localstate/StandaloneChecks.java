package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.checkpoint.CheckpointSchedule;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.CheckDefinition;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that are scheduled and counted like those of a {@link LocalState}, but are not part of it:
 * the caller declares them and writes their results to the catalog. Deterministic; used by one
 * thread. Times are monotonic, ns.
 */
public final class StandaloneChecks {
  private final TimerQueue timers = new TimerQueue();
  private final Consumer<String> changed;
  private final Checks checks;

  /**
   * @param seed spreads the runs over their intervals
   * @param changed receives the id of each check for which {@link #measured} may have changed
   */
  public StandaloneChecks(long seed, Consumer<String> changed) {
    this.changed = changed;
    checks = new Checks(timers, seed, new CheckpointSchedule(), changed);
    // Another machine may have run these checks before, so only the catalog has their statuses.
    checks.resume(Resumption.UPGRADE);
    checks.rememberAll(new CatalogState(), "", new StepContext(0));
  }

  /** Begins a step, and processes the timers that are due. */
  public Step begin(long now) {
    StepContext context = new StepContext(now);
    for (TimerQueue.Entry due = timers.poll(now); due != null; due = timers.poll(now)) {
      checks.handle(due.due(), context);
    }
    return new Step(context);
  }

  /** The check as the catalog should show it; null unless this process has measured its status. */
  public @Nullable Check measured(String id) {
    CheckState state = checks.get(id);
    return state != null && state.measured ? state.shown(null) : null;
  }

  /** The changes at one time. It must not be used after {@link #end}. */
  public final class Step {
    private final StepContext context;

    private Step(StepContext context) {
      this.context = context;
    }

    /**
     * Adds a check or replaces its definition.
     *
     * @param last the result that it continues from; without one, it runs at once
     */
    public void declare(CheckDefinition check, @Nullable Check last) {
      checks.declare(check.id(), check, last, context);
    }

    /** Removes a check and cancels its run. */
    public void remove(String id) {
      checks.declare(id, null, null, context);
    }

    /** Handles the result of a run; that of an unknown or cancelled run is ignored. */
    public void finished(long run, CheckStatus status, String output) {
      checks.finished(run, status, output, context);
    }

    /** Ends a run that has failed for a fault of the agent. The check keeps its status. */
    public void notRun(long run) {
      checks.endRun(run);
    }

    /** Adds a warning to the notices of this step. */
    public void warn(String text) {
      context.warn(text);
    }

    /** Starts the runs that are due. The output has nothing to store or submit. */
    public Output end() {
      checks.start(context);
      context.touchedChecks.forEach(changed);
      LocalView empty = new LocalView(new TreeMap<>(), new TreeMap<>());
      return context.output(empty, Optional.empty(), false, Set.of(), timers.next());
    }
  }
}
