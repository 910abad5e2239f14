package io.discovery.catalog.change.expected;

import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Absence.Cause;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Keeps the instances expected that an agent lacks because it has refused a file at its start. */
final class RefusedFiles {
  /** How long after a deregistration the agent's declaration may arrive, ms. */
  private static final long DECLARING_MILLIS = 3_600_000;

  private RefusedFiles() {}

  /**
   * Remembers declared instances, without showing them, until the next declaration. After a crash,
   * the new agent deregisters and declares in any order.
   */
  static ExpectedState remember(
      ExpectedState state, NodeEntry on, Predicate<String> isLacking, long now) {
    ExpectedState next = state;
    for (String id : state.plan(on.node().value().name()).declared().keySet()) {
      Versioned<Service> service = on.services().get(id);
      if (service != null && isLacking.test(id)) {
        next =
            next.plus(
                new Absence(
                    on.node().value(),
                    service.value(),
                    Cause.REFUSED,
                    now,
                    now + DECLARING_MILLIS,
                    Absence.checksOf(on, id),
                    /* declared= */ false,
                    /* stopped= */ false));
      }
    }
    return next;
  }

  /** Whether a refused file may declare the instance with an id. */
  static Predicate<String> mayDeclare(ExpectedCommands.Declare c) {
    Set<String> known = new HashSet<>(c.serviceIds());
    known.addAll(c.withdrawn());
    return id -> c.incomplete() && !known.contains(id);
  }

  /** Makes those instances absent, and forgets the other remembered ones. */
  static ExpectedState keep(
      ExpectedState state, NodeEntry on, Predicate<String> mayBeRefused, long now) {
    ExpectedState next = remember(state, on, mayBeRefused, now);
    for (Absence each : next.absencesOn(on.node().value().name())) {
      boolean remembered = !each.declared() && each.cause() == Cause.REFUSED;
      boolean wasDown =
          each.declared() && (each.cause() == Cause.SHUT_DOWN || each.cause() == Cause.FAILED);
      if (mayBeRefused.test(each.service().id()) && (remembered || wasDown)) {
        next = next.plus(each.refused());
      } else if (remembered) {
        next = next.withoutAbsence(each.key());
      }
    }
    return next;
  }
}
