package io.discovery.notify.core;

import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Item;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Describes failed and absent machines, and the effect on their services. */
final class MachineReport {
  static final int NAMED = 3;
  static final int SERVICES_LISTED = 50;

  /** Most notes of checks in a message. */
  private static final int MAX_NOTES = 5;

  /**
   * From this many unreachable machines on, if they are a quarter of all, the network is likely.
   */
  private static final int MANY = 3;

  private final Decisions out;
  private final Signals signals;
  private final CatalogView view;

  MachineReport(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
    view = signals.view();
  }

  /**
   * @param beginning of the summary
   */
  Report of(List<String> names, String beginning) {
    List<Item> items = new ArrayList<>();
    SortedSet<String> services = new TreeSet<>();
    int unreachable = 0;
    boolean flapping = true;
    for (String name : names) {
      NodeEntry node = view.nodes().get(name);
      Signal signal = signals.machines.get(name);
      if (node != null && signal != null) {
        items.add(
            new Item(
                node.node().value().name(),
                "",
                "",
                signal.since(out.now, out.timing),
                Health.critical(node)));
        node.services().values().forEach(each -> services.add(each.value().name()));
        unreachable += Health.isUnreachable(node) ? 1 : 0;
        flapping &= signal.isFlapping(out.now, out.timing) && !signal.isSteady(out.now, out.timing);
      }
    }
    services.removeIf(each -> MachineService.of(each).isPresent());
    List<String> unanswered = services.stream().filter(view::isUnanswered).toList();
    List<String> others =
        services.stream()
            .filter(each -> view.health(each).healthy() > 0)
            .map(each -> each + " (" + Phrases.stillAnswer(view.health(each).healthy()) + ")")
            .toList();
    List<String> notes = new ArrayList<>();
    if (!unanswered.isEmpty()) {
      notes.add("Nobody answers for: " + Phrases.list(unanswered, SERVICES_LISTED) + ".");
    }
    if (!others.isEmpty()) {
      notes.add("Affected services: " + Phrases.list(others, SERVICES_LISTED) + ".");
    }
    notes.addAll(checkNotes(names, unanswered.isEmpty() ? services : Set.copyOf(unanswered)));
    names.forEach(name -> notes.addAll(RestartNotes.of(out.state, name, _ -> true)));
    String effect =
        unanswered.isEmpty()
            ? (others.isEmpty() ? "" : "; " + Phrases.list(others, 2))
            : "; nobody answers for " + Phrases.list(unanswered, NAMED);
    return new Report(
        beginning + cause(items, unreachable, flapping) + effect,
        !flapping && unanswered.stream().anyMatch(out::isOutage),
        List.copyOf(services),
        items,
        notes);
  }

  /** The runbook of a service is also needed when its machine fails instead of its check. */
  private List<String> checkNotes(List<String> names, Set<String> services) {
    Set<String> notes = new LinkedHashSet<>();
    for (String name : names) {
      NodeEntry node = view.nodes().get(name);
      if (node == null) {
        continue;
      }
      for (Versioned<Check> check : node.checks().values()) {
        Versioned<Service> of = node.services().get(check.value().serviceId());
        String text = check.value().notes();
        if (notes.size() < MAX_NOTES
            && !text.isBlank()
            && of != null
            && services.contains(of.value().name())) {
          notes.add("Notes on " + of.value().name() + ": " + MessageText.line(text));
        }
      }
    }
    return List.copyOf(notes);
  }

  private String cause(List<Item> items, int unreachable, boolean flapping) {
    String names = Phrases.list(items.stream().map(Item::node).toList(), NAMED);
    String verb = items.size() == 1 ? " is " : " are ";
    if (flapping) {
      return names + verb + "flapping";
    }
    int all = view.nodes().size();
    if (unreachable >= MANY && 4 * unreachable >= all) {
      return "%d of %d machines seem down: probably the network has failed"
          .formatted(unreachable, all);
    }
    if (unreachable == items.size()
        || items.stream().anyMatch(each -> view.absence(FoldedNames.fold(each.node())) != null)) {
      return names + verb + "down";
    }
    List<String> checks =
        items.stream()
            .flatMap(each -> each.checks().stream())
            .map(each -> each.id())
            .distinct()
            .toList();
    return names + verb + "failing: " + Phrases.list(checks, NAMED);
  }
}
