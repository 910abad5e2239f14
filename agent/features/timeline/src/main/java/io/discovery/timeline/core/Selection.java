package io.discovery.timeline.core;

import java.util.List;

/**
 * The events that a reader wants. Both times are included, in ms since the epoch.
 *
 * @param service empty for all
 * @param node empty for all
 */
public record Selection(
    long fromMillis,
    long toMillis,
    String service,
    String node,
    boolean newestFirst,
    Detail detail) {
  public static final Selection EVERYTHING =
      new Selection(Long.MIN_VALUE, Long.MAX_VALUE, "", "", false);

  /** How much the reader needs. It may get more. */
  public enum Detail {
    /** No events. */
    GAPS,
    /** Of the events of instances, no texts but the service. */
    COUNTS,
    ALL
  }

  public Selection(
      long fromMillis, long toMillis, String service, String node, boolean newestFirst) {
    this(fromMillis, toMillis, service, node, newestFirst, Detail.ALL);
  }

  /** Whether it includes any of that time. */
  public boolean overlaps(long first, long last) {
    return first <= toMillis && last >= fromMillis;
  }

  /** Whether it includes the event, or may include one for which that stands. */
  public boolean matches(Event event) {
    return overlaps(event.firstMillis(), event.millis())
        && (node.isEmpty() || node.equalsIgnoreCase(event.node()) || Summaries.isOfAnyNode(event))
        && (includesAny(event.services()) || Summaries.isOfAnyService(event));
  }

  boolean includesAny(List<String> services) {
    // Without an iterator, which would be allocated for each event.
    for (int i = 0; i < services.size(); i++) {
      if (services.get(i).equalsIgnoreCase(service)) {
        return true;
      }
    }
    return service.isEmpty();
  }
}
