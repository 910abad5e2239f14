package io.discovery.client;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.TopicWatches;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.forwarding.TopicRequest;
import io.discovery.backend.forwarding.TopicUpdate;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateStream;
import io.discovery.catalog.Topic;
import io.discovery.rpc.Call;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one call in progress for each topic that this agent follows, and stores the contents that
 * servers send. Methods that other classes call may be called from any thread; everything else runs
 * on one event loop.
 */
final class TopicFollower {
  private static final System.Logger LOG = System.getLogger("io.discovery.remote");

  /** Time for which a call waits for a change before it is repeated, ms. */
  private static final int CALL_MILLIS = 300_000;

  /**
   * Minimum interval between two requests for a topic that changes all the time, ms. A single
   * change is not delayed.
   */
  private static final long MIN_INTERVAL_MILLIS = 100;

  /**
   * Maximum size of a topic's content, bytes: a service with some thousand instances. Larger topics
   * are not stored but requested each time.
   */
  private static final int MAX_CONTENT_BYTES = 8 << 20;

  /**
   * Maximum time for which a command waits until this agent sees its effect, and the interval
   * between two checks, ms.
   */
  private static final long AWAIT_MILLIS = 1_000;

  private static final long CHECK_MILLIS = 20;

  /** A command that waits until the data about this agent's node is valid at an index. */
  private record WaitingCommand(long index, CompletableFuture<Boolean> done) {}

  private final ServerClient servers;
  private final Context loop;
  private final Subscriptions subscriptions;
  private final Topic own;
  private final TopicWatches watches = new TopicWatches();
  private final Map<Subscription, CompletableFuture<ServerClient.Answer>> calls = new HashMap<>();

  /** Requests that wait for the first content of a topic, by number. */
  private final Map<Topic, Map<Long, CompletableFuture<@Nullable Void>>> waiters = new HashMap<>();

  private long lastWaiter;

  private final List<WaitingCommand> waitingCommands = new ArrayList<>();

  /**
   * Topics that are too large to store. The set is cleared when another server is used. Any thread.
   */
  private final Set<Topic> tooLong = ConcurrentHashMap.newKeySet();

  private boolean stopped;

  /**
   * Whether the current call for this agent's own node asks for its present state instead of
   * waiting for a change.
   */
  private boolean checkingOwnNode;

  /**
   * @param own topic of this agent's node, which is always followed
   */
  TopicFollower(ServerClient servers, Context loop, Topic own) {
    this.servers = servers;
    this.loop = loop;
    this.own = own;
    subscriptions = new Subscriptions(own);
  }

  private void onLoop(Runnable task) {
    loop.runOnContext(
        _ -> {
          if (!stopped) {
            task.run();
          }
        });
  }

  /** Returns the content of a topic, or null. */
  @Nullable Snapshot known(Topic topic) {
    Subscription subscription = subscriptions.find(topic);
    if (subscription == null) {
      return null;
    }
    subscription.use();
    return subscription.snapshot();
  }

  /** Returns whether the topic is known to be too large. */
  boolean isTooLong(Topic topic) {
    return !tooLong.isEmpty() && tooLong.contains(topic);
  }

  /**
   * Completes when the content of the topic is known; fails with {@link CommandFailure}. The caller
   * cancels the result if it no longer waits for it.
   */
  CompletableFuture<@Nullable Void> fetch(Topic topic) {
    CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
    onLoop(
        () -> {
          Subscription subscription = subscriptions.find(topic);
          if (subscription == null) {
            if (subscriptions.isFull()) {
              removeUnused(true);
            }
            subscription = subscriptions.add(topic, System.nanoTime());
          }
          if (subscription.snapshot() != null) {
            result.complete(null);
            return;
          }
          long number = ++lastWaiter;
          waiters.computeIfAbsent(topic, _ -> new HashMap<>()).put(number, result);
          var _ = result.whenComplete((_, _) -> onLoop(() -> removeWaiter(topic, number)));
          if (!calls.containsKey(subscription)) {
            call(subscription, false);
          }
        });
    return result;
  }

