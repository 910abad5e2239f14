package io.discovery.catalog.expected;

import static io.discovery.catalog.expected.NodeChanges.hasFailed;
import static io.discovery.catalog.expected.NodeChanges.isReinstalled;
import static io.discovery.catalog.expected.NodeChanges.isRenamed;
import static io.discovery.catalog.expected.NodeChanges.onlyChecksDiffer;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.expected.Absence.Cause;
import io.discovery.catalog.expected.Removal.Reason;
import io.discovery.catalog.kv.KvChange;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/** Applies a {@link Command.Expected}, and follows the changes of nodes in the same log entry. */
@SuppressWarnings("ReferenceEquality") // parts of the state are the same objects until they change
public final class ExpectedChange {
  /** An agent that stops leaves within this time, ms. A later removal has another reason. */
  private static final long LEAVING_MILLIS = 60_000;

  /** Scripts remove a machine from Puppet first, and shut it down within this time, ms. */
  private static final long RETIRING_MILLIS = 3_600_000;

  private final long now;
  private final Set<Topic> changed;
  private Snapshot at;
  private ExpectedState next;

  private ExpectedChange(Snapshot at, Set<Topic> changed) {
    this.at = at;
    this.changed = new HashSet<>(changed);
    now = at.clusterTime();
    next = at.expected();
  }

  public static ApplyResult apply(Snapshot at, Command.Expected command) {
    ExpectedChange change = new ExpectedChange(at, Set.of());
    return change.finish(
        switch (command) {
          case ExpectedCommands.Declare c -> change.declare(c);
          case ExpectedCommands.Leave c ->
              change.retireAtRemoval(c.node(), LEAVING_MILLIS, "discovery leave");
          case ExpectedCommands.Retire c -> change.retire(c);
          case ExpectedCommands.Expire _ -> change.expire();
          case ExpectedCommands.EndMaintenance c -> change.endMaintenance(c.wallClock());
        });
  }

  /** Whether a declaration would leave the record as it is. */
  public static boolean isRecorded(Snapshot at, ExpectedCommands.Declare command) {
    return apply(at, command).next().expected() == at.expected();
  }

  /** Notes that a signal stops the agent of a registered node. */
  public static Snapshot stopping(Snapshot at, String node) {
    ExpectedState old = at.expected();
    return at.with(old.with(node, old.plan(node).stopping(at.clusterTime() + LEAVING_MILLIS)));
  }

  /** Takes a stopped machine out of the budgets. The result is a conflict if it is in none. */
  public static ApplyResult release(Snapshot at, String node) {
    ExpectedChange change = new ExpectedChange(at, Set.of());
    change.next = change.next.with(node, change.next.plan(node).stopping(0));
    for (Absence each : change.next.absencesOn(node)) {
      if (each.stopped()) {
        change.next = change.next.plus(each.released());
      }
    }
    return change.finish(change.next == at.expected() ? Apply.CONFLICT : Apply.DONE);
  }

  /** Follows what any command has done to nodes, and to the keys of {@link PuppetDeclarations}. */
  public static ApplyResult follow(Snapshot before, ApplyResult applied) {
    if (before.featureLevel() < FeatureLevel.EXPECTED) {
      return applied;
    }
    // Sorted, because the order of the topics differs between servers.
    SortedSet<String> nodes = new TreeSet<>();
    SortedSet<String> keys = new TreeSet<>();
    for (Topic topic : applied.changed()) {
      if (topic instanceof Topic.OfNode(String name)
          && !onlyChecksDiffer(before, applied.next(), name)) {
        nodes.add(name);
      } else if (topic instanceof Topic.Key(String key)
          && key.startsWith(PuppetDeclarations.PREFIX)) {
        keys.add(key);
      }
    }
    if (nodes.isEmpty() && keys.isEmpty()) {
      return applied;
    }
    ExpectedChange change = new ExpectedChange(applied.next(), applied.changed());
    nodes.forEach(name -> change.followNode(name, before.registry().findNode(name)));
    keys.forEach(key -> change.followKey(key, before));
    return change.finish(applied.result());
  }

