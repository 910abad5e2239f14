package io.discovery.timeline.core.derive;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.values.Versioned;
import io.discovery.timeline.core.Event.Cause;
import java.util.Objects;

/** The check that keeps an instance from being healthy and in service. */
record Obstacle(Cause cause, Check check) {
  /** A decision counts before a failure, and a failed machine before its outdated checks. */
  static Obstacle of(Instance unhealthy) {
    Check failed = null;
    CheckStatus worst = unhealthy.status();
    for (Versioned<Check> each : unhealthy.checks()) {
      Check check = each.value();
      if (InstanceSelection.takesOutOfService(check, unhealthy.service().value())) {
        return new Obstacle(decision(check), check);
      }
      if (check.status() == worst && (failed == null || check.id().equals(Check.SERF_HEALTH))) {
        failed = check;
      }
    }
    Check found = Objects.requireNonNull(failed, "an instance without checks is healthy");
    return new Obstacle(found.id().equals(Check.SERF_HEALTH) ? Cause.MACHINE : Cause.CHECK, found);
  }

  private static Cause decision(Check check) {
    return switch (check.type()) {
      case Check.MAINTENANCE -> Cause.MAINTENANCE;
      case Check.ANNOUNCEMENT -> Cause.ANNOUNCEMENT;
      default -> check.isDrainOfTurn() ? Cause.TURN : Cause.DRAIN;
    };
  }

  /** The output of a check. That of a decision names the author, and its notes are the reason. */
  static String text(Check check) {
    return switch (check.type()) {
      case Check.MAINTENANCE, Check.WEIGHT ->
          check.isDrainOfTurn() || check.output().isEmpty()
              ? check.notes()
              : check.output() + ": " + check.notes();
      default -> check.output();
    };
  }
}
