package io.discovery.datacenters;

import io.discovery.acl.Permissions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.topics.CatalogTopics;
import io.discovery.backend.topics.HeldPoll;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Topic;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.EncodedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Reachability;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the polls of client agents from this server's copies of other catalogs. Any thread. */
record PollRelay(Scheduler scheduler, SerialExecutor thread, CatalogAccess catalog) {
  /** Answers a client agent, which may read only a part of what this server has. */
  CompletableFuture<Reply> relay(
      Poll poll,
      FollowedCatalog source,
      Supplier<Reachability> reach,
      Supplier<Permissions> visible) {
    long arrivedAt = scheduler.nanos();
    Map<Topic, String> removed = new HashMap<>();
    return RemotePolls.hold(
        scheduler,
        thread,
        mayWait -> {
          Permissions permissions = visible.get();
          List<Update> updates =
              Publisher.answer(
                  poll,
                  topic -> fromCopy(topic, source.follower, reach, removed.get(topic), permissions),
                  arrivedAt,
                  mayWait);
          removed.clear();
          return new HeldPoll.Attempt(
              updates,
              wake ->
                  source.follower.listen(outcome -> {
                    removed.putAll(outcome.removed());
                    wake.run();
                  }));
        });
  }

  /**
   * @param removed why the copy has just lost the topic, or null
   */
  private Publisher.Found fromCopy(
      Topic.Subscribable topic,
      TopicFollower copy,
      Supplier<Reachability> reach,
      @Nullable String removed,
      Permissions visible) {
    CachedTopic.Content content = copy.content(topic);
    if (content != null) {
      // After a revert there, a client agent may have another content of the same version.
      long epoch =
          RemotePolls.epoch(
              content.version().epoch() + copy.cache().reverts(),
              visible,
              RemotePolls.hidden(topic, visible),
              catalog.published().snapshot());
      return new Publisher.Content(
          new Version(epoch, content.version().index(), content.version().hidden()),
          0,
          content.currentAt(),
          () ->
              visible.readsRegistry()
                  ? content.encoded()
                  : EncodedTopic.of(
                      CatalogTopics.encode(content.view(), topic, visible, Scope.REMOTE)));
    }
    if (!copy.canHold(topic)) {
      return new Publisher.Missing(new Update.TooLarge());
    }
    Reachability now = reach.get();
    String why = now.reachable() ? removed : now.noPath();
    if (why != null) {
      return new Publisher.Missing(new Update.Unavailable(why));
    }
    copy.follow(topic);
    return new Publisher.Missing(new Update.Postponed());
  }
}