  private void followNode(String name, @Nullable NodeEntry old) {
    NodeEntry node = at.registry().findNode(name);
    if (node != null) {
      registered(name, old, node);
    } else if (old != null) {
      removed(old);
    }
  }

  private void removed(NodeEntry old) {
    String name = old.node().value().name();
    MachinePlan plan = next.plan(name);
    boolean stopped = now < plan.stopsUntil();
    boolean failed = hasFailed(old) && !stopped;
    if (now < plan.retiresUntil()) {
      endMachine(name, old, Reason.RETIRED, plan.author());
    } else if (plan.autoscaled() && failed) {
      endMachine(name, old, Reason.EXPIRED, "");
    } else if (plan.autoscaled()) {
      endMachine(name, old, Reason.RETIRED, "autoscaling");
    } else if (!plan.equals(MachinePlan.NONE) && hasOtherName(old.node().value())) {
      endMachine(name, old, Reason.RENAMED, "");
    } else {
      addAbsences(old, failed ? Cause.FAILED : Cause.SHUT_DOWN, stopped);
    }
    next = next.with(name, MachinePlan.NONE);
  }

  private boolean hasOtherName(Node old) {
    return at.registry().nodeAt(old.address()) != null
        && at.registry().nodes().values().stream()
            .anyMatch(each -> isRenamed(old, each.node().value()) && !hasFailed(each));
  }

  private void addAbsences(NodeEntry old, Cause cause, boolean stopped) {
    Node node = old.node().value();
    Set<String> ids = PuppetDeclarations.declared(at, node.name(), next.plan(node.name()));
    for (Versioned<Service> each : old.services().values()) {
      String id = each.value().id();
      boolean declared = ids.contains(id);
      if (declared || stopped) {
        long until = now + (declared ? Absence.MAX_MILLIS : Absence.STOPPED_MILLIS);
        Absence added =
            new Absence(
                node,
                each.value(),
                cause,
                now,
                until,
                Absence.checksOf(old, id),
                declared,
                stopped);
        next = next.plus(added).withoutRemoval(added.key());
      }
    }
  }

  private void registered(String name, @Nullable NodeEntry old, NodeEntry node) {
    if (old != null && isReinstalled(old.node().value(), node.node().value())) {
      // The new agent deregisters the instances, because Puppet writes their files after its start.
      if (!next.plan(name).autoscaled()) {
        addAbsences(old, Cause.FAILED, /* stopped= */ false);
      }
      next = next.with(name, MachinePlan.NONE);
    } else if (old != null && node.services().size() < old.services().size()) {
      next = RefusedFiles.remember(next, old, id -> !node.services().containsKey(id), now);
    }
    Predicate<String> isNew =
        id -> node.services().containsKey(id) && (old == null || !old.services().containsKey(id));
    for (Absence each : next.absencesOn(name)) {
      if (isNew.test(each.service().id())) {
        returned(name, each);
      } else if (each.cause() != Cause.REINSTALLED
          && isReinstalled(each.node(), node.node().value())) {
        next = next.plus(each.reinstalled(now));
      }
    }
    for (Removal each : next.removalsOn(name)) {
      // The leader may register the bare node of an agent again before it learns that it has left.
      if (each.serviceId().isEmpty() ? !node.services().isEmpty() : isNew.test(each.serviceId())) {
        next = next.withoutRemoval(each.key());
      }
    }
  }

  /** It stays declared, because the machine may stop again before its agent has declared it. */
  private void returned(String node, Absence absence) {
    next = next.withoutAbsence(absence.key());
    if (absence.declared()) {
      MachinePlan plan = next.plan(node);
      Service service = absence.service();
      next =
          next.with(
              node,
              plan.declaring(
                  plan.declared().plus(service.id(), service.name()), plan.autoscaled()));
    }
  }

  private void followKey(String key, Snapshot before) {
    String node = PuppetDeclarations.machine(before, key);
    Set<String> dropped = new HashSet<>(PuppetDeclarations.ids(before, key));
    PuppetDeclarations.ids(at, key).forEach(dropped::remove);
    boolean cleaned = at.kv().find(key) == null && at.registry().findNode(node) == null;
    for (Absence each : next.absencesOn(node)) {
      if (dropped.contains(each.service().id())) {
        end(each, cleaned ? Reason.RETIRED : Reason.WITHDRAWN, cleaned ? "Puppet" : "");
      }
    }
  }