  /**
   * Removes a request that has ended. Clients may repeat requests for a name that cannot be
   * fetched, so ended requests must not accumulate.
   */
  private void removeWaiter(Topic topic, long waiter) {
    waiters.computeIfPresent(
        topic,
        (_, waiting) -> waiting.remove(waiter) != null && waiting.isEmpty() ? null : waiting);
  }

  /** Adds a level-triggered watch. A watched topic is followed. */
  CatalogAccess.Watch watch(Topic topic, long index, Runnable wake) {
    var _ = fetch(topic);
    return watches.add(
        topic,
        index,
        wake,
        () -> {
          Snapshot known = known(topic);
          return known == null ? Snapshot.EMPTY : known;
        });
  }

  /** Converts an index of a server to the index that this agent shows. */
  long toLocalIndex(long index) {
    return subscriptions.toLocalIndex(index);
  }

  /**
   * Completes when the data about this agent's node is valid at an index that this agent shows, or
   * after a timeout.
   */
  CompletableFuture<Boolean> awaitIndex(long index) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    onLoop(
        () -> {
          waitingCommands.add(new WaitingCommand(index, done));
          Subscription subscription = subscriptions.find(own);
          if (subscription != null && !reached(subscription) && !checkingOwnNode) {
            call(subscription, true);
          }
        });
    return done.completeOnTimeout(false, AWAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Completes the commands whose index is reached. Returns whether none is left. */
  private boolean reached(Subscription subscription) {
    Snapshot known = subscription.snapshot();
    waitingCommands.removeIf(
        each ->
            each.done().isDone()
                || (known != null && known.index() >= each.index() && each.done().complete(true)));
    return waitingCommands.isEmpty();
  }

  /**
   * Requests all topics without a call in progress, or all topics if another server is used from
   * now on.
   */
  void resume(boolean serverChanged) {
    if (serverChanged) {
      tooLong.clear();
    }
    for (Subscription each : subscriptions.all()) {
      if (serverChanged || !calls.containsKey(each)) {
        call(each, false);
      }
    }
  }

  /** Requests all contents again, because this agent's permissions have changed. */
  void refresh() {
    onLoop(
        () -> {
          subscriptions.all().forEach(each -> each.mark = 0);
          resume(true);
        });
  }

  /** Stops following unused topics. */
  void removeUnused(boolean reached) {
    for (Subscription each : subscriptions.all()) {
      if (watches.has(each.topic)) {
        each.use();
      }
    }
    for (Subscription each : subscriptions.evict(System.nanoTime(), reached)) {
      cancel(each);
      failed(
          each.topic,
          new CommandFailure(CommandFailure.Kind.BUSY, "too many topics are requested at once"));
    }
  }

  private void cancel(Subscription subscription) {
    CompletableFuture<ServerClient.Answer> last = calls.remove(subscription);
    if (last != null) {
      last.cancel(false);
    }
  }

  private void call(Subscription subscription, boolean atOnce) {
    cancel(subscription);
    if (subscription.topic.equals(own)) {
      checkingOwnNode = atOnce;
    }
    long seen = subscription.snapshot() == null ? 0 : subscription.mark;
    TopicRequest wanted = new TopicRequest(subscription.topic, seen, subscription.cluster, atOnce);
    Call follow = new Call(Call.Method.FOLLOW, "", CALL_MILLIS, ForwardingCodec.encode(wanted));
    CompletableFuture<ServerClient.Answer> reply =
        servers.call(follow, /* idempotent= */ true, /* waitForServer= */ true);
    calls.put(subscription, reply);
    var _ =
        reply
            .thenCompose(this::content)
            .whenComplete(
                (content, failure) ->
                    onLoop(
                        () -> {
                          if (calls.remove(subscription, reply)) {
                            completed(subscription, content, failure);
                          }
                        }));
  }

  /**
   * The response to a call.
   *
   * @param state the encoded content; null if the known content is still valid
   */
  private record Content(TopicUpdate update, byte @Nullable [] state) {}

  private CompletionStage<Content> content(ServerClient.Answer answer) {
    return LeaderCalls.done(answer.reply())
        .thenCompose(
            reply ->
                content(
                    ForwardingCodec.decodeTopicUpdate(
                        reply.body(),
                        ticket -> new RemoteResponse(servers, answer.server(), ticket))));
  }

  private static CompletionStage<Content> content(TopicUpdate update) {
    ResponsePart part = update.content();
    return part == null
        ? CompletableFuture.completedStage(new Content(update, null))
        : part.whole(MAX_CONTENT_BYTES).thenApply(state -> new Content(update, state));
  }

  private void completed(
      Subscription subscription, @Nullable Content content, @Nullable Throwable failure) {
    checkingOwnNode = checkingOwnNode && !subscription.topic.equals(own);
    if (content == null) {
      if (cause(failure) instanceof ResponsePart.TooLong) {
        tooLong.add(subscription.topic);
        subscriptions.drop(subscription);
      }
      // The request is repeated once a server has sent its state.
      failed(subscription.topic, failure);
      return;
    }
    long now = System.nanoTime();
    boolean busy =
        now - subscription.updatedAt < TimeUnit.MILLISECONDS.toNanos(MIN_INTERVAL_MILLIS);
    try {
      take(subscription, content);
    } catch (IllegalArgumentException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "invalid response of a server topic=" + subscription.topic + ": " + e.getMessage());
      failed(subscription.topic, e);
      return;
    }
    if (content.state() != null) {
      subscription.updatedAt = now;
    }
    Map<Long, CompletableFuture<@Nullable Void>> waiting = waiters.remove(subscription.topic);
    if (waiting != null) {
      waiting.values().forEach(each -> each.complete(null));
    }
    if (subscription.topic.equals(own) && !reached(subscription)) {
      later(CHECK_MILLIS, subscription);
    } else if (busy && content.state() != null) {
      later(MIN_INTERVAL_MILLIS, subscription);
    } else {
      call(subscription, false);
    }
  }

