package io.discovery.client;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The topics that this agent follows, and for how long it keeps them. Any thread may call {@link
 * #find}; everything else is used by one thread. Times are nanoseconds of a monotonic clock.
 * Contents are what this agent may read; they are filtered again for each client.
 */
final class Subscriptions {
  /**
   * Maximum number of topics: more than the programs of a host use. Each of them is a call in
   * progress at a server.
   */
  static final int MAX_TOPICS = 2_048;

  /** Maximum number of topics that do not exist, because clients can invent names. */
  static final int MAX_UNKNOWN = 256;

  /**
   * Maximum size of all contents, bytes: a quarter of the memory that such an agent should need.
   */
  static final long MAX_BYTES = 20 << 20;

  /** Time after which an unused topic is removed: longer than the interval of nightly jobs. */
  static final long KEEP_NANOS = 26 * 3_600_000_000_000L;

  /** The same time for topics that do not exist. Resolvers repeat such queries much sooner. */
  static final long KEEP_UNKNOWN_NANOS = 60_000_000_000L;

  private static final Comparator<Subscription> MAX_UNUSED =
      Comparator.comparingLong(each -> each.usedAt);

  private final ConcurrentHashMap<Topic, Subscription> byTopic = new ConcurrentHashMap<>();
  private final Topic always;

  /** Cluster from which contents are accepted at the moment. */
  private @Nullable UUID current;

  /** Highest index that this agent has shown to clients. */
  private long highest;

  /**
   * Offset that is added to the indexes of the current cluster, so that no index shown to clients
   * decreases.
   */
  private volatile long indexOffset;

  /**
   * @param always a topic that is never removed
   */
  Subscriptions(Topic always) {
    this.always = always;
  }

  /** Returns the subscription of a topic, or null. */
  @Nullable Subscription find(Topic topic) {
    return byTopic.get(topic);
  }

  Collection<Subscription> all() {
    return byTopic.values();
  }

  /** Adds a subscription of a topic that has none yet. */
  Subscription add(Topic topic, long now) {
    Subscription added = new Subscription(topic, now);
    byTopic.put(topic, added);
    return added;
  }

  /** Updates the content of a topic unless the known content is newer. */
  void take(
      Subscription subscription, Snapshot content, @Nullable UUID cluster, long mark, int bytes) {
    if (!Objects.equals(cluster, current)) {
      // One more than the highest index, because a missing topic may have index 0 and must still
      // count as a change.
      indexOffset = current == null ? 0 : highest + 1;
      current = cluster;
    }
    boolean sameCluster = Objects.equals(cluster, subscription.cluster);
    if (subscription.snapshot() == null || !sameCluster || mark > subscription.mark) {
      subscription.mark = mark;
      subscription.cluster = cluster;
      subscription.bytes = bytes;
      subscription.update(
          indexOffset == 0 ? content : TopicView.withIndexOffset(content, indexOffset));
      highest = Math.max(highest, toLocalIndex(content.index()));
    }
  }

  /** Converts an index of the current cluster to the index that this agent shows. Any thread. */
  long toLocalIndex(long index) {
    return index + indexOffset;
  }

  /** Records that the content of a topic is still valid at a later index of the current cluster. */
  void validAt(Subscription subscription, long index) {
    Snapshot snapshot = subscription.snapshot();
    if (snapshot != null && Objects.equals(subscription.cluster, current)) {
      subscription.update(TopicView.at(snapshot, toLocalIndex(index)));
      highest = Math.max(highest, toLocalIndex(index));
    }
  }

  /**
   * Removes unused topics and those that exceed the limits, and returns them.
   *
   * @param reached whether a server can be reached; otherwise unused topics are kept, because they
   *     could not be fetched again, and only the limits apply
   */
  List<Subscription> evict(long now, boolean reached) {
    List<Subscription> kept = new ArrayList<>();
    List<Subscription> removed = new ArrayList<>();
    for (Subscription each : byTopic.values()) {
      if (each.wasUsed() || each.topic.equals(always)) {
        each.usedAt = now;
      }
      long most = each.exists() ? KEEP_NANOS : KEEP_UNKNOWN_NANOS;
      (reached && now - each.usedAt > most ? removed : kept).add(each);
    }
    kept.sort(MAX_UNUSED);
    long bytes = kept.stream().mapToLong(each -> each.bytes).sum();
    long unknown = kept.stream().filter(each -> !each.exists()).count();
    int left = kept.size();
    for (Subscription each : kept) {
      boolean tooMany = left > MAX_TOPICS || bytes > MAX_BYTES;
      boolean tooManyUnknown = unknown > MAX_UNKNOWN && !each.exists();
      if ((tooMany || tooManyUnknown) && !each.topic.equals(always)) {
        removed.add(each);
        left--;
        bytes -= each.bytes;
        unknown -= each.exists() ? 0 : 1;
      }
    }
    removed.forEach(each -> byTopic.remove(each.topic, each));
    return removed;
  }

  /** Removes a subscription. */
  void drop(Subscription subscription) {
    byTopic.remove(subscription.topic, subscription);
  }

  /**
   * Returns whether there are so many topics that some must be removed before the next one is
   * added.
   */
  boolean isFull() {
    return byTopic.size() >= MAX_TOPICS + MAX_UNKNOWN;
  }
}
