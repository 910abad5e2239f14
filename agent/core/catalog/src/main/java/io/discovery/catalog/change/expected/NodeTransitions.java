package io.discovery.catalog.change.expected;

import static io.discovery.catalog.change.expected.NodeChanges.hasFailed;
import static io.discovery.catalog.change.expected.NodeChanges.isRenamed;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Absence.Cause;
import io.discovery.catalog.expected.MachinePlan;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.expected.Removal.Reason;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Versioned;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Begins and ends absences when a node is removed, returns, or is installed again. */
final class NodeTransitions {
  private final ExpectedDraft draft;
  private final AbsenceEnding ending;

  NodeTransitions(ExpectedDraft draft) {
    this.draft = draft;
    ending = new AbsenceEnding(draft);
  }

  /** Whether {@link #followNode} would change nothing. */
  static boolean isUneventful(Snapshot before, Snapshot after, String name) {
    NodeEntry old = before.registry().findNode(name);
    NodeEntry node = after.registry().findNode(name);
    return node != null
        && (old == null
            || (!node.node().value().isReinstallationOf(old.node().value())
                && node.services().size() >= old.services().size()))
        && after.expected().absencesOn(name).isEmpty()
        && after.expected().removalsOn(name).isEmpty()
        && !endsStop(before, after, name);
  }

  /**
   * Whether a stopped agent is back, or fails too late for its stop to be the reason. So a failed
   * node has a stop in its plan exactly if it is shut down.
   */
  static boolean endsStop(Snapshot before, Snapshot after, String name) {
    long until = after.expected().plan(name).stopsUntil();
    if (until == 0 || after.featureLevel() < FeatureLevel.STOPPED_SERVERS) {
      return false;
    }
    NodeEntry old = before.registry().findNode(name);
    NodeEntry node = after.registry().findNode(name);
    if (old == null || node == null) {
      return false;
    }
    return hasFailed(old) == hasFailed(node)
        ? !hasFailed(node) && hasRecovery(old, node)
        : hasFailed(old) || after.clusterTime() >= until;
  }

  /**
   * Whether a check passes again, as after a boot. The last server to stop is never seen to fail,
   * and the cluster time stands still until its return.
   */
  private static boolean hasRecovery(NodeEntry old, NodeEntry node) {
    return old.checks().values().stream()
        .filter(it -> it.value().status() == CheckStatus.CRITICAL)
        .map(it -> node.checks().get(it.value().id()))
        .anyMatch(it -> it != null && it.value().status() == CheckStatus.PASSING);
  }

  void followNode(String name, Snapshot before) {
    if (endsStop(before, draft.at, name)) {
      draft.next = draft.next.with(name, draft.next.plan(name).stopping(0));
    }
    NodeEntry old = before.registry().findNode(name);
    NodeEntry node = draft.at.registry().findNode(name);
    if (node != null) {
      registered(name, old, node);
    } else if (old != null) {
      removed(old);
    }
  }

  private void removed(NodeEntry old) {
    String name = old.node().value().name();
    MachinePlan plan = draft.next.plan(name);
    boolean stopped = draft.now < plan.stopsUntil();
    boolean failed = hasFailed(old) && !stopped;
    if (draft.now < plan.retiresUntil()) {
      ending.endMachine(name, old, Reason.RETIRED, plan.author());
    } else if (plan.autoscaled() && failed) {
      ending.endMachine(name, old, Reason.EXPIRED, "");
    } else if (plan.autoscaled()) {
      ending.endMachine(name, old, Reason.RETIRED, "autoscaling");
    } else if (!plan.equals(MachinePlan.NONE) && hasOtherName(old.node().value())) {
      ending.endMachine(name, old, Reason.RENAMED, "");
    } else {
      addAbsences(old, failed ? Cause.FAILED : Cause.SHUT_DOWN, stopped);
    }
    draft.next = draft.next.with(name, MachinePlan.NONE);
  }

  private boolean hasOtherName(Node old) {
    return draft.at.registry().nodeAt(old.address()) != null
        && draft.at.registry().nodes().values().stream()
            .anyMatch(each -> isRenamed(old, each.node().value()) && !hasFailed(each));
  }

  private void addAbsences(NodeEntry old, Cause cause, boolean stopped) {
    Node node = old.node().value();
    Set<String> ids =
        PuppetDeclarations.declared(draft.at, node.name(), draft.next.plan(node.name()));
    for (Versioned<Service> each : old.services().values()) {
      String id = each.value().id();
      boolean declared = ids.contains(id);
      if (declared || stopped) {
        long until = draft.now + (declared ? Absence.MAX_MILLIS : Absence.STOPPED_MILLIS);
        Absence added =
            new Absence(
                node,
                each.value(),
                cause,
                draft.now,
                until,
                Absence.checksOf(old, id),
                declared,
                stopped);
        draft.next = draft.next.plus(added).withoutRemoval(added.key());
      }
    }
  }

  private void registered(String name, @Nullable NodeEntry old, NodeEntry node) {
    if (old != null && node.node().value().isReinstallationOf(old.node().value())) {
      // The new agent deregisters the instances, because Puppet writes their files after its start.
      if (!draft.next.plan(name).autoscaled()) {
        addAbsences(old, Cause.FAILED, /* stopped= */ false);
      }
      // The new agent may register before the leader sees it alive, which is what ends a stop.
      boolean isDown = hasFailed(node) && draft.at.featureLevel() >= FeatureLevel.STOPPED_SERVERS;
      long until = isDown ? draft.next.plan(name).stopsUntil() : 0;
      draft.next = draft.next.with(name, MachinePlan.NONE.stopping(until));
    } else if (old != null && node.services().size() < old.services().size()) {
      draft.next =
          RefusedFiles.remember(draft.next, old, id -> !node.services().containsKey(id), draft.now);
    }
    Predicate<String> isNew =
        id -> node.services().containsKey(id) && (old == null || !old.services().containsKey(id));
    for (Absence each : draft.next.absencesOn(name)) {
      if (isNew.test(each.service().id())) {
        returned(name, each);
      } else if (each.cause() != Cause.REINSTALLED
          && node.node().value().isReinstallationOf(each.node())) {
        draft.next = draft.next.plus(each.reinstalled(draft.now));
      }
    }
    for (Removal each : draft.next.removalsOn(name)) {
      // The leader may register the bare node of an agent again before it learns that it has left.
      if (each.serviceId().isEmpty() ? !node.services().isEmpty() : isNew.test(each.serviceId())) {
        draft.next = draft.next.withoutRemoval(each.key());
      }
    }
  }

  /** It stays declared, because the machine may stop again before its agent has declared it. */
  private void returned(String node, Absence absence) {
    draft.next = draft.next.withoutAbsence(absence.key());
    if (absence.declared()) {
      MachinePlan plan = draft.next.plan(node);
      Service service = absence.service();
      draft.next =
          draft.next.with(
              node,
              plan.declaring(
                  plan.declared().plus(service.id(), service.name()), plan.autoscaled()));
    }
  }
}
