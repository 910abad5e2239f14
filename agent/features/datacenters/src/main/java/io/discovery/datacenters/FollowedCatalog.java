package io.discovery.datacenters;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWatches;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Reachability;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Update;
import io.discovery.os.Failures;
import io.discovery.raft.ReadConsistency;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one other datacenter that this agent has in memory: a {@link TopicCache} with its
 * calls and timers. Public methods may be called from any thread; the others belong to the {@link
 * SerialExecutor}.
 */
final class FollowedCatalog implements CatalogAccess {
  /** Timeout of a poll, ms. The largest answer takes so long at 1 Mbit/s. */
  static final int POLL_MILLIS = 30_000;

  /** The age of current data is a few seconds, so a lower {@code max_stale} counts as this. */
  private static final Duration LEAST_MAX_STALE = Duration.ofSeconds(10);

  private static final long EVICT_MILLIS = 10_000;

  /** Sends a poll. */
  interface Sender {
    /** Completes with the answer on any thread. The result is cancelled if the poll is replaced. */
    CompletableFuture<List<Update>> send(Poll poll);
  }

  private final SerialExecutor thread;
  private final Sender sender;
  private final Supplier<Reachability> reach;
  private final Duration maxStale;
  private final TopicCache cache = new TopicCache(System.nanoTime());
  private final TopicWatches watches = new TopicWatches();
  private final Set<Topic> tooLarge = ConcurrentHashMap.newKeySet();

  /** Requests that wait for the first content of a topic, by number. */
  private final Map<Topic, Map<Long, CompletableFuture<@Nullable Void>>> waiters = new HashMap<>();

  private long lastWaiter;

  /** Run after each change or removal of a topic. */
  private final Set<Consumer<TopicCache.Outcome>> listeners = new LinkedHashSet<>();

  private @Nullable CompletableFuture<List<Update>> call;
  private Scheduler.@Nullable Timer pollTimer;
  private Scheduler.@Nullable Timer evictTimer;
  private volatile long oldestCurrentAt = System.nanoTime();
  private boolean closed;

  FollowedCatalog(
      SerialExecutor thread, Sender sender, Supplier<Reachability> reach, Duration maxStale) {
    this.thread = thread;
    this.sender = sender;
    this.reach = reach;
    this.maxStale = maxStale.compareTo(LEAST_MAX_STALE) < 0 ? LEAST_MAX_STALE : maxStale;
  }

  /** Returns the content of a topic, however old it is, or null. Any thread. */
  CachedTopic.@Nullable Content content(Topic topic) {
    CachedTopic cached = cache.find(topic);
    return cached == null ? null : cached.read();
  }

  boolean isTooLarge(Topic topic) {
    return tooLarge.contains(topic);
  }

  /** Returns the number of topics. Any thread. */
  int size() {
    return cache.topics().size();
  }

  private boolean isExpired(CachedTopic.Content content) {
    return System.nanoTime() - content.currentAt() > maxStale.toNanos();
  }

  @Override
  public PublishedState published() {
    return new PublishedState(Snapshot.EMPTY, 0, reach.get().leader());
  }

  @Override
  public @Nullable PublishedState published(List<Topic> topics) {
    CachedTopic.Content content = topics.size() == 1 ? content(topics.getFirst()) : null;
    return content == null || isExpired(content)
        ? null
        : new PublishedState(content.view(), 0, reach.get().leader());
  }

  @Override
  public boolean canHold(List<Topic> topics) {
    return topics.size() == 1 && Poll.covers(topics.getFirst()) && !isTooLarge(topics.getFirst());
  }

  @Override
  public CompletableFuture<@Nullable Void> fetch(List<Topic> topics) {
    CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
    Topic.Subscribable topic = (Topic.Subscribable) topics.getFirst();
    CachedTopic.Content content = content(topic);
    Reachability now = reach.get();
    if (content != null) {
      finish(result, content);
    } else if (!now.reachable()) {
      fail(result, now.noPath());
    } else if (!canHold(topics)) {
      fail(result, "the topic cannot be kept in memory: " + TopicCache.TOO_LARGE);
    } else {
      thread.execute(() -> await(topic, result));
    }
    return result;
  }

  private void await(Topic.Subscribable topic, CompletableFuture<@Nullable Void> result) {
    CachedTopic.Content content = content(topic);
    if (content != null) {
      finish(result, content);
    } else if (closed) {
      fail(result, "the datacenter was removed");
    } else {
      follow(topic);
      Map<Long, CompletableFuture<@Nullable Void>> waiting =
          waiters.computeIfAbsent(topic, _ -> new HashMap<>());
      long number = ++lastWaiter;
      waiting.put(number, result);
      var _ = result.whenCompleteAsync((_, _) -> waiting.remove(number), thread);
    }
  }

