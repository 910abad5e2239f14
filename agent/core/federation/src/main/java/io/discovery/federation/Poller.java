package io.discovery.federation;

import io.discovery.catalog.Topic;
import io.discovery.federation.TopicCache.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps one {@link Poll} in progress for some topics of a cache. Belongs to the cache's thread. */
public final class Poller {
  /** Least time between two polls while topics change all the time. One change is not delayed. */
  static final long BUSY_NANOS = 100_000_000L;

  private final TopicCache cache;

  /** The topics, in the order of the next poll. */
  private final Set<CachedTopic> order = LinkedHashSet.newLinkedHashSet(1);

  private @Nullable Poll inProgress;
  private long sentAt;
  private long notBefore;

  /** Whether the next poll replaces one that waits for a change. */
  private boolean due;

  private boolean atOnce;

  /**
   * Whether the poll in progress asks for a first content or the present state, so that its answer
   * comes soon.
   */
  private boolean urgent;

  /** Creates a poller without topics. */
  public Poller(TopicCache cache) {
    this.cache = cache;
  }

  /** Starts to follow a topic, unless the cache has it already. */
  public void add(Topic.Subscribable topic, long now) {
    if (cache.find(topic) == null) {
      CachedTopic added = new CachedTopic(topic, this, now);
      cache.add(added);
      order.add(added);
      due = true;
    }
  }

  void remove(CachedTopic topic) {
    order.remove(topic);
  }

  /** Returns whether the cache has removed all its topics. */
  public boolean isEmpty() {
    return order.isEmpty();
  }

  /** Has the next poll ask for the present state instead of waiting for a change. */
  public void confirm() {
    due = true;
    atOnce = true;
  }

  /** Gives up the poll in progress, so that the next one goes to the server that is used now. */
  public void restart() {
    inProgress = null;
    due = true;
  }

  /** Returns when {@link #nextPoll} has a poll; {@link Long#MAX_VALUE} if it waits for an input. */
  public long wakeAt(long now) {
    if (order.isEmpty() || (inProgress != null && (urgent || !due))) {
      return Long.MAX_VALUE;
    }
    return due ? now : notBefore;
  }

  /** Returns the poll to send now, or null. It replaces the poll in progress. */
  public @Nullable Poll nextPoll(long now) {
    if (wakeAt(now) > now) {
      return null;
    }
    List<Poll.Wanted> wanted = new ArrayList<>(order.size());
    urgent = atOnce;
    for (CachedTopic each : order) {
      urgent |= !each.polled;
      each.polled = true;
      wanted.add(each.wanted());
    }
    inProgress = new Poll(cache.scope, wanted, atOnce);
    due = false;
    atOnce = false;
    sentAt = now;
    return inProgress;
  }

  /** Takes the answer to a poll. The answer to a replaced poll is ignored. */
  public Outcome answered(Poll poll, List<Update> updates, long now) {
    if (!isInProgress(poll)) {
      return Outcome.NOTHING;
    }
    if (updates.size() != poll.topics().size()) {
      return failed(poll, "internal error: the server's answer does not match the request", now);
    }
    inProgress = null;
    notBefore = urgent ? sentAt : sentAt + BUSY_NANOS;
    Outcome outcome = Outcome.empty();
    for (int i = 0; i < updates.size(); i++) {
      CachedTopic cached = cache.find(poll.topics().get(i).topic());
      if (cached != null && cached.polled && order.contains(cached)) {
        cache.apply(cached, updates.get(i), sentAt, outcome);
        // An answer has room for the first topics, so one that changes often must not stay there.
        if (updates.get(i) instanceof Update.Changed && order.remove(cached)) {
          order.add(cached);
        }
      }
    }
    return outcome;
  }

  /** Records that a poll has no answer. Contents are kept; topics without one are removed. */
  public Outcome failed(Poll poll, String why, long now) {
    if (!isInProgress(poll)) {
      return Outcome.NOTHING;
    }
    inProgress = null;
    notBefore = now + cache.scope.retryNanos;
    if (cache.scope == Scope.REMOTE) {
      // No server there has answered, so all may return with older disks.
      cache.verify();
    }
    Outcome outcome = Outcome.empty();
    for (CachedTopic each : List.copyOf(order)) {
      if (each.content == null && each.polled) {
        cache.remove(each, why, outcome);
      }
    }
    return outcome;
  }

  @SuppressWarnings("ReferenceEquality") // two polls may name the same topics and versions
  private boolean isInProgress(Poll poll) {
    return poll == inProgress;
  }
}
