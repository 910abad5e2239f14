package io.discovery.federation;

import io.discovery.catalog.Topic;
import java.util.List;

/**
 * A request for changes. The answer is one {@link Update} for each topic, in the same order.
 *
 * @param atOnce whether to answer even if nothing has changed
 */
public record Poll(Scope scope, List<Wanted> topics, boolean atOnce) {
  /** Longest time for which a publisher waits for a change of another datacenter's topics, ms. */
  public static final int HOLD_MILLIS = 2_000;

  /**
   * A topic and the version that the subscriber has.
   *
   * @param base checksum of the content to which the subscriber can apply a difference; 0 if there
   *     is none
   * @param digest of that content, if the publisher is to compare it with its own; else 0
   */
  public record Wanted(Topic.Subscribable topic, Version seen, long base, long digest) {
    /** Asks for whole contents. */
    public Wanted(Topic.Subscribable topic, Version seen) {
      this(topic, seen, 0, 0);
    }
  }

  public Poll {
    topics = List.copyOf(topics);
  }
}
