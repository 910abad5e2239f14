package io.discovery.backend.topics;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.TopicWatches;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Poller;
import io.discovery.federation.Scope;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Update;
import io.discovery.os.Failures;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows topics of one datacenter: a {@link TopicCache} with its calls and timers. Methods that
 * say so may be called from any thread; the others belong to the given one.
 */
public final class TopicFollower {
  private static final System.Logger LOG = System.getLogger("io.discovery.remote");

  /** Pause before a watched topic is requested again if its first content has not arrived. */
  private static final Duration REFETCH = Duration.ofSeconds(2);

  /** Sends a poll. */
  public interface Sender {
    /** Completes with the answer on any thread. The result is cancelled if the poll is replaced. */
    CompletableFuture<List<Update>> send(Poll poll);
  }

  private final Scheduler scheduler;
  private final Scope scope;
  private final Executor thread;
  private final Sender sender;
  private final BooleanSupplier reachable;
  private final TopicCache cache;
  private final TopicWatches watches = new TopicWatches();
  private final Set<Topic> tooLarge = ConcurrentHashMap.newKeySet();
  private final Map<Topic, Subscription> subscriptions = new HashMap<>();

  /** The subscription of all topics in the scope {@code REMOTE}. */
  private final Subscription shared;

  /** Requests that wait for the first content of a topic, by number. */
  private final Map<Topic, Map<Long, CompletableFuture<CachedTopic.Content>>> waiters =
      new HashMap<>();

  private long lastWaiter;
  private final Set<Consumer<TopicCache.Outcome>> listeners = new LinkedHashSet<>();
  private volatile long oldestCurrentAt;

  /** The failure of all requests once it is closed. */
  private @Nullable CommandFailure closed;

  /**
   * @param thread runs one task at a time
   * @param reachable returns whether the datacenter answers
   */
  public TopicFollower(
      Scheduler scheduler, Scope scope, Executor thread, Sender sender, BooleanSupplier reachable) {
    this.scheduler = scheduler;
    oldestCurrentAt = scheduler.nanos();
    this.scope = scope;
    this.thread = thread;
    this.sender = sender;
    this.reachable = reachable;
    cache = new TopicCache(scope);
    shared = new Subscription();
  }

  /** Returns the cache. */
  public TopicCache cache() {
    return cache;
  }

  /** Returns the content of a topic, however old it is, or null. Any thread. */
  public CachedTopic.@Nullable Content content(Topic topic) {
    CachedTopic cached = cache.find(topic);
    return cached == null ? null : cached.read();
  }

  /** Like {@link #content}, but returns only the view. Any thread. */
  public @Nullable Snapshot view(Topic topic) {
    CachedTopic.Content content = content(topic);
    return content == null ? null : content.view();
  }

  /** Returns whether the topic can be followed, as far as its size is known. Any thread. */
  public boolean canHold(Topic topic) {
    return scope.covers(topic) && (tooLarge.isEmpty() || !tooLarge.contains(topic));
  }

  private Topic forDns(Topic topic) {
    if (!(topic instanceof Topic.OfService service)) {
      return topic;
    }
    Topic brief = new Topic.OfBriefService(service.name());
    return canHold(topic) && cache.find(brief) == null ? topic : brief;
  }

  /** Returns what DNS needs of a topic, or null. Any thread. */
  public @Nullable Snapshot viewForDns(Topic topic) {
    Snapshot whole = view(topic);
    return whole != null ? whole : view(forDns(topic));
  }

  /** Completes when {@link #viewForDns} has the topic; otherwise like {@link #fetch}. */
  public CompletableFuture<?> fetchForDns(Topic topic) {
    Topic first = forDns(topic);
    CompletableFuture<CachedTopic.Content> fetched = fetch((Topic.Subscribable) first);
    CompletableFuture<?> result =
        fetched.exceptionallyCompose(failure ->
            forDns(topic).equals(first)
                ? CompletableFuture.failedFuture(failure)
                : fetch((Topic.Subscribable) forDns(topic)));
    var _ = result.whenComplete((_, _) -> fetched.cancel(false));
    return result;
  }

