package io.discovery.external.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.external.part.ExternalCommands.Assignment;
import io.discovery.external.part.ExternalCommands.EndIntervention;
import io.discovery.external.part.ExternalCommands.Finding;
import io.discovery.external.part.ExternalCommands.Intervene;
import io.discovery.external.part.ExternalState.Entry;
import io.discovery.external.part.ExternalState.Runner;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Applies a {@link ExternalCommands}. */
public final class ExternalChange {
  /** Twice what an agent keeps of an output, characters. */
  private static final int MAX_OUTPUT = 8192;

  private static final String UNCHECKED =
      "No machine can run this check; \"discovery external\" shows why";

  private final long index;
  private final ExternalEntries catalog;
  private final Set<Topic> changed = new HashSet<>();
  private ExternalState next;

  private ExternalChange(Snapshot at) {
    index = at.index();
    catalog = new ExternalEntries(at);
    next = ExternalState.in(at);
  }

  public static ApplyResult apply(Snapshot at, ExternalCommands command) {
    ExternalChange change = new ExternalChange(at);
    Command.Result result =
        switch (command) {
          case ExternalCommands.Declare c -> change.declare(c);
          case ExternalCommands.Assign c -> change.assign(c.assignments());
          case ExternalCommands.Report c -> change.report(c);
          case Intervene c -> change.intervene(c);
          case EndIntervention c -> change.end(c);
        };
    change.changed.addAll(change.catalog.changed());
    return new ApplyResult(change.catalog.state().with(change.next), result, change.changed);
  }

  private Command.Result declare(ExternalCommands.Declare c) {
    c.withdrawn().forEach(key -> withdraw(c.server(), key));
    for (ExternalService each : c.changed()) {
      Entry old = next.entries().get(each.key());
      if (old == null
          ? next.entries().size() < ExternalState.MAX_ENTRIES
          : !each.digest().equals(old.declaredBy().get(c.server()))) {
        put(c.server(), each, old);
      }
    }
    return settle();
  }

  private void put(String server, ExternalService given, @Nullable Entry old) {
    if (old != null && old.service().digest().equals(given.digest())) {
      next = next.plus(old.declaredBy(old.declaredBy().plus(server, given.digest())));
      return;
    }
    Entry entry =
        old == null
            ? new Entry(given, TreePMap.singleton(server, given.digest()), "", "", TreePSet.empty())
            : new Entry(
                given,
                old.declaredBy().plus(server, given.digest()),
                old.runner(),
                old.confirmer(),
                TreePSet.empty());
    next = next.plus(entry);
    touchRunners(entry);
    catalog.register(given, next);
    suspectCritical(entry);
  }

  /**
   * A runner reports only changes, so a failure that stands is confirmed again without a report.
   */
  private void suspectCritical(Entry entry) {
    if (!entry.confirmer().isEmpty()) {
      ExternalService service = entry.service();
      List<String> critical =
          service.checks().stream()
              .map(each -> catalog.check(service, each.id()))
              .filter(each -> each != null && each.status() == CheckStatus.CRITICAL)
              .map(Check::id)
              .toList();
      next = next.plus(entry.suspected(TreePSet.from(critical)));
    }
  }

  private void withdraw(String server, String key) {
    Entry old = next.entries().get(key);
    if (old == null || !old.declaredBy().containsKey(server)) {
      return;
    }
    PSortedMap<String, String> others = old.declaredBy().minus(server);
    for (String each : others.keySet()) {
      // A server that was removed cannot withdraw its declarations.
      others = catalog.state().registry().findNode(each) == null ? others.minus(each) : others;
    }
    ExternalService service = old.service();
    if (others.isEmpty() || service.service() == null) {
      next = next.minus(key);
      touchRunners(old);
      forgetInterventions(service);
      catalog.deregister(service, next);
      return;
    }
    if (!others.containsValue(service.digest())) {
      // Nobody has the version in effect any more, so the others declare theirs again.
      for (String each : others.keySet()) {
        others = others.plus(each, "");
      }
    }
    next = next.plus(old.declaredBy(others));
  }

  private void forgetInterventions(ExternalService removed) {
    boolean isLast = next.servicesOn(removed.node()).isEmpty();
    Service service = removed.service();
    for (Intervene each : ExternalState.on(next.interventions(), removed.node()).values()) {
      if (isLast || (service != null && each.check().serviceId().equals(service.id()))) {
        next = next.withInterventions(next.interventions().minus(each.key()));
        catalog.removeCheck(each.node(), each.check().id());
      }
    }
  }

