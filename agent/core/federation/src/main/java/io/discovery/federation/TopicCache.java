package io.discovery.federation;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateStream;
import io.discovery.catalog.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The topics that an agent follows in one other datacenter, and the poll that keeps them current.
 * Any thread may call {@link #find}; everything else belongs to one thread.
 */
public final class TopicCache {
  /** Most topics. A poll names them all, with some fifty bytes each. */
  public static final int MAX_TOPICS = 8_192;

  /** Most topics that do not exist. */
  static final int MAX_UNKNOWN = 512;

  /** Most bytes of all encoded contents. They take about five times as much memory. */
  static final long MAX_BYTES = 32 << 20;

  /** Time after which an unused topic is removed: longer than the interval of nightly jobs. */
  static final long KEEP_NANOS = 26 * 3_600_000_000_000L;

  /** The same for topics that do not exist. */
  static final long KEEP_UNKNOWN_NANOS = 60_000_000_000L;

  /** Least time between two polls while topics change all the time. One change is not delayed. */
  static final long BUSY_NANOS = 100_000_000L;

  /** Pause after a failed poll. */
  static final long RETRY_NANOS = 500_000_000L;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * What an answer or a failure has done.
   *
   * @param changed topics with a new content
   * @param removed topics that are no longer followed, with the reason
   */
  public record Outcome(List<Topic> changed, Map<Topic, String> removed) {
    static final Outcome NOTHING = new Outcome(List.of(), Map.of());
  }

  /** The reason for which a topic is removed if it has outgrown an answer. */
  public static final String TOO_LARGE =
      "it has more than " + (Publisher.MAX_BYTES >> 20) + " MiB; use the HTTP API without ?stale";

  private final Map<Topic, CachedTopic> byTopic = new ConcurrentHashMap<>();

  /** The same topics, in the order of the next poll. */
  private final Set<CachedTopic> order = new LinkedHashSet<>();

  private @Nullable Poll inProgress;
  private long sentAt;
  private long notBefore;
  private boolean hasNewTopics;

  /** Whether the poll in progress asks for a first content, so that its answer comes soon. */
  private boolean urgent;

  /** Creates an empty cache. */
  public TopicCache(long now) {
    notBefore = now;
  }

  /** Returns a topic, or null if it is not followed. */
  public @Nullable CachedTopic find(Topic topic) {
    return byTopic.get(topic);
  }

  /** Returns the topics that are followed. Any thread. */
  public Set<Topic> topics() {
    return Collections.unmodifiableSet(byTopic.keySet());
  }

  /** Returns whether {@link #evict} must be called before the next topic is added. */
  public boolean isFull() {
    return byTopic.size() >= MAX_TOPICS + MAX_UNKNOWN;
  }

  /** Starts to follow a topic, unless it is followed already. */
  public void add(Topic.Subscribable topic, long now) {
    if (!byTopic.containsKey(topic)) {
      CachedTopic added = new CachedTopic(topic, now);
      byTopic.put(topic, added);
      order.add(added);
      hasNewTopics = true;
    }
  }

  /** Returns when {@link #nextPoll} has a poll; {@link Long#MAX_VALUE} if it waits for an input. */
  public long wakeAt(long now) {
    if (order.isEmpty() || (inProgress != null && (urgent || !hasNewTopics))) {
      return Long.MAX_VALUE;
    }
    return hasNewTopics ? now : notBefore;
  }

  /** Returns the poll to send now, or null. It replaces the poll in progress. */
  public @Nullable Poll nextPoll(long now) {
    if (wakeAt(now) > now) {
      return null;
    }
    List<Poll.Wanted> wanted = new ArrayList<>(order.size());
    for (CachedTopic each : order) {
      CachedTopic.Content content = each.content;
      each.polled = true;
      wanted.add(new Poll.Wanted(each.topic, content == null ? Version.NONE : content.version()));
    }
    urgent = hasNewTopics;
    hasNewTopics = false;
    sentAt = now;
    inProgress = new Poll(wanted);
    return inProgress;
  }

  /** Takes the answer to a poll. The answer to a replaced poll is ignored. */
  public Outcome answered(Poll poll, List<Update> updates, long now) {
    if (!isInProgress(poll)) {
      return Outcome.NOTHING;
    }
    if (updates.size() != poll.topics().size()) {
      return failed(poll, "the answer does not match the request", now);
    }
    inProgress = null;
    notBefore = sentAt + BUSY_NANOS;
    Outcome outcome = new Outcome(new ArrayList<>(), new LinkedHashMap<>());
    for (int i = 0; i < updates.size(); i++) {
      Poll.Wanted wanted = poll.topics().get(i);
      CachedTopic cached = byTopic.get(wanted.topic());
      if (cached != null && cached.polled) {
        apply(cached, updates.get(i), outcome);
      }
    }
    return outcome;
  }

  @SuppressWarnings("ReferenceEquality") // two polls may name the same topics and versions
  private boolean isInProgress(Poll poll) {
    return poll == inProgress;
  }

  private void apply(CachedTopic cached, Update update, Outcome outcome) {
    CachedTopic.Content before = cached.content;
    switch (update) {
      case Update.Changed changed -> {
        try {
          cached.content =
              new CachedTopic.Content(
                  decode(changed.content()),
                  changed.content(),
                  changed.version(),
                  at(changed.currentMillis()));
        } catch (IllegalArgumentException e) {
          remove(cached, "its content is invalid: " + e.getMessage(), outcome);
          return;
        }
        cached.bytes = changed.content().length;
        outcome.changed().add(cached.topic);
        // An answer has room for the first topics, so one that changes often must not stay there.
        order.remove(cached);
        order.add(cached);
      }
      case Update.Unchanged(long currentMillis) -> {
        // An outdated server confirms less than an earlier one has.
        if (before != null && at(currentMillis) - before.currentAt() > 0) {
          cached.content =
              new CachedTopic.Content(
                  before.view(), before.encoded(), before.version(), at(currentMillis));
        }
      }
      case Update.Unavailable(String why) -> {
        if (before == null) {
          remove(cached, why, outcome);
        }
      }
      case Update.TooLarge _ -> remove(cached, TOO_LARGE, outcome);
      case Update.Postponed _ -> {}
    }
  }

  private long at(long currentMillis) {
    return sentAt + currentMillis * NANOS_PER_MILLI;
  }

  private static Snapshot decode(byte[] content) {
    StateStream.Decoder decoder = new StateStream.Decoder();
    decoder.accept(content, 0, content.length);
    return decoder.finish();
  }

  private void remove(CachedTopic cached, String why, Outcome outcome) {
    byTopic.remove(cached.topic);
    order.remove(cached);
    outcome.removed().put(cached.topic, why);
  }

  /** Records that a poll has no answer. Contents are kept; topics without one are removed. */
  public Outcome failed(Poll poll, String why, long now) {
    if (!isInProgress(poll)) {
      return Outcome.NOTHING;
    }
    inProgress = null;
    notBefore = now + RETRY_NANOS;
    Outcome outcome = new Outcome(List.of(), new LinkedHashMap<>());
    for (CachedTopic each : List.copyOf(order)) {
      if (each.content == null && each.polled) {
        remove(each, why, outcome);
      }
    }
    return outcome;
  }

  /**
   * Removes unused topics, and the least recently used ones beyond the limits.
   *
   * @param reachable whether the datacenter answers. Otherwise only the limits apply, because a
   *     topic could not be fetched again
   */
  public Outcome evict(long now, boolean reachable) {
    long bytes = 0;
    int unknown = 0;
    for (CachedTopic each : order) {
      if (each.used) {
        each.used = false;
        each.usedAt = now;
      }
      bytes += each.bytes;
      unknown += each.exists() ? 0 : 1;
    }
    Outcome outcome = new Outcome(List.of(), new LinkedHashMap<>());
    List<CachedTopic> oldestFirst = new ArrayList<>(order);
    // Names that do not exist go first, so that they displace no others.
    oldestFirst.sort(
        Comparator.comparing(CachedTopic::exists).thenComparingLong(each -> each.usedAt));
    for (CachedTopic each : oldestFirst) {
      boolean exists = each.exists();
      boolean unused = reachable && now - each.usedAt > (exists ? KEEP_NANOS : KEEP_UNKNOWN_NANOS);
      boolean tooMany =
          exists
              ? order.size() - unknown >= MAX_TOPICS || bytes > MAX_BYTES
              : unknown >= MAX_UNKNOWN;
      if (unused || tooMany) {
        remove(each, "too many names of this datacenter are in use", outcome);
        bytes -= each.bytes;
        unknown -= exists ? 0 : 1;
      }
    }
    return outcome;
  }

  /** Returns the age of the oldest content; 0 if there is none. Any thread. */
  public long oldestAge(long now) {
    long oldest = 0;
    for (CachedTopic each : byTopic.values()) {
      CachedTopic.Content content = each.content;
      oldest = content == null ? oldest : Math.max(oldest, now - content.currentAt());
    }
    return oldest;
  }
}
