package io.discovery.catalog.change.expected;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.expected.ExpectedState;
import java.util.HashSet;
import java.util.Set;

/** The state while one log entry changes the expected instances. */
final class ExpectedDraft {
  /** The cluster time of the entry, ms. */
  final long now;

  private final Set<Topic> changed;

  /** The other parts of the state; its expected instances are those before the change. */
  Snapshot at;

  ExpectedState next;

  ExpectedDraft(Snapshot at, Set<Topic> changed) {
    this.at = at;
    this.changed = new HashSet<>(changed);
    now = at.clusterTime();
    next = at.expected();
  }

  void include(ApplyResult applied) {
    at = applied.next();
    changed.addAll(applied.changed());
  }

  @SuppressWarnings("ReferenceEquality") // a map is the same object until it changes
  ApplyResult toResult(Command.Result result) {
    if (next.absences() != at.expected().absences()
        || next.removals() != at.expected().removals()) {
      next = next.at(at.index());
      changed.add(new Topic.Expected());
    }
    return new ApplyResult(at.with(next), result, changed);
  }
}