  private Command.Result declare(ExpectedCommands.Declare c) {
    NodeEntry entry = at.registry().findNode(c.node());
    if (entry == null) {
      return Apply.CONFLICT;
    }
    Node node = entry.node().value();
    Set<String> ids = new HashSet<>(c.serviceIds());
    Predicate<String> mayBeRefused = RefusedFiles.mayDeclare(c);
    next = RefusedFiles.keep(next, entry, mayBeRefused, now);
    MachinePlan plan = next.plan(c.node());
    PSortedMap<String, String> declared = plan.declared();
    for (Map.Entry<String, String> old : plan.declared().entrySet()) {
      if (!ids.contains(old.getKey()) && !mayBeRefused.test(old.getKey())) {
        record(node.name(), old.getKey(), old.getValue(), Reason.WITHDRAWN, "", true);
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
        next = next.withoutAbsence(key).withoutRemoval(key);
      }
    }
    next =
        next.with(folded, plan.declaring(declared, c.autoscaled()))
            .withoutRemoval(new InstanceKey(folded, ""));
    for (Absence each : next.absencesOn(folded)) {
      if (each.declared()
          && each.cause() != Cause.REINSTALLED
          && !mayBeRefused.test(each.service().id())
          && !ids.contains(each.service().id())) {
        end(each, Reason.WITHDRAWN, "");
      }
    }
    endEarlierNames(entry, ids);
    return Apply.DONE;
  }

  /** An instance stays absent under the old name until it is registered under the new one. */
  private void endEarlierNames(NodeEntry entry, Set<String> declared) {
    for (Absence each : next.absences().values()) {
      String id = each.service().id();
      if (isRenamed(each.node(), entry.node().value())
          && (entry.services().containsKey(id) || !declared.contains(id))) {
        endAndForgetMachine(each, Reason.RENAMED);
      }
    }
  }

  private Command.Result retire(ExpectedCommands.Retire c) {
    String author =
        c.author()
            .codePoints()
            .limit(ExpectedCommands.Retire.MAX_AUTHOR)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    NodeEntry node = at.registry().findNode(c.node());
    if (node == null) {
      // For force-leave, a certname or an earlier removal does not make a name known.
      boolean known =
          !next.absencesOn(c.node()).isEmpty() || (!c.alsoRunning() && isRemembered(c.node()));
      return known ? retireRemoved(c.node(), author) : Apply.CONFLICT;
    }
    if (hasFailed(node)) {
      Command.Result result = retireAtRemoval(c.node(), RETIRING_MILLIS, author);
      include(Apply.registry(at, change -> change.removeNode(c.node())));
      return result;
    }
    if (!node.checks().containsKey(Check.SERF_HEALTH)) {
      return new Command.Result.Refused(
          "it has no agent; remove its declaration, or deregister it from the catalog");
    }
    if (c.alsoRunning()) {
      return retireAtRemoval(c.node(), RETIRING_MILLIS, author);
    }
    List<Absence> absent = Expectations.absentOn(at, c.node());
    absent.forEach(each -> end(each, Reason.RETIRED, author));
    return absent.isEmpty()
        ? new Command.Result.Refused(
            "its agent is running; shut the machine down first, or run \"discovery leave\" on it")
        : Apply.DONE;
  }

  private boolean isRemembered(String node) {
    return Expectations.removal(at, node, "") != null
        || !PuppetDeclarations.keys(at, node).isEmpty();
  }

  private Command.Result retireRemoved(String node, String author) {
    for (Removal each : next.removalsOn(node)) {
      if (each.reason() == Reason.EXPIRED) {
        next =
            next.plus(
                new Removal(
                    each.node(), each.serviceId(), each.service(), Reason.RETIRED, author, now));
      }
    }
    endMachine(node, null, Reason.RETIRED, author);
    return Apply.DONE;
  }

