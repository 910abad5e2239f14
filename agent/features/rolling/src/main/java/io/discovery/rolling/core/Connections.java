package io.discovery.rolling.core;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * One attempt of other machines to open a new connection to an instance.
 *
 * @param listed whether the servers have said which machines to ask
 * @param reached the machines that have connected
 * @param failed why the others could not, by their names
 * @param silent the living machines that have not answered
 */
public record Connections(
    boolean listed, List<String> reached, Map<String, String> failed, List<String> silent) {
  /** There is nothing to connect to, or nobody to ask. */
  public static final Connections NONE = new Connections(true, List.of(), Map.of(), List.of());

  public static final Connections UNKNOWN = new Connections(false, List.of(), Map.of(), List.of());

  public Connections {
    reached = List.copyOf(reached);
    failed = Map.copyOf(failed);
    silent = List.copyOf(silent);
  }

  /** Whether asking again would tell nothing new. */
  boolean isConclusive() {
    return !reached.isEmpty() || (listed && silent.isEmpty());
  }

  /** How this is worse than an attempt in which these machines connected; empty if it is not. */
  String worseThan(List<String> before) {
    if (!reached.isEmpty()) {
      return "";
    }
    for (String node : before) {
      if (failed.containsKey(node)) {
        return node + " could connect before the change, but " + failed.get(node);
      }
    }
    return listed && Collections.disjoint(silent, before)
        ? ""
        : "no other machine has confirmed that it can still connect";
  }
}