  /** Forgets which topics were too large, because they may have become smaller. */
  public void forgetSizes() {
    tooLarge.clear();
  }

  /** Returns until when all contents of another datacenter were current. Any thread. */
  public long oldestCurrentAt() {
    return oldestCurrentAt;
  }

  /**
   * Completes when the content of a topic is known; fails with {@link CommandFailure}. Any thread.
   * The caller cancels the result if it no longer waits for it.
   */
  public CompletableFuture<CachedTopic.Content> fetch(Topic.Subscribable topic) {
    CompletableFuture<CachedTopic.Content> result = new CompletableFuture<>();
    thread.execute(() -> await(topic, result));
    return result;
  }

  private void await(Topic.Subscribable topic, CompletableFuture<CachedTopic.Content> result) {
    CachedTopic.Content content = content(topic);
    if (content != null) {
      result.complete(content);
    } else if (closed != null) {
      result.completeExceptionally(closed);
    } else {
      follow(topic);
      Map<Long, CompletableFuture<CachedTopic.Content>> waiting =
          waiters.computeIfAbsent(topic, _ -> new HashMap<>());
      long number = ++lastWaiter;
      waiting.put(number, result);
      // Clients may repeat requests for a name that cannot be fetched, so these must not
      // accumulate.
      var _ = result.whenCompleteAsync((_, _) -> waiting.remove(number), thread);
    }
  }

  /** Starts to follow a topic. */
  public void follow(Topic.Subscribable topic) {
    if (closed != null || cache.find(topic) != null) {
      return;
    }
    if (cache.isFull()) {
      evict();
    }
    Subscription subscription = scope == Scope.LOCAL ? new Subscription() : shared;
    subscriptions.put(topic, subscription);
    subscription.poller.add(topic, scheduler.nanos());
    subscription.schedule();
  }

  /** Adds a level-triggered watch. A watched topic is not removed as unused. Any thread. */
  public CatalogAccess.Watch watch(Topic topic, long index, Runnable wake) {
    return watches.add(
        topic, index, wake, () -> Objects.requireNonNullElse(view(topic), Snapshot.EMPTY));
  }

