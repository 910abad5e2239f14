package io.discovery.timeline.core.derive;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.fleet.part.FleetChange;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.fleet.part.FleetState;
import io.discovery.fleet.part.PuppetStatus;
import io.discovery.localstate.explanation.AgeText;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.OperatorAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The events in an agent's report about Puppet. */
final class PuppetEvents {
  private PuppetEvents() {}

  static void add(FleetCommands.ReportPuppet report, EntryEvents events) {
    Snapshot before = events.entry.before();
    PuppetStatus known = FleetState.in(before).of(report.node()).puppet();
    PuppetRun run = report.status().run();
    if (run != null
        && FleetChange.isNewRun(before, report)
        && isEvent(run, known == null ? null : known.run())) {
      long now = events.entry.wallMillis();
      events.add(
          events
              .onMachine(Event.of(kind(run)), report.node())
              .version(run.shownVersion())
              .text(summary(run) + delay(now - report.endedMillis(now)))
              .details(report.resources().stream().map(PuppetEvents::line).toList())
              .durationMillis(now - report.startedMillis(now)));
    }
    String disabled = report.status().disabled();
    if ((disabled == null) != (known == null || known.disabled() == null)) {
      OperatorAction action =
          disabled == null ? OperatorAction.PUPPET_ENABLE : OperatorAction.PUPPET_DISABLE;
      events.add(
          events
              .onMachine(Event.of(EventKind.OPERATOR_ACTION), report.node())
              .subject(action.label())
              .text(Objects.requireNonNullElse(disabled, "")));
    }
  }

  /** A change that is held back stays so in many runs. */
  private static boolean isEvent(PuppetRun run, @Nullable PuppetRun previous) {
    boolean heldBefore =
        previous != null && previous.held() && previous.shownVersion().equals(run.shownVersion());
    return run.changed() > 0 || run.isFailure() || (run.held() && !heldBefore);
  }

  private static EventKind kind(PuppetRun run) {
    if (run.isFailure()) {
      return EventKind.PUPPET_FAILED;
    }
    return run.changed() > 0 ? EventKind.PUPPET_CHANGED : EventKind.PUPPET_HELD;
  }

  private static String summary(PuppetRun run) {
    List<String> parts = new ArrayList<>();
    if (run.changed() > 0) {
      parts.add(run.changed() + (run.changed() == 1 ? " resource" : " resources") + " changed");
    }
    if (run.isFailure()) {
      parts.add(run.failure().isEmpty() ? "the run failed" : run.failure());
    }
    if (run.held()) {
      parts.add("guarded changes wait for a turn");
    }
    if (run.outcome() == PuppetRun.Outcome.PARTIAL) {
      parts.add("not a run of the whole catalog");
    }
    return String.join(", ", parts);
  }

  /** The event has the time of the report, so a late one would look like a long run. */
  private static String delay(long millis) {
    long minutes = Duration.ofMillis(millis).toMinutes();
    return minutes == 0
        ? ""
        : ", reported " + AgeText.text(Duration.ofMinutes(minutes).toNanos()) + " after its end";
  }

  private static String line(ResourceChange of) {
    return of.name()
        + (of.path().isEmpty() ? "" : " in " + of.path())
        + switch (of.effect()) {
          case CHANGED -> "";
          case FAILED -> " (failed)";
          case HELD -> " (held)";
        };
  }
}
