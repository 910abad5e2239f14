package io.discovery.datacenters;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.Hidden;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Reachability;
import io.discovery.federation.Scope;
import io.discovery.raft.ReadConsistency;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one other datacenter that this agent has in memory. Any thread, except for {@link
 * #close}, which belongs to the {@link SerialExecutor}.
 */
final class FollowedCatalog implements CatalogAccess {
  /** Timeout of a poll, ms. The largest answer takes so long at 1 Mbit/s. */
  static final int POLL_MILLIS = 30_000;

  /** The age of current data is a few seconds, so a lower {@code max_stale} counts as this. */
  private static final Duration LEAST_MAX_STALE = Duration.ofSeconds(10);

  private static final long EVICT_MILLIS = 10_000;

  final TopicFollower follower;
  private final Scheduler scheduler;
  private final Supplier<Reachability> reach;
  private final Duration maxStale;

  private final Scheduler.Timer evictTimer;

  FollowedCatalog(
      Scheduler scheduler,
      SerialExecutor thread,
      TopicFollower.Sender sender,
      Supplier<Reachability> reach,
      Duration maxStale) {
    this.scheduler = scheduler;
    follower =
        new TopicFollower(scheduler, Scope.REMOTE, thread, sender, () -> reach.get().reachable());
    this.reach = reach;
    this.maxStale = maxStale.compareTo(LEAST_MAX_STALE) < 0 ? LEAST_MAX_STALE : maxStale;
    evictTimer = thread.every(Duration.ofMillis(EVICT_MILLIS), this::evict);
  }

  /** Returns the number of topics. Any thread. */
  int size() {
    return follower.cache().topics().size();
  }

  private boolean isExpired(CachedTopic.Content content) {
    return scheduler.nanos() - content.currentAt() > maxStale.toNanos();
  }

  /** The topic stays followed, so that a new permission takes effect at once. */
  private static boolean isDenied(CachedTopic.Content content) {
    return content.version().hidden() == Hidden.ALL_NAMES;
  }

  @Override
  public Hidden hidden(Topic topic) {
    CachedTopic.Content content = follower.content(topic);
    return content == null ? Hidden.NO : content.version().hidden();
  }

  @Override
  public PublishedState published() {
    return new PublishedState(Snapshot.EMPTY, 0, reach.get().leader());
  }

  @Override
  public @Nullable PublishedState published(List<Topic> topics) {
    CachedTopic.Content content = topics.size() == 1 ? follower.content(topics.getFirst()) : null;
    return content == null || isExpired(content) || isDenied(content)
        ? null
        : new PublishedState(content.view(), 0, reach.get().leader());
  }

  @Override
  public boolean canHold(List<Topic> topics) {
    return topics.size() == 1 && follower.canHold(topics.getFirst());
  }

  @Override
  public CompletableFuture<@Nullable Void> fetch(List<Topic> topics) {
    CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
    Topic.Subscribable topic = (Topic.Subscribable) topics.getFirst();
    CachedTopic.Content content = follower.content(topic);
    Reachability now = reach.get();
    if (content != null) {
      finish(result, content);
    } else if (!now.reachable()) {
      fail(result, now.noPath());
    } else if (!canHold(topics)) {
      fail(
          result, "the lookup in datacenter " + now.name() + " failed: " + Scope.REMOTE.tooLarge());
    } else {
      CompletableFuture<CachedTopic.Content> fetched = follower.fetch(topic);
      var _ = result.whenComplete((_, _) -> fetched.cancel(false));
      var _ =
          fetched.whenComplete((first, failure) -> {
            if (failure == null) {
              finish(result, first);
            } else {
              result.completeExceptionally(failure);
            }
          });
    }
    return result;
  }

  private void finish(CompletableFuture<@Nullable Void> result, CachedTopic.Content content) {
    if (isDenied(content)) {
      result.completeExceptionally(
          CommandFailure.refused(RefusalCode.PERMISSION_DENIED, reach.get().denial()));
      return;
    }
    if (!isExpired(content)) {
      result.complete(null);
      return;
    }
    Reachability now = reach.get();
    long seconds = TimeUnit.NANOSECONDS.toSeconds(scheduler.nanos() - content.currentAt());
    fail(
        result,
        "the cached data of datacenter %s has expired: it is %d s old, more than dns_config.max_stale (%d s). Refreshing it fails: %s"
            .formatted(
                now.name(),
                seconds,
                maxStale.toSeconds(),
                now.reachable() ? "that datacenter has no leader" : now.problem()));
  }

  private static void fail(CompletableFuture<@Nullable Void> result, String why) {
    result.completeExceptionally(new CommandFailure(CommandFailure.Kind.NO_SERVER, why));
  }

  private void evict() {
    follower.forgetSizes();
    follower.evict();
  }

  /** The age of the oldest topic. */
  @Override
  public long lastContactMillis() {
    return size() == 0
        ? 0
        : Math.max(
            0, TimeUnit.NANOSECONDS.toMillis(scheduler.nanos() - follower.oldestCurrentAt()));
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
            CommandFailure.Kind.REFUSED,
            "the request is refused: this agent has only a cached copy of the other datacenter's"
                + " catalog, which supports only stale reads"));
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    var _ = fetch(List.of(topic));
    return follower.watch(topic, index, wake);
  }

  /** Stops following, because the datacenter was removed. */
  void close() {
    evictTimer.cancel();
    follower.close("the datacenter was removed");
  }
}
