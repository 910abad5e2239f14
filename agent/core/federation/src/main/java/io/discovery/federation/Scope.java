package io.discovery.federation;

import io.discovery.catalog.Topic;
import java.time.Duration;

/** The datacenter whose topics an agent follows, and the limits that apply to them. */
public enum Scope {
  /**
   * A client agent's own datacenter. Each topic has a poll of its own, so that a change costs a
   * server the same however many topics the agent follows. The limits are more than the programs of
   * a host use, and a quarter of the memory that such an agent should need.
   */
  LOCAL(2_048, 256, 20 << 20, 8 << 20, Duration.ofSeconds(2)),

  /**
   * Another datacenter. One poll names all topics, with some fifty bytes each, and its answer
   * confirms the age of all of them.
   */
  REMOTE(8_192, 512, 32 << 20, 3 << 20, Duration.ofMillis(500));

  /** Most topics. */
  public final int maxTopics;

  /** Most topics that do not exist. Clients can invent any number of names. */
  final int maxUnknown;

  /** Most bytes of all encoded contents. */
  final long maxBytes;

  /** Most bytes of contents in one answer: a service with some thousand instances. */
  public final int maxAnswerBytes;

  /** Pause after a failed poll. */
  final long retryNanos;

  Scope(int maxTopics, int maxUnknown, long maxBytes, int maxAnswerBytes, Duration retry) {
    this.maxTopics = maxTopics;
    this.maxUnknown = maxUnknown;
    this.maxBytes = maxBytes;
    this.maxAnswerBytes = maxAnswerBytes;
    retryNanos = retry.toNanos();
  }

  /** Returns whether the topic may be followed. */
  public boolean covers(Topic topic) {
    return topic instanceof Topic.Subscribable
        && (this == LOCAL
            || !(topic instanceof Topic.OfAddress || topic instanceof Topic.OfBriefService));
  }

  /** Returns the reason for which a topic is not followed if it has outgrown an answer. */
  public String tooLarge() {
    return "the result is too large to cache (more than "
        + (maxAnswerBytes >> 20)
        + " MiB); request it through the HTTP API without ?stale";
  }
}
