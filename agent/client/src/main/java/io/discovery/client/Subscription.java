package io.discovery.client;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A topic that this agent follows, and its last known content. Any thread may read the content;
 * everything else belongs to {@link Subscriptions}.
 */
final class Subscription {
  private static final long NEVER_UPDATED_NANOS = 3_600_000_000_000L;

  final Topic topic;

  /** The content of the topic at one index; null if it is not known yet. */
  private volatile @Nullable Snapshot snapshot;

  private volatile boolean used;

  /** Version of the content. */
  long mark;

  /** Cluster from which the content is. */
  @Nullable UUID cluster;

  /** Size of the encoded content, bytes, which is about its size in memory. */
  int bytes;

  /** Time at which a use was last noticed, ns. */
  long usedAt;

  /** Time at which the content was last updated, ns. */
  long updatedAt;

  Subscription(Topic topic, long now) {
    this.topic = topic;
    usedAt = now;
    updatedAt = now - NEVER_UPDATED_NANOS;
  }

  @Nullable Snapshot snapshot() {
    return snapshot;
  }

  void update(Snapshot newest) {
    snapshot = newest;
  }

  /** Records a use. It writes only if the flag is not set yet, so that it costs almost nothing. */
  void use() {
    if (!used) {
      used = true;
    }
  }

  /** Returns whether the topic was used since the last call. */
  boolean wasUsed() {
    boolean was = used;
    used = false;
    return was;
  }

  /**
   * Returns whether the topic concerns something that exists. Clients can request any number of
   * invented names.
   */
  boolean exists() {
    Snapshot now = snapshot;
    if (now == null) {
      return false;
    }
    return switch (topic) {
      case Topic.OfService t -> now.registry().services().containsKey(t.name());
      case Topic.OfNode t -> now.registry().nodes().containsKey(t.name());
      case Topic.OfAddress _ -> !now.registry().nodes().isEmpty();
      case Topic.OfQuery _ -> !now.queries().byId().isEmpty();
      default -> true;
    };
  }
}