  private Command.Result retireAtRemoval(String node, long withinMillis, String author) {
    if (at.registry().findNode(node) == null) {
      return retire(new ExpectedCommands.Retire(node, author));
    }
    next = next.with(node, next.plan(node).retiring(now + withinMillis, author));
    return Apply.DONE;
  }

  private Command.Result endMaintenance(long wallClock) {
    next = TimedMaintenance.endOfAbsent(next, wallClock);
    include(Apply.registry(at, change -> TimedMaintenance.endOfFailed(at, change, wallClock)));
    return Apply.DONE;
  }

  private Command.Result expire() {
    for (Removal each : next.removals().values()) {
      if (now - each.millis() >= Removal.KEPT_MILLIS) {
        next = next.withoutRemoval(each.key());
      }
    }
    for (Absence each : next.absences().values()) {
      if (now >= each.untilMillis()) {
        boolean runs = at.registry().findNode(each.node().name()) != null;
        boolean withdrawn = runs && each.cause() != Cause.REFUSED;
        endAndForgetMachine(each, withdrawn ? Reason.WITHDRAWN : Reason.EXPIRED);
      }
    }
    return Apply.DONE;
  }

  private void end(Absence absence, Reason reason, String author) {
    next = next.withoutAbsence(absence.key());
    if (absence.declared() || reason == Reason.RETIRED) {
      Service of = absence.service();
      record(absence.node().name(), of.id(), of.name(), reason, author, absence.declared());
    }
  }

  /** Ends an absence. A machine that is not registered ends with its last one. */
  private void endAndForgetMachine(Absence absence, Reason reason) {
    end(absence, reason, "");
    String node = absence.node().name();
    if (absence.declared()
        && at.registry().findNode(node) == null
        && !next.hasDeclaredAbsence(node)) {
      endMachine(node, null, reason, "");
    }
  }

  private void endMachine(String name, @Nullable NodeEntry old, Reason reason, String author) {
    next.absencesOn(name).forEach(each -> end(each, reason, author));
    if (old != null) {
      Set<String> declared = PuppetDeclarations.declared(at, name, next.plan(name));
      for (Versioned<Service> each : old.services().values()) {
        String id = each.value().id();
        record(name, id, each.value().name(), reason, author, declared.contains(id));
      }
    }
    next = next.plus(new Removal(name, "", "", reason, author, now));
    for (String key : PuppetDeclarations.keys(at, name)) {
      include(KvChange.delete(at, new Command.KvDelete(key, OptionalLong.empty())));
    }
  }

  private void record(
      String node, String id, String service, Reason reason, String author, boolean declared) {
    next = next.plus(new Removal(node, id, service, reason, author, now).declared(declared));
  }

  private void include(ApplyResult applied) {
    at = applied.next();
    changed.addAll(applied.changed());
  }

  /** Frees an eighth of a full record, so that few commands have to sort it. */
  private void enforceLimits() {
    if (next.bytes() > ExpectedState.MAX_BYTES) {
      for (Absence each : sorted(next.absences().values(), Absence::untilMillis)) {
        if (next.bytes() > ExpectedState.MAX_BYTES / 8 * 7) {
          endAndForgetMachine(each, Reason.EXPIRED);
        }
      }
    }
    if (next.removals().size() > ExpectedState.MAX_REMOVALS) {
      int excess = next.removals().size() - ExpectedState.MAX_REMOVALS / 8 * 7;
      for (Removal each : sorted(next.removals().values(), Removal::millis).subList(0, excess)) {
        next = next.withoutRemoval(each.key());
      }
    }
  }

  private static <T> List<T> sorted(Collection<T> all, ToLongFunction<T> time) {
    return all.stream().sorted(Comparator.comparingLong(time)).toList();
  }

  private ApplyResult finish(Command.Result result) {
    enforceLimits();
    if (next.absences() != at.expected().absences()
        || next.removals() != at.expected().removals()) {
      next = next.at(at.index());
      changed.add(new Topic.Expected());
    }
    return new ApplyResult(at.with(next), result, changed);
  }
}
