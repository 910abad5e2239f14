package io.discovery.timeline.core;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The events that a reader wants. Both times are included, in ms since the epoch.
 *
 * @param service empty for all
 * @param node empty for all
 * @param kinds empty if only the gaps are wanted
 */
public record Selection(
    long fromMillis,
    long toMillis,
    String service,
    String node,
    boolean newestFirst,
    Set<EventKind> kinds) {
  public static final Selection EVERYTHING =
      new Selection(Long.MIN_VALUE, Long.MAX_VALUE, "", "", false);

  public Selection(
      long fromMillis, long toMillis, String service, String node, boolean newestFirst) {
    this(fromMillis, toMillis, service, node, newestFirst, EnumSet.allOf(EventKind.class));
  }

  /** Whether it includes any of that time. */
  public boolean overlaps(long first, long last) {
    return first <= toMillis && last >= fromMillis;
  }

  /** Whether it includes the event, or may include one for which that stands. */
  public boolean matches(Event event) {
    return kinds.contains(event.kind())
        && overlaps(event.firstMillis(), event.millis())
        && (node.isEmpty() || includesNode(event))
        && (includesAny(event.services()) || Summaries.isOfAnyService(event));
  }

  /** An incident with more machines than its event can list may have any machine. */
  private boolean includesNode(Event event) {
    List<String> machines = event.details();
    return node.equalsIgnoreCase(event.node())
        || Summaries.isOfAnyNode(event)
        || (event.kind().group() == EventKind.Group.INCIDENT
            && (machines.size() == Event.MAX_DETAILS
                || machines.stream().anyMatch(node::equalsIgnoreCase)));
  }

  private boolean includesAny(List<String> services) {
    // Without an iterator, which would be allocated for each event.
    for (int i = 0; i < services.size(); i++) {
      if (services.get(i).equalsIgnoreCase(service)) {
        return true;
      }
    }
    return service.isEmpty();
  }
}
