package io.discovery.datacenters;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Reachability;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers polls: those of other datacenters from this server's catalog, and those of client agents
 * from its copies of other catalogs. Methods may be called from any thread and return at once; the
 * caller cancels a result if it no longer waits for it.
 */
final class PollResponder {
  private static final long HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(Poll.HOLD_MILLIS);

  /** How long an answer without news waits for the leader's confirmation, ms. */
  private static final long CONFIRM_MILLIS = 300;

  /** Pause after a change that concerns none of the topics of a poll. */
  private static final long RECHECK_NANOS = 50_000_000L;

  /** One of these changes with everything that another datacenter may follow. */
  private static final List<Topic> WATCHED =
      List.of(
          new Topic.Nodes(),
          new Topic.Services(),
          new Topic.Checks(),
          new Topic.Acls(),
          new Topic.Queries());

  private final SerialExecutor thread;
  private final CatalogAccess catalog;
  private final IdentitySource identities;
  private final Supplier<@Nullable UUID> cluster;

  /**
   * The published state contains every change until then; null if no leader has confirmed it yet.
   */
  private @Nullable Long currentAt;

  private CompletableFuture<?> confirmation = CompletableFuture.completedFuture(null);

  PollResponder(
      SerialExecutor thread,
      CatalogAccess catalog,
      IdentitySource identities,
      Supplier<@Nullable UUID> cluster) {
    this.thread = thread;
    this.catalog = catalog;
    this.identities = identities;
    this.cluster = cluster;
  }

  /** Answers another datacenter. It reads what this datacenter's DNS may read. */
  CompletableFuture<Reply> publish(Poll poll) {
    long arrivedAt = System.nanoTime();
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    thread.execute(
        () -> {
          if (currentAt != null && arrivedAt - currentAt < HOLD_NANOS) {
            var _ = confirm();
            check(poll, arrivedAt, true, reply);
          } else {
            confirmed(() -> check(poll, arrivedAt, true, reply));
          }
        });
    hold(reply, () -> confirmed(() -> check(poll, arrivedAt, false, reply)));
    return reply;
  }

  private void hold(CompletableFuture<Reply> reply, Runnable atEnd) {
    Scheduler.Timer end = thread.after(Duration.ofNanos(HOLD_NANOS), atEnd);
    var _ = reply.whenComplete((_, _) -> end.cancel());
  }

  /** Runs the step when the leader has confirmed the state, or after a short time without that. */
  private void confirmed(Runnable step) {
    var _ =
        confirm()
            .copy()
            .orTimeout(CONFIRM_MILLIS, TimeUnit.MILLISECONDS)
            .whenCompleteAsync((_, _) -> step.run(), thread);
  }

  /**
   * A server that is in contact with its leader may still be behind, so it asks for the commit
   * index.
   */
  private CompletableFuture<?> confirm() {
    if (confirmation.isDone()) {
      long askedAt = System.nanoTime();
      confirmation =
          catalog
              .current(ReadConsistency.LEASE)
              .toCompletableFuture()
              .thenRunAsync(() -> currentAt = askedAt, thread);
    }
    return confirmation;
  }

  private void check(Poll poll, long arrivedAt, boolean mayWait, CompletableFuture<Reply> reply) {
    if (reply.isDone()) {
      return;
    }
    Long since = currentAt;
    UUID id = cluster.get();
    Snapshot state = catalog.published().snapshot();
    Identity dns = identities.dns();
    if (since == null || id == null || dns == null) {
      // The subscriber would take an outdated or empty catalog for the real one.
      reply.complete(Reply.of(Reply.Status.NOT_LEADER, "No cluster leader"));
      return;
    }
    Permissions visible = identities.settings().acls() ? dns.withAcls() : Permissions.BuiltIn.ALL;
    long epoch = epoch(id.getLeastSignificantBits(), visible, state);
    List<Update> updates =
        Publisher.answer(
            poll,
            topic ->
                new Publisher.Content(
                    new Version(epoch, TopicView.mark(state, topic)),
                    since,
                    () -> encode(state, topic, visible)),
            arrivedAt,
            mayWait);
    if (updates != null) {
      reply.complete(new Reply(Reply.Status.DONE, DatacenterCodec.encode(updates)));
    } else {
      onChange(state, reply, () -> check(poll, arrivedAt, true, reply));
    }
  }