  private void finish(CompletableFuture<@Nullable Void> result, CachedTopic.Content content) {
    if (!isExpired(content)) {
      result.complete(null);
      return;
    }
    Reachability now = reach.get();
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - content.currentAt());
    fail(
        result,
        "the data of datacenter %s is %d s old, more than dns_config.max_stale (%d s): %s"
            .formatted(
                now.name(),
                seconds,
                maxStale.toSeconds(),
                now.reachable() ? "it has no leader" : now.problem()));
  }

  private static void fail(CompletableFuture<@Nullable Void> result, String why) {
    result.completeExceptionally(new CommandFailure(CommandFailure.Kind.NO_SERVER, why));
  }

  /** Starts to follow a topic. */
  void follow(Topic.Subscribable topic) {
    if (closed || cache.find(topic) != null) {
      return;
    }
    if (cache.isFull()) {
      evict();
    }
    if (evictTimer == null) {
      evictTimer = thread.every(Duration.ofMillis(EVICT_MILLIS), this::evict);
    }
    cache.add(topic, System.nanoTime());
    // Later, so that one poll names all topics that are being added.
    schedule();
  }

  void listen(Consumer<TopicCache.Outcome> listener) {
    listeners.add(listener);
  }

  void unlisten(Consumer<TopicCache.Outcome> listener) {
    listeners.remove(listener);
  }

  private void schedule() {
    if (pollTimer != null) {
      pollTimer.cancel();
    }
    long now = System.nanoTime();
    long at = cache.wakeAt(now);
    pollTimer =
        closed || at == Long.MAX_VALUE
            ? null
            : thread.after(Duration.ofNanos(at - now), this::poll);
  }

  private void poll() {
    Poll poll = cache.nextPoll(System.nanoTime());
    if (poll != null) {
      cancelCall();
      CompletableFuture<List<Update>> sent = sender.send(poll);
      call = sent;
      var _ =
          sent.whenCompleteAsync(
              (updates, failure) -> {
                long now = System.nanoTime();
                take(
                    failure == null
                        ? cache.answered(poll, updates, now)
                        : cache.failed(poll, Failures.reason(failure), now));
              },
              thread);
    }
    schedule();
  }

  private void cancelCall() {
    if (call != null) {
      call.cancel(false);
    }
  }

  private void take(TopicCache.Outcome outcome) {
    long now = System.nanoTime();
    oldestCurrentAt = now - cache.oldestAge(now);
    for (Topic topic : outcome.changed()) {
      CachedTopic cached = cache.find(topic);
      CachedTopic.Content content = cached == null ? null : cached.peek();
      if (content != null) {
        waitersOf(topic).forEach(each -> finish(each, content));
        watches.wake(List.of(topic), content.view());
      }
    }
    outcome
        .removed()
        .forEach(
            (topic, why) -> {
              if (why.equals(TopicCache.TOO_LARGE)) {
                tooLarge.add(topic);
              }
              waitersOf(topic).forEach(each -> fail(each, why));
            });
    if (!outcome.changed().isEmpty() || !outcome.removed().isEmpty()) {
      List.copyOf(listeners).forEach(each -> each.accept(outcome));
    }
    schedule();
  }

  private List<CompletableFuture<@Nullable Void>> waitersOf(Topic topic) {
    Map<Long, CompletableFuture<@Nullable Void>> waiting = waiters.remove(topic);
    return waiting == null ? List.of() : List.copyOf(waiting.values());
  }

  private void evict() {
    cache.topics().stream().filter(watches::has).forEach(this::content);
    // A topic may have become smaller.
    tooLarge.clear();
    take(cache.evict(System.nanoTime(), reach.get().reachable()));
  }

  /** The age of the oldest topic. */
  @Override
  public long lastContactMillis() {
    return size() == 0
        ? 0
        : Math.max(0, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - oldestCurrentAt));
  }

  @Override
  public OptionalLong ageMillis() {
    return OptionalLong.of(lastContactMillis());
  }

  @Override
  public boolean isCurrent(ReadConsistency guarantee) {
    return false;
  }

  @Override
  public CompletionStage<@Nullable Void> current(ReadConsistency guarantee) {
    return refused();
  }

  @Override
  public CompletionStage<Applied> submit(Command command) {
    return refused();
  }

  private static <T extends @Nullable Object> CompletionStage<T> refused() {
    return CompletableFuture.failedStage(
        new CommandFailure(
            CommandFailure.Kind.REFUSED, "this is a copy of another datacenter's catalog"));
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    var _ = fetch(List.of(topic));
    return watches.add(
        topic,
        index,
        wake,
        () -> {
          CachedTopic.Content content = content(topic);
          return content == null ? Snapshot.EMPTY : content.view();
        });
  }

  /** Stops following, because the datacenter was removed. */
  void close() {
    closed = true;
    cancelCall();
    schedule();
    if (evictTimer != null) {
      evictTimer.cancel();
    }
    for (Topic topic : List.copyOf(waiters.keySet())) {
      waitersOf(topic).forEach(each -> fail(each, "the datacenter was removed"));
    }
  }
}
