package io.discovery.catalog.change.expected;

import io.discovery.catalog.Command;
import io.discovery.catalog.change.KvChange;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Absence.Cause;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.expected.Removal.Reason;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Ends absences and machines, also by age or for lack of room, and records each {@link Removal}.
 */
final class AbsenceEnding {
  private final ExpectedDraft draft;

  AbsenceEnding(ExpectedDraft draft) {
    this.draft = draft;
  }

  void end(Absence absence, Reason reason, String author) {
    draft.next = draft.next.withoutAbsence(absence.key());
    if (absence.declared() || reason == Reason.RETIRED) {
      Service of = absence.service();
      record(absence.node().name(), of.id(), of.name(), reason, author, absence.declared());
    }
  }

  /** Ends an absence. A machine that is not registered ends with its last one. */
  void endAndForgetMachine(Absence absence, Reason reason) {
    end(absence, reason, "");
    String node = absence.node().name();
    if (absence.declared()
        && draft.at.registry().findNode(node) == null
        && !draft.next.hasDeclaredAbsence(node)) {
      endMachine(node, null, reason, "");
    }
  }

  void endMachine(String name, @Nullable NodeEntry old, Reason reason, String author) {
    draft.next.absencesOn(name).forEach(each -> end(each, reason, author));
    if (old != null) {
      Set<String> declared = PuppetDeclarations.declared(draft.at, name, draft.next.plan(name));
      for (Versioned<Service> each : old.services().values()) {
        String id = each.value().id();
        record(name, id, each.value().name(), reason, author, declared.contains(id));
      }
    }
    draft.next = draft.next.plus(new Removal(name, "", "", reason, author, draft.now));
    for (String key : PuppetDeclarations.keys(draft.at, name)) {
      draft.include(KvChange.delete(draft.at, new Command.KvDelete(key, OptionalLong.empty())));
    }
  }

  void record(
      String node, String id, String service, Reason reason, String author, boolean declared) {
    draft.next =
        draft.next.plus(
            new Removal(node, id, service, reason, author, draft.now).declared(declared));
  }

  Command.Result expire() {
    for (Removal each : draft.next.removals().values()) {
      if (draft.now - each.millis() >= Removal.KEPT_MILLIS) {
        draft.next = draft.next.withoutRemoval(each.key());
      }
    }
    for (Absence each : draft.next.absences().values()) {
      if (draft.now >= each.untilMillis()) {
        boolean runs = draft.at.registry().findNode(each.node().name()) != null;
        boolean withdrawn = runs && each.cause() != Cause.REFUSED;
        endAndForgetMachine(each, withdrawn ? Reason.WITHDRAWN : Reason.EXPIRED);
      }
    }
    return Command.Result.DONE;
  }

  /** Frees an eighth of a full record, so that few commands have to sort it. */
  void enforceLimits() {
    if (draft.next.bytes() > ExpectedState.MAX_BYTES) {
      for (Absence each : sorted(draft.next.absences().values(), Absence::untilMillis)) {
        if (draft.next.bytes() > ExpectedState.MAX_BYTES / 8 * 7) {
          endAndForgetMachine(each, Reason.EXPIRED);
        }
      }
    }
    if (draft.next.removals().size() > ExpectedState.MAX_REMOVALS) {
      int excess = draft.next.removals().size() - ExpectedState.MAX_REMOVALS / 8 * 7;
      for (Removal each :
          sorted(draft.next.removals().values(), Removal::millis).subList(0, excess)) {
        draft.next = draft.next.withoutRemoval(each.key());
      }
    }
  }

  private static <T> List<T> sorted(Collection<T> all, ToLongFunction<T> time) {
    return all.stream().sorted(Comparator.comparingLong(time)).toList();
  }
}