  private void onChange(Snapshot state, CompletableFuture<Reply> reply, Runnable step) {
    long checkedAt = System.nanoTime();
    CompletableFuture<Boolean> changed = new CompletableFuture<>();
    List<CatalogAccess.Watch> watches =
        WATCHED.stream()
            .map(each -> catalog.watch(each, state.indexOf(each), () -> changed.complete(true)))
            .toList();
    var _ = reply.whenComplete((_, _) -> changed.complete(false));
    var _ =
        changed.thenAcceptAsync(
            woken -> {
              watches.forEach(CatalogAccess.Watch::cancel);
              if (woken) {
                thread.after(Duration.ofNanos(checkedAt + RECHECK_NANOS - System.nanoTime()), step);
              }
            },
            thread);
  }

  /** A filtered content depends on the policies, too. */
  private static long epoch(long unfiltered, Permissions visible, Snapshot state) {
    return visible.readsRegistry()
        ? unfiltered
        : Version.epoch(unfiltered, state.indexOf(new Topic.Acls()));
  }

  private static byte[] encode(Snapshot state, Topic topic, Permissions visible) {
    return Publisher.encode(
        visible.readsRegistry()
            ? TopicView.of(state, topic)
            : Visibility.of(state, topic, visible).snapshot());
  }

  /** Answers a client agent, which may read only a part of what this server has. */
  CompletableFuture<Reply> relay(
      Poll poll,
      FollowedCatalog source,
      Supplier<Reachability> reach,
      Supplier<Permissions> visible) {
    Relay relay = new Relay(poll, source, reach, visible);
    thread.execute(
        () -> {
          source.listen(relay);
          var _ = relay.reply.whenCompleteAsync((_, _) -> source.unlisten(relay), thread);
          relay.check(Map.of(), true);
        });
    hold(relay.reply, () -> relay.check(Map.of(), false));
    return relay.reply;
  }

  /** A client agent's poll while it waits. */
  private final class Relay implements Consumer<TopicCache.Outcome> {
    final CompletableFuture<Reply> reply = new CompletableFuture<>();
    private final long arrivedAt = System.nanoTime();
    private final Poll poll;
    private final FollowedCatalog source;
    private final Supplier<Reachability> reach;
    private final Supplier<Permissions> visible;

    Relay(
        Poll poll,
        FollowedCatalog source,
        Supplier<Reachability> reach,
        Supplier<Permissions> visible) {
      this.poll = poll;
      this.source = source;
      this.reach = reach;
      this.visible = visible;
    }

    @Override
    public void accept(TopicCache.Outcome outcome) {
      check(outcome.removed(), true);
    }

    void check(Map<Topic, String> removed, boolean mayWait) {
      if (reply.isDone()) {
        return;
      }
      Permissions permissions = visible.get();
      List<Update> updates =
          Publisher.answer(poll, topic -> find(topic, removed, permissions), arrivedAt, mayWait);
      if (updates != null) {
        reply.complete(new Reply(Reply.Status.DONE, () -> DatacenterCodec.encode(updates)));
      }
    }

    private Publisher.Found find(
        Topic.Subscribable topic, Map<Topic, String> removed, Permissions permissions) {
      CachedTopic.Content content = source.content(topic);
      if (content != null) {
        long epoch = epoch(content.version().epoch(), permissions, catalog.published().snapshot());
        return new Publisher.Content(
            new Version(epoch, content.version().index()),
            content.currentAt(),
            () ->
                permissions.readsRegistry()
                    ? content.encoded()
                    : encode(content.view(), topic, permissions));
      }
      if (source.isTooLarge(topic)) {
        return new Publisher.Missing(new Update.TooLarge());
      }
      Reachability now = reach.get();
      String why = now.reachable() ? removed.get(topic) : now.noPath();
      if (why != null) {
        return new Publisher.Missing(new Update.Unavailable(why));
      }
      source.follow(topic);
      return new Publisher.Missing(new Update.Postponed());
    }
  }
}
