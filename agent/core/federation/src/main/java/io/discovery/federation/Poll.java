package io.discovery.federation;

import io.discovery.catalog.Topic;
import java.util.List;

/**
 * A request for changes. The answer is one {@link Update} for each topic, in the same order.
 *
 * @param topics all that the subscriber follows
 */
public record Poll(List<Wanted> topics) {
  /** Longest time for which a publisher waits for a change, ms. */
  public static final int HOLD_MILLIS = 2_000;

  /** A topic and the version that the subscriber has. */
  public record Wanted(Topic.Subscribable topic, Version seen) {}

  public Poll {
    topics = List.copyOf(topics);
  }

  /** Returns whether other datacenters may follow the topic. */
  public static boolean covers(Topic topic) {
    return topic instanceof Topic.OfService
        || topic instanceof Topic.OfNode
        || topic instanceof Topic.OfQuery
        || topic instanceof Topic.Nodes
        || topic instanceof Topic.Services;
  }
}
