package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Notes in {@code serfHealth} why the servers refuse a machine that has failed or is in doubt, so
 * that every agent can name the cause. The notes decide nothing.
 */
final class RefusalNotes {
  private RefusalNotes() {}

  /** Returns the commands that make the notes agree with the servers' report. */
  static List<Command> commands(
      Registry registry, ContactReport contacts, Map<String, Doubt> doubts) {
    List<Command> commands = new ArrayList<>();
    for (Map.Entry<String, NodeEntry> each : registry.nodes().entrySet()) {
      NodeEntry entry = each.getValue();
      Versioned<Check> shown = entry.checks().get(Check.SERF_HEALTH);
      SerfHealth state = SerfHealth.of(entry);
      Node node = entry.node().value();
      String wanted =
          SerfHealth.hasFailed(entry) || doubts.containsKey(each.getKey())
              ? contacts.refusal(node)
              : "";
      // A node without an agent may have a check of that name, with notes of its own.
      if (state != null
          && shown != null
          && commands.size() < Reconciliation.MAX_AT_ONCE
          && !wanted.equals(shown.value().notes())
          && SerfHealth.isState(shown.value())) {
        commands.add(Reconciliation.register(node, state.check(wanted)));
      }
    }
    return commands;
  }
}