  /** Calls a listener after each change or removal of a topic, until the result is cancelled. */
  public CatalogAccess.Watch listen(Consumer<TopicCache.Outcome> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Asks up to which index the content of a topic is valid. */
  public void confirm(Topic topic) {
    Subscription subscription = subscriptions.get(topic);
    if (subscription != null) {
      subscription.poller.confirm();
      subscription.schedule();
    }
  }

  /** Requests all contents again, because this agent's permissions have changed. Any thread. */
  public void refresh() {
    thread.execute(() -> {
      cache.invalidate();
      forgetSizes();
      restart();
    });
  }

  /** Replaces all polls at once. */
  public void restart() {
    for (Subscription each : new LinkedHashSet<>(subscriptions.values())) {
      each.poller.restart();
      each.schedule();
    }
  }

  /** Stops following unused topics, and those beyond the limits. */
  public void evict() {
    cache.topics().stream().filter(watches::has).forEach(this::content);
    take(
        cache.evict(scheduler.nanos(), reachable.getAsBoolean()),
        scope == Scope.LOCAL
            ? new CommandFailure(
                CommandFailure.Kind.BUSY,
                "this agent's cache cannot hold all the data that is being requested right now")
            : null);
  }

  /**
   * Passes on what has happened to the cache.
   *
   * @param failure for the requests of removed topics, if not the reason in the outcome
   */
  private void take(TopicCache.Outcome outcome, @Nullable CommandFailure failure) {
    if (scope == Scope.REMOTE) {
      long now = scheduler.nanos();
      oldestCurrentAt = now - cache.oldestAge(now);
    }
    for (Topic topic : outcome.changed()) {
      CachedTopic cached = cache.find(topic);
      CachedTopic.Content content = cached == null ? null : cached.peek();
      if (content != null) {
        waitersOf(topic).forEach(each -> each.complete(content));
        watches.wake(List.of(topic), content.view());
      }
    }
    outcome
        .removed()
        .forEach((topic, why) -> {
          if (outcome.tooLarge().contains(topic)) {
            tooLarge.add(topic);
          } else if (outcome.invalid().containsKey(topic)) {
            LOG.log(
                System.Logger.Level.WARNING,
                "a server sent an invalid response for "
                    + topic
                    + ": "
                    + outcome.invalid().get(topic));
          }
          Objects.requireNonNull(subscriptions.remove(topic)).schedule();
          fail(
              topic,
              failure == null ? new CommandFailure(CommandFailure.Kind.NO_SERVER, why) : failure);
        });
    if (!outcome.changed().isEmpty() || !outcome.removed().isEmpty()) {
      List.copyOf(listeners).forEach(each -> each.accept(outcome));
    }
  }

  private void fail(Topic topic, CommandFailure failure) {
    waitersOf(topic).forEach(each -> each.completeExceptionally(failure));
  }

  private List<CompletableFuture<CachedTopic.Content>> waitersOf(Topic topic) {
    Map<Long, CompletableFuture<CachedTopic.Content>> waiting = waiters.remove(topic);
    return waiting == null ? List.of() : List.copyOf(waiting.values());
  }

  /** Stops following, and fails all requests for that reason. */
  public void close(String why) {
    CommandFailure failure = new CommandFailure(CommandFailure.Kind.NO_SERVER, why);
    closed = failure;
    subscriptions.values().forEach(Subscription::schedule);
    List.copyOf(waiters.keySet()).forEach(topic -> fail(topic, failure));
  }

  /** A {@link Poller} with its call and timer. */
  private final class Subscription {
    final Poller poller = new Poller(cache);
    private @Nullable CompletableFuture<List<Update>> call;
    private Scheduler.Timer timer = () -> {};

    void schedule() {
      timer.cancel();
      long now = scheduler.nanos();
      long at = poller.wakeAt(now);
      if (closed != null || poller.isEmpty()) {
        cancelCall();
      } else if (at <= now) {
        // Not in this task, so that one poll names all topics that are being added.
        thread.execute(this::poll);
      } else if (at != Long.MAX_VALUE) {
        timer = scheduler.after(Duration.ofNanos(at - now), thread, this::poll);
      }
    }

    private void poll() {
      Poll poll = closed == null ? poller.nextPoll(scheduler.nanos()) : null;
      if (poll != null) {
        cancelCall();
        call = sender.send(poll);
        var _ =
            call.whenCompleteAsync((updates, failure) -> completed(poll, updates, failure), thread);
      }
    }

    private void completed(Poll poll, List<Update> updates, @Nullable Throwable failure) {
      if (failure == null) {
        int reverts = cache.reverts();
        take(poller.answered(poll, updates, scheduler.nanos()), null);
        if (cache.reverts() != reverts) {
          LOG.log(
              System.Logger.Level.WARNING,
              (scope == Scope.LOCAL ? "the servers" : "the servers of another datacenter")
                  + " have lost changes that this agent has seen, as after a return to older disks;"
                  + " the agent reads their data again");
          restart();
        }
      } else {
        TopicCache.Outcome outcome =
            poller.failed(poll, Failures.reason(failure), scheduler.nanos());
        take(outcome, Failures.cause(failure) instanceof CommandFailure known ? known : null);
        for (Topic each : outcome.removed().keySet()) {
          if (watches.has(each)) {
            scheduler.after(REFETCH, thread, () -> follow((Topic.Subscribable) each));
          }
        }
      }
      schedule();
    }

    private void cancelCall() {
      if (call != null) {
        call.cancel(false);
      }
    }
  }
}
