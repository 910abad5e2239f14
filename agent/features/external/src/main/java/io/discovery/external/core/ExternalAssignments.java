package io.discovery.external.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.external.part.ExternalService;
import io.discovery.external.part.ExternalState;
import io.discovery.external.part.ExternalState.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The external checks that one machine has to run, at one index of the catalog.
 *
 * @param index for the next blocking query
 * @param version for the next report
 */
public record ExternalAssignments(long index, long version, List<Item> items) {
  /**
   * The checks of one service.
   *
   * @param definition see {@link ExternalService#definition}
   * @param confirms whether this machine only repeats checks that fail on another one
   * @param registered whether a client owns the check, and may reset its status
   */
  public record Item(
      String key,
      String node,
      String digest,
      String definition,
      boolean confirms,
      boolean registered,
      List<Known> checks) {
    @Override
    public String toString() {
      return key;
    }
  }

  /** A check with its last result. */
  public record Known(String id, CheckStatus status, String output) {}

  /** The assignments of a node. */
  public static ExternalAssignments of(Snapshot state, String node) {
    String name = FoldedNames.fold(node);
    List<Item> items = new ArrayList<>();
    for (Entry each : ExternalState.in(state).entries().values()) {
      boolean confirms = each.confirmer().equals(name) && !each.suspected().isEmpty();
      ExternalService of = each.service();
      if (confirms || each.runner().equals(name)) {
        items.add(
            new Item(
                of.key(),
                of.node(),
                of.digest(),
                of.definition(),
                confirms,
                of.service() == null,
                known(state, each, confirms)));
      }
    }
    return new ExternalAssignments(
        state.indexOf(new ExternalState.RunnerOf(name)),
        ExternalState.in(state).runner(name).version(),
        items);
  }

  private static List<Known> known(Snapshot state, Entry entry, boolean confirms) {
    Optional<NodeEntry> node = state.registry().node(entry.service().node());
    List<Known> found = new ArrayList<>();
    for (Check declared : entry.service().checks()) {
      boolean suspected = entry.suspected().contains(declared.id());
      Check check =
          node.map(on -> on.checks().get(declared.id())).map(Versioned::value).orElse(declared);
      if (suspected || !confirms) {
        // To the runner, a suspected check is what it has reported.
        found.add(
            new Known(
                check.id(),
                suspected && !confirms ? CheckStatus.CRITICAL : check.status(),
                check.output()));
      }
    }
    return found;
  }
}
