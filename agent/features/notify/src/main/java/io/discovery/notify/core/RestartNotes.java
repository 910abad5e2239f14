package io.discovery.notify.core;

import io.discovery.catalog.RollingState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Turn;
import java.util.List;
import java.util.function.Predicate;

/** What a message says about a failure during a rolling restart. */
final class RestartNotes {
  private RestartNotes() {}

  /** A sentence for each turn of the node that holds slots. Its reason names Puppet's version. */
  static List<String> of(Snapshot state, String node, Predicate<Turn> concerned) {
    RollingState.NodeTurns own = state.rolling().of(node);
    return own.turns().stream()
        .filter(turn -> turn.state().holds() && concerned.test(turn))
        .map(Turn::request)
        .map(
            it ->
                "%s has not come back from its %s by %s%s. It keeps its slot, so other machines wait: discovery rolling status."
                    .formatted(
                        own.node(),
                        it.reboot() ? "reboot" : "restart",
                        it.author(),
                        it.reason().isEmpty() ? "" : " (" + it.reason() + ")"))
        .toList();
  }
}