  private void later(long millis, Subscription subscription) {
    loop.owner()
        .setTimer(
            millis,
            _ ->
                onLoop(
                    () -> {
                      if (subscription.equals(subscriptions.find(subscription.topic))
                          && !calls.containsKey(subscription)) {
                        call(
                            subscription, subscription.topic.equals(own) && !reached(subscription));
                      }
                    }));
  }

  private void take(Subscription subscription, Content content) {
    TopicUpdate update = content.update();
    byte[] state = content.state();
    if (state == null) {
      subscriptions.validAt(subscription, update.index());
    } else {
      StateStream.Decoder decoder = new StateStream.Decoder();
      decoder.accept(state, 0, state.length);
      subscriptions.take(
          subscription, decoder.finish(), update.cluster(), update.mark(), state.length);
      subscriptions.validAt(subscription, update.index());
    }
    Snapshot known = subscription.snapshot();
    if (known != null) {
      watches.wake(List.of(subscription.topic), known);
    }
  }

  private void failed(Topic topic, @Nullable Throwable failure) {
    Map<Long, CompletableFuture<@Nullable Void>> waiting = waiters.remove(topic);
    if (waiting != null) {
      Throwable why = cause(failure);
      waiting
          .values()
          .forEach(
              each ->
                  each.completeExceptionally(
                      why == null ? new IllegalStateException("the request was dropped") : why));
    }
  }

  private static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /** Stops following all topics. */
  void stop() {
    onLoop(
        () -> {
          stopped = true;
          List.copyOf(calls.keySet()).forEach(this::cancel);
        });
  }
}
