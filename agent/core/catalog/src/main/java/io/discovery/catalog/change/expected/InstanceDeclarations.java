package io.discovery.catalog.change.expected;

import static io.discovery.catalog.change.expected.NodeChanges.isRenamed;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Absence.Cause;
import io.discovery.catalog.expected.MachinePlan;
import io.discovery.catalog.expected.Removal.Reason;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.pcollections.PSortedMap;

/** Records which instances an agent or Puppet declares, and ends those that are withdrawn. */
final class InstanceDeclarations {
  private final ExpectedDraft draft;
  private final AbsenceEnding ending;

  InstanceDeclarations(ExpectedDraft draft) {
    this.draft = draft;
    ending = new AbsenceEnding(draft);
  }

  Command.Result declare(ExpectedCommands.Declare c) {
    NodeEntry entry = draft.at.registry().findNode(c.node());
    if (entry == null) {
      return Command.Result.CONFLICT;
    }
    Node node = entry.node().value();
    Set<String> ids = new HashSet<>(c.serviceIds());
    Predicate<String> mayBeRefused = RefusedFiles.mayDeclare(c);
    draft.next = RefusedFiles.keep(draft.next, entry, mayBeRefused, draft.now);
    MachinePlan plan = draft.next.plan(c.node());
    PSortedMap<String, String> declared = plan.declared();
    for (Map.Entry<String, String> old : plan.declared().entrySet()) {
      if (!ids.contains(old.getKey()) && !mayBeRefused.test(old.getKey())) {
        ending.record(node.name(), old.getKey(), old.getValue(), Reason.WITHDRAWN, "", true);
      }
      if (!ids.contains(old.getKey()) || !entry.services().containsKey(old.getKey())) {
        declared = declared.minus(old.getKey());
      }
    }
    String folded = FoldedNames.fold(c.node());
    for (Versioned<Service> each : entry.services().values()) {
      InstanceKey key = new InstanceKey(folded, each.value().id());
      if (ids.contains(key.serviceId())) {
        declared = declared.plus(key.serviceId(), each.value().name());
        draft.next = draft.next.withoutAbsence(key).withoutRemoval(key);
      }
    }
    draft.next =
        draft
            .next
            .with(folded, plan.declaring(declared, c.autoscaled()))
            .withoutRemoval(new InstanceKey(folded, ""));
    for (Absence each : draft.next.absencesOn(folded)) {
      if (each.declared()
          && each.cause() != Cause.REINSTALLED
          && !mayBeRefused.test(each.service().id())
          && !ids.contains(each.service().id())) {
        ending.end(each, Reason.WITHDRAWN, "");
      }
    }
    endEarlierNames(entry, ids);
    return Command.Result.DONE;
  }

  /** An instance stays absent under the old name until it is registered under the new one. */
  private void endEarlierNames(NodeEntry entry, Set<String> declared) {
    for (Absence each : draft.next.absences().values()) {
      String id = each.service().id();
      if (isRenamed(each.node(), entry.node().value())
          && (entry.services().containsKey(id) || !declared.contains(id))) {
        ending.endAndForgetMachine(each, Reason.RENAMED);
      }
    }
  }

  void followKey(String key, Snapshot before) {
    String node = PuppetDeclarations.machine(before, key);
    Set<String> dropped = new HashSet<>(PuppetDeclarations.ids(before, key));
    PuppetDeclarations.ids(draft.at, key).forEach(dropped::remove);
    boolean cleaned = draft.at.kv().find(key) == null && draft.at.registry().findNode(node) == null;
    for (Absence each : draft.next.absencesOn(node)) {
      if (dropped.contains(each.service().id())) {
        ending.end(each, cleaned ? Reason.RETIRED : Reason.WITHDRAWN, cleaned ? "Puppet" : "");
      }
    }
  }
}
