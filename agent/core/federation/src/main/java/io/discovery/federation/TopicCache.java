package io.discovery.federation;

import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.StateStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The topics that an agent follows in one datacenter. {@link Poller}s keep them current. Any thread
 * may call {@link #find}; everything else belongs to one thread.
 */
public final class TopicCache {

  /** Time after which an unused topic is removed: longer than the interval of nightly jobs. */
  static final long KEEP_NANOS = 26 * 3_600_000_000_000L;

  /** The same for topics that do not exist. Resolvers repeat such queries much sooner. */
  static final long KEEP_UNKNOWN_NANOS = 60_000_000_000L;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * What an answer or a failure has done.
   *
   * @param changed topics with a new content, or one that is valid at a later index
   * @param removed topics that are no longer followed, with the reason
   * @param tooLarge those of them that exceed the limit of an answer
   * @param invalid those of them whose content cannot be decoded, with the error
   */
  public record Outcome(
      List<Topic> changed,
      Map<Topic, String> removed,
      List<Topic> tooLarge,
      Map<Topic, String> invalid) {
    static final Outcome NOTHING = new Outcome(List.of(), Map.of(), List.of(), Map.of());

    static Outcome empty() {
      return new Outcome(
          new ArrayList<>(), new LinkedHashMap<>(), new ArrayList<>(), new LinkedHashMap<>());
    }
  }

  final Scope scope;
  private final Map<Topic, CachedTopic> byTopic = new ConcurrentHashMap<>();
  private final IndexOffset indexes = new IndexOffset();
  private @Nullable Topic pinned;
  private int reverts;

  /** Creates an empty cache. */
  public TopicCache(Scope scope) {
    this.scope = scope;
  }

  /** Exempts a topic from {@link #evict}. */
  public void pin(Topic topic) {
    pinned = topic;
  }

  /** Converts an index of a server to the one that the contents have. Any thread. */
  public long toLocalIndex(long index) {
    return indexes.toLocal(index);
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
    return byTopic.size() >= scope.maxTopics + scope.maxUnknown;
  }

  void add(CachedTopic topic) {
    byTopic.put(topic.topic, topic);
  }

  /** Has the next polls ask for all contents again. Until they arrive, the old ones are used. */
  public void invalidate() {
    for (CachedTopic each : byTopic.values()) {
      CachedTopic.Content old = each.content;
      if (old != null) {
        Version none = new Version(old.version().epoch(), 0);
        each.content = new CachedTopic.Content(old.view(), old.encoded(), none, old.currentAt());
      }
    }
  }

  /** Has the next polls compare the contents: after an outage, the servers may have other disks. */
  public void verify() {
    byTopic.values().forEach(each -> each.unverified = true);
  }

  /** Returns how often the servers were found reverted. Each time, all polls must be replaced. */
  public int reverts() {
    return reverts;
  }

  /**
   * Whether a topic has changed at an index up to which its content was valid. Servers cannot see
   * that revert if they have passed the old version, or if the poll has named none.
   */
  private boolean contradicts(CachedTopic cached, Version sent) {
    CachedTopic.Content known = cached.content;
    return cached.unverified
        && known != null
        && sent.epoch() == known.version().epoch()
        && (sent.equals(known.version())
            || (sent.replaces(known.version())
                && sent.index() != cached.receivedIndex
                && indexes.toLocal(sent.index()) <= known.view().index()));
  }

  /** Any content may be from the lost history, so all count as those of a replaced cluster. */
  private void revert(long epoch) {
    for (CachedTopic each : byTopic.values()) {
      CachedTopic.Content old = each.content;
      if (old != null && old.version().epoch() == epoch) {
        each.content =
            new CachedTopic.Content(
                old.view(), old.encoded(), old.version().reverted(), old.currentAt());
      }
    }
    indexes.endEpoch();
    reverts++;
  }

  /** Takes the answer to a poll that was sent at that time. */
  void apply(CachedTopic cached, Update update, long sentAt, Outcome outcome) {
    CachedTopic.Content before = cached.content;
    switch (update) {
      case Update.Changed changed -> {
        Version seen = before == null ? Version.NONE : before.version();
        if (scope == Scope.LOCAL
            && (changed.version().reverts(seen) || contradicts(cached, changed.version()))) {
          revert(seen.epoch());
        } else if (before == null
            || changed.version().replaces(seen)
            || (cached.unverified && changed.version().equals(seen))) {
          replace(cached, changed, sentAt, outcome);
        }
      }
      case Update.Unchanged same -> {
        if (before != null) {
          confirm(cached, before, same, sentAt, outcome);
        }
      }
      case Update.Unavailable(String why) -> {
        if (before == null) {
          remove(cached, why, outcome);
        }
      }
      case Update.TooLarge _ -> {
        remove(cached, scope.tooLarge(), outcome);
        outcome.tooLarge().add(cached.topic);
      }
      case Update.Postponed _ -> {}
    }
  }

  private void replace(CachedTopic cached, Update.Changed changed, long sentAt, Outcome outcome) {
    CachedTopic.Content before = cached.content;
    EncodedTopic base = before == null ? EncodedTopic.NONE : before.encoded();
    EncodedTopic encoded =
        changed.difference()
            ? base.patched(changed.content(), scope.maxAnswerBytes)
            : EncodedTopic.of(changed.content());
    cached.needsWhole = encoded == null;
    if (encoded == null) {
      return;
    }
    Snapshot view;
    try {
      view = cached.decode(encoded.bytes());
    } catch (IllegalArgumentException e) {
      remove(cached, "its content is invalid: " + e.getMessage(), outcome);
      outcome.invalid().put(cached.topic, String.valueOf(e.getMessage()));
      return;
    }
    Version version = changed.version();
    long currentAt = sentAt + changed.currentMillis() * NANOS_PER_MILLI;
    cached.content =
        scope == Scope.LOCAL
            ? new CachedTopic.Content(
                indexes.changed(view, version.epoch()),
                encoded.withoutDifferences(),
                version,
                currentAt)
            : new CachedTopic.Content(view, encoded, version, currentAt);
    if (scope == Scope.REMOTE
        && before != null
        && (version.equals(before.version()) || version.reverts(before.version()))) {
      reverts++;
    }
    cached.unverified = false;
    cached.receivedIndex = version.index();
    cached.bytes = encoded.bytes().length;
    outcome.changed().add(cached.topic);
  }

  private void confirm(
      CachedTopic cached,
      CachedTopic.Content before,
      Update.Unchanged same,
      long sentAt,
      Outcome outcome) {
    long currentAt = sentAt + same.currentMillis() * NANOS_PER_MILLI;
    Version version = before.version();
    cached.unverified &= same.index() == 0;
    if (scope == Scope.LOCAL && same.index() > 0) {
      Snapshot view = indexes.validAt(before.view(), version.epoch(), same.index());
      cached.content = new CachedTopic.Content(view, before.encoded(), version, currentAt);
      outcome.changed().add(cached.topic);
    } else if (currentAt - before.currentAt() > 0) {
      // An outdated server confirms less than an earlier one has.
      cached.content = new CachedTopic.Content(before.view(), before.encoded(), version, currentAt);
    }
  }

  /** The inverse of {@link Publisher#encode}; throws {@link IllegalArgumentException}. */
  public static Snapshot decode(byte[] content) {
    StateStream.Decoder decoder = new StateStream.Decoder(Parts.NONE);
    decoder.accept(content, 0, content.length);
    return decoder.finish();
  }

  void remove(CachedTopic cached, String why, Outcome outcome) {
    byTopic.remove(cached.topic);
    cached.poller.remove(cached);
    outcome.removed().put(cached.topic, why);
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
    for (CachedTopic each : byTopic.values()) {
      if (each.used) {
        each.used = false;
        each.usedAt = now;
      }
      bytes += each.bytes;
      unknown += each.exists() ? 0 : 1;
    }
    Outcome outcome = Outcome.empty();
    List<CachedTopic> oldestFirst = new ArrayList<>(byTopic.values());
    // Names that do not exist go first, so that they displace no others.
    oldestFirst.sort(
        Comparator.comparing(CachedTopic::exists).thenComparingLong(each -> each.usedAt));
    for (CachedTopic each : oldestFirst) {
      boolean exists = each.exists();
      boolean unused = reachable && now - each.usedAt > (exists ? KEEP_NANOS : KEEP_UNKNOWN_NANOS);
      boolean tooMany =
          exists
              ? byTopic.size() - unknown >= scope.maxTopics || bytes > scope.maxBytes
              : unknown >= scope.maxUnknown;
      if ((unused || tooMany) && !each.topic.equals(pinned)) {
        remove(
            each,
            "the cache for this datacenter is full, because too many names are being looked up",
            outcome);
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
