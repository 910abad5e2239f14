package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.List;
import java.util.function.Predicate;

/** What a message says about a failure during a rolling restart. */
final class RestartNotes {
  private RestartNotes() {}

  /** A sentence for each turn of the node that holds slots. Its reason names Puppet's version. */
  static List<String> of(Snapshot state, String node, Predicate<Turn> concerned) {
    RollingState.NodeTurns own = RollingState.in(state).of(node);
    return own.turns().stream()
        .filter(turn -> turn.state().holds() && concerned.test(turn))
        .map(turn -> of(own.node(), turn))
        .toList();
  }

  static String of(String node, Turn turn) {
    Turn.Request request = turn.request();
    String restart = request.reboot() ? "reboot" : "restart";
    List<String> changed = request.run().resources();
    return ("%s has %s by %s%s.%s The machine keeps its slot, so other machines wait;"
            + " see \"discovery rolling status\".")
        .formatted(
            node,
            turn.admission().compiledMillis() > 0
                ? "not stayed healthy after its change"
                : "not come back from its " + restart,
            request.author(),
            request.reason().isEmpty() ? "" : " (" + request.reason() + ")",
            changed.isEmpty()
                ? ""
                : " The Puppet run has changed " + String.join(", ", changed) + ".");
  }
}
