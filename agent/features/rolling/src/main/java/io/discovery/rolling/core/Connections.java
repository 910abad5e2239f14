package io.discovery.rolling.core;

import java.util.List;
import java.util.Map;

/**
 * One attempt of other machines to open a new connection to an instance.
 *
 * @param complete whether the servers have said which machines to ask, and all have answered
 * @param reached the machines that have connected
 * @param failed why the others could not, by their names
 */
public record Connections(boolean complete, List<String> reached, Map<String, String> failed) {
  /** There is nothing to connect to, or nobody to ask. */
  public static final Connections NONE = new Connections(true, List.of(), Map.of());

  public static final Connections UNKNOWN = new Connections(false, List.of(), Map.of());

  public Connections {
    reached = List.copyOf(reached);
    failed = Map.copyOf(failed);
  }

  /** Whether asking again would tell nothing new. */
  boolean isConclusive() {
    return !reached.isEmpty() || complete;
  }

  /** Whether no machine has connected, and one of these has tried. */
  boolean hasFailedFor(List<String> machines) {
    return reached.isEmpty() && machines.stream().anyMatch(failed::containsKey);
  }

  /**
   * How this is worse than an attempt in which these machines connected; empty if it is not. Only a
   * connection counts: the machines that would be refused may merely reboot.
   */
  String worseThan(List<String> before) {
    if (!reached.isEmpty()) {
      return "";
    }
    for (String node : before) {
      if (failed.containsKey(node)) {
        return node + " could connect before the change, but " + failed.get(node);
      }
    }
    return "no other machine has confirmed that it can still connect; if they are all down, the"
        + " turn ends when one is back";
  }
}