  private Command.Result assign(List<Assignment> assignments) {
    for (Assignment each : assignments) {
      Entry old = next.entries().get(each.key());
      if (old == null) {
        continue;
      }
      Entry entry = old.assigned(each.runner(), each.confirmer());
      next = next.plus(entry);
      touchRunners(old);
      touchRunners(entry);
      ExternalService service = entry.service();
      catalog.register(service, next);
      suspectCritical(entry);
      for (Check declared : service.checks()) {
        Check check = catalog.check(service, declared.id());
        if (each.runner().isEmpty() && check != null && check.status() == CheckStatus.PASSING) {
          catalog.setResult(service, check.id(), CheckStatus.WARNING, UNCHECKED);
        }
      }
    }
    return settle();
  }

  private Command.Result report(ExternalCommands.Report c) {
    String name = FoldedNames.fold(c.runner());
    Runner runner = next.runners().get(name);
    if (runner == null || runner.version() != c.version()) {
      return Command.Result.CONFLICT;
    }
    if (c.findings().stream().anyMatch(each -> each.output().length() > MAX_OUTPUT)) {
      return new Command.Result.Refused(
          "the results of external checks were refused, because the output of one check is too"
              + " long");
    }
    next = next.withRunners(next.runners().plus(name, new Runner(runner.index(), index)));
    for (Finding each : c.findings()) {
      Entry entry = next.entries().get(each.key());
      if (entry == null || !entry.service().hasCheck(each.checkId())) {
        continue;
      }
      if (entry.runner().equals(name)) {
        found(entry, each);
      } else if (entry.confirmer().equals(name) && entry.suspected().contains(each.checkId())) {
        String doubt =
            "%s does not confirm the failure that %s finds: ".formatted(name, entry.runner());
        String output =
            each.status() == CheckStatus.CRITICAL ? each.output() : doubt + each.output();
        catalog.setResult(entry.service(), each.checkId(), each.status(), output);
      }
    }
    return Command.Result.DONE;
  }

  /** While the runner finds a check critical, the result of the confirmer is its status. */
  private void found(Entry entry, Finding finding) {
    String id = finding.checkId();
    boolean suspects = finding.status() == CheckStatus.CRITICAL && !entry.confirmer().isEmpty();
    if (suspects != entry.suspected().contains(id)) {
      next =
          next.plus(
              entry.suspected(suspects ? entry.suspected().plus(id) : entry.suspected().minus(id)));
      touch(entry.confirmer());
    }
    if (!suspects) {
      catalog.setResult(entry.service(), id, finding.status(), finding.output());
    }
  }

  private Command.Result intervene(Intervene c) {
    String id = c.check().serviceId();
    Entry entry = next.entries().get(ExternalService.key(c.node(), id));
    NodeEntry node = catalog.state().registry().findNode(c.node());
    if (node == null
        || ExternalState.hasAgent(catalog.state().registry(), c.node())
        || (id.isEmpty() ? next.servicesOn(c.node()).isEmpty() : entry == null)) {
      return new Command.Result.Refused(
          "no such external service is declared; to list the declared ones, run: discovery"
              + " external");
    }
    // The permission concerns the service, so the check must not replace that of another one.
    Versioned<Check> replaced = node.checks().get(c.check().id());
    if (replaced != null
        && !(replaced.value().serviceId().equals(id)
            && next.interventions().containsKey(c.key()))) {
      return new Command.Result.Refused(
          "cannot start the maintenance or drain: it needs the check id "
              + c.check().id()
              + ", which another check already uses; deregister that"
              + " check");
    }
    Check stored = c.check().storedAt(catalog.state().featureLevel());
    next =
        next.withInterventions(
            next.interventions()
                .plus(c.key(), new Intervene(c.node(), stored, c.weight(), c.until())));
    return registerAgain(c.node());
  }

  private Command.Result end(EndIntervention c) {
    Intervene old = next.interventions().get(ExternalService.key(c.node(), c.checkId()));
    if (old == null || old.until() > c.until()) {
      return Command.Result.DONE;
    }
    next = next.withInterventions(next.interventions().minus(old.key()));
    catalog.removeCheck(c.node(), c.checkId());
    return registerAgain(c.node());
  }

  private Command.Result registerAgain(String node) {
    next.servicesOn(node).forEach(each -> catalog.register(each.service(), next));
    return settle();
  }

  private void touchRunners(Entry of) {
    touch(of.runner());
    touch(of.confirmer());
  }

  private void touch(String runner) {
    if (!runner.isEmpty()) {
      next = next.withRunners(next.runners().plus(runner, new Runner(index, index)));
      changed.add(new ExternalState.RunnerOf(runner));
    }
  }

  /** Forgets the machines that have no assignment left. */
  private Command.Result settle() {
    Set<String> idle = new HashSet<>(next.runners().keySet());
    for (Entry each : next.entries().values()) {
      idle.remove(each.runner());
      idle.remove(each.confirmer());
    }
    next = next.withRunners(next.runners().minusAll(idle)).at(index);
    changed.add(new ExternalState.Externals());
    return Command.Result.DONE;
  }
}
