package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A turn that is not over, with the name of its node. */
public record OpenTurn(String node, Turn turn) {
  /** The open turns of each service; names are compared in any case. */
  public static SortedMap<String, List<OpenTurn>> byService(Snapshot state) {
    SortedMap<String, List<OpenTurn>> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (RollingState.NodeTurns own : RollingState.in(state).nodes().values()) {
      for (Turn turn : own.turns()) {
        if (turn.state().isOpen()) {
          for (String service : new TreeSet<>(turn.instances().values())) {
            found
                .computeIfAbsent(service, _ -> new ArrayList<>())
                .add(new OpenTurn(own.node(), turn));
          }
        }
      }
    }
    return found;
  }

  /** One machine may be given another role, as long as that holds up none of the others. */
  public boolean hasFailed(List<OpenTurn> others) {
    return turn.state() == Turn.State.FAILED
        && (!turn.isRemoval() || others.stream().anyMatch(each -> each.turn.isHeldBy(turn)));
  }

  /** The cluster time since which it has had its state, or has been due. */
  public long since() {
    return turn.state().holds() ? turn.sinceMillis() : turn.admission().dueMillis();
  }
}
