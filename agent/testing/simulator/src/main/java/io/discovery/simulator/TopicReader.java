package io.discovery.simulator;

import io.discovery.catalog.Topic;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Poller;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Update;
import io.discovery.world.World;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link TopicCache} with its polls, on a server or a client agent. */
final class TopicReader {
  private static final long TICK_NANOS = 100_000_000L;

  /** Sends a poll; the callback gets the answer once, or null if there is none. */
  interface Sender {
    void send(Poll poll, Consumer<@Nullable List<Update>> callback);
  }

  private final World world;
  private final Sender sender;
  private final TopicCache cache = new TopicCache(Scope.REMOTE);
  private final Poller poller = new Poller(cache);
  private boolean stopped;

  TopicReader(World world, Sender sender) {
    this.world = world;
    this.sender = sender;

    tick();
  }

  private void tick() {
    if (stopped) {
      return;
    }
    Poll poll = poller.nextPoll(world.now());
    if (poll != null) {
      sender.send(
          poll,
          updates -> {
            var _ =
                updates == null
                    ? poller.failed(poll, "no answer", world.now())
                    : poller.answered(poll, updates, world.now());
          });
    }
    world.after(TICK_NANOS, this::tick);
  }

  /** Returns the content of a topic, or null; the topic is followed from now on. */
  CachedTopic.@Nullable Content read(Topic.Subscribable topic) {
    poller.add(topic, world.now());
    CachedTopic cached = cache.find(topic);
    return cached == null ? null : cached.read();
  }

  void stop() {
    stopped = true;
  }

  /**
   * Answers a poll when the source has news or the time is over; a null source ends it without an
   * answer.
   */
  static void hold(
      World world,
      Poll poll,
      long arrivedAt,
      Supplier<@Nullable Function<Topic.Subscribable, Publisher.Found>> source,
      Consumer<@Nullable List<Update>> callback) {
    Function<Topic.Subscribable, Publisher.Found> now = source.get();
    boolean mayWait = world.now() - arrivedAt < Poll.HOLD_MILLIS * 1_000_000L;
    List<Update> updates = now == null ? null : Publisher.answer(poll, now, arrivedAt, mayWait);
    if (now == null || updates != null) {
      callback.accept(updates);
    } else {
      world.after(2 * TICK_NANOS, () -> hold(world, poll, arrivedAt, source, callback));
    }
  }
}
