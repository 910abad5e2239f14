package io.discovery.timeline.core;

/**
 * The events that a reader wants. Both times are included, in ms since the epoch.
 *
 * @param service empty for all
 * @param node empty for all
 */
public record Selection(
    long fromMillis, long toMillis, String service, String node, boolean newestFirst) {
  /** Whether it includes any of that time. */
  public boolean overlaps(long first, long last) {
    return first <= toMillis && last >= fromMillis;
  }

  /** Whether it includes the event, or may include one for which that stands. */
  public boolean matches(Event event) {
    return overlaps(event.firstMillis(), event.millis())
        && (node.isEmpty() || node.equalsIgnoreCase(event.node()) || Summaries.isOfAnyNode(event))
        && (service.isEmpty() || hasService(event) || Summaries.isOfAnyService(event));
  }

  private boolean hasService(Event event) {
    for (String each : event.services()) {
      if (each.equalsIgnoreCase(service)) {
        return true;
      }
    }
    return false;
  }
}
