package io.discovery.backend;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches on topics. They are level-triggered: a watch consists of a topic and the last index that
 * its client has seen. There is no queue, and the thread that applies entries only makes calls that
 * return at once.
 *
 * <p>Any thread may add a watch while a batch is being published. The watch is first registered and
 * then compared with the snapshot. So either it finds the new index itself, or {@link #wake} finds
 * the watch.
 */
public final class TopicWatches {
  private final Map<Topic, Set<Waiter>> byTopic = new ConcurrentHashMap<>();

  /** Watches on key prefixes. Each changed key is compared with all of them. */
  private final Set<Waiter> onPrefixes = ConcurrentHashMap.newKeySet();

  private final AtomicInteger added = new AtomicInteger();

  /**
   * Calls {@code wake} once when the topic's index exceeds {@code index}.
   *
   * @param current returns the newest snapshot that contains the topic
   */
  public CatalogAccess.Watch add(
      Topic topic, long index, Runnable wake, Supplier<Snapshot> current) {
    Waiter waiter = new Waiter(topic, index, wake);
    if (topic instanceof Topic.KeyPrefix) {
      onPrefixes.add(waiter);
    } else {
      byTopic.compute(
          topic,
          (_, waiters) -> {
            Set<Waiter> all = waiters == null ? ConcurrentHashMap.newKeySet() : waiters;
            all.add(waiter);
            return all;
          });
    }
    waiter.wakeIfExceeded(current.get());
    return waiter;
  }

  /** Wakes the watches on these topics whose index is exceeded. */
  public void wake(Collection<Topic> changed, Snapshot snapshot) {
    // A set, because the index of a prefix takes as long to find as the prefix has keys.
    Set<Waiter> due = new LinkedHashSet<>();
    for (Topic topic : changed) {
      if (topic instanceof Topic.Everything) {
        byTopic.values().forEach(due::addAll);
        due.addAll(onPrefixes);
      }
      Set<Waiter> waiters = byTopic.get(topic);
      if (waiters != null) {
        due.addAll(waiters);
      }
      if (topic instanceof Topic.Key key && !onPrefixes.isEmpty()) {
        for (Waiter waiter : onPrefixes) {
          if (waiter.topic instanceof Topic.KeyPrefix prefix
              && key.key().startsWith(prefix.prefix())) {
            due.add(waiter);
          }
        }
      }
    }
    for (Waiter waiter : due) {
      waiter.wakeIfExceeded(snapshot);
    }
  }

  /** Returns whether there is a watch on the topic. */
  public boolean has(Topic topic) {
    return byTopic.containsKey(topic);
  }

  /** Checks all watches, after the whole state was replaced. */
  public void wakeAll(Snapshot snapshot) {
    wake(List.of(new Topic.Everything()), snapshot);
  }

  private void remove(Waiter waiter) {
    if (waiter.topic instanceof Topic.KeyPrefix) {
      onPrefixes.remove(waiter);
      return;
    }
    byTopic.computeIfPresent(
        waiter.topic,
        (_, waiters) -> {
          waiters.remove(waiter);
          return waiters.isEmpty() ? null : waiters;
        });
  }

  private final class Waiter implements CatalogAccess.Watch {
    private final Topic topic;
    private final long index;
    private final Runnable wake;
    private final int number = added.incrementAndGet();
    private final AtomicBoolean done = new AtomicBoolean();

    Waiter(Topic topic, long index, Runnable wake) {
      this.topic = topic;
      this.index = index;
      this.wake = wake;
    }

    void wakeIfExceeded(Snapshot snapshot) {
      if (snapshot.indexOf(topic) > index && done.compareAndSet(false, true)) {
        remove(this);
        wake.run();
      }
    }

    /** Not the identity's hash, so that a simulation wakes the watches in the same order again. */
    @Override
    public int hashCode() {
      return number;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other;
    }

    @Override
    public void cancel() {
      if (done.compareAndSet(false, true)) {
        remove(this);
      }
    }
  }
}
