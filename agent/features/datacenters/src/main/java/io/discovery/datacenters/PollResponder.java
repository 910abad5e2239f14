package io.discovery.datacenters;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.topics.CatalogTopics;
import io.discovery.backend.topics.HeldPoll;
import io.discovery.backend.topics.PollCodec;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.acl.Hidden;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.EncodedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Reachability;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.os.Failures;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers polls: those of other datacenters from this server's catalog, and those of client agents
 * from its copies of other catalogs. Methods may be called from any thread and return at once; the
 * caller cancels a result if it no longer waits for it.
 */
final class PollResponder {
  private static final Duration HOLD = Duration.ofMillis(Poll.HOLD_MILLIS);

  /** How long an answer without news waits for the leader's confirmation, ms. */
  private static final long CONFIRM_MILLIS = 300;

  private final Scheduler scheduler;
  private final SerialExecutor thread;
  private final CatalogAccess catalog;
  private final CatalogTopics topics;
  private final IdentitySource identities;
  private final BiConsumer<Topic, Permissions> filteredReads;
  private final Supplier<@Nullable UUID> cluster;

  /**
   * The published state contains every change until then; null if no leader has confirmed it yet.
   */
  private @Nullable Long currentAt;

  private CompletableFuture<?> confirmation = CompletableFuture.completedFuture(null);

  PollResponder(
      Scheduler scheduler,
      SerialExecutor thread,
      CatalogAccess catalog,
      IdentitySource identities,
      BiConsumer<Topic, Permissions> filteredReads,
      Supplier<@Nullable UUID> cluster) {
    this.scheduler = scheduler;
    this.thread = thread;
    this.catalog = catalog;
    this.identities = identities;
    this.filteredReads = filteredReads;
    this.cluster = cluster;
    topics = new CatalogTopics(catalog, Scope.REMOTE);
  }

  /**
   * A server that nobody polls must know the age of its state, too: it may be the last one left.
   */
  void confirmPeriodically() {
    thread.every(
        HOLD,
        () -> {
          var _ = confirm();
        });
  }

  /** Answers another datacenter. It reads what this datacenter's DNS may read. */
  CompletableFuture<Reply> publish(Poll poll) {
    long arrivedAt = scheduler.nanos();
    return answer(
        new HeldPoll.Source() {
          @Override
          public void prepare(boolean first, Runnable attempt) {
            if (first && currentAt != null && arrivedAt - currentAt < HOLD.toNanos()) {
              var _ = confirm();
              attempt.run();
            } else {
              confirmed(attempt);
            }
          }

          @Override
          public HeldPoll.Attempt attempt(boolean mayWait) {
            return fromCatalog(poll, arrivedAt, mayWait);
          }
        });
  }

  private CompletableFuture<Reply> answer(HeldPoll.Source source) {
    CompletableFuture<Reply> held =
        HeldPoll.answer(
            scheduler,
            thread,
            source,
            HOLD,
            updates ->
                new Reply(
                    Reply.Status.DONE, () -> PollCodec.encode(new PollCodec.Answer(updates, 0))));
    CompletableFuture<Reply> reply =
        held.exceptionally(failure -> Reply.of(Reply.Status.NOT_LEADER, Failures.reason(failure)));
    var _ = reply.whenComplete((_, _) -> held.cancel(false));
    return reply;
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
      long askedAt = scheduler.nanos();
      confirmation =
          catalog
              .current(ReadConsistency.LEASE)
              .toCompletableFuture()
              .thenRunAsync(() -> currentAt = askedAt, thread);
    }
    return confirmation;
  }

  private HeldPoll.Attempt fromCatalog(Poll poll, long arrivedAt, boolean mayWait) {
    Long since = currentAt;
    UUID id = cluster.get();
    Snapshot state = catalog.published().snapshot();
    Identity dns = identities.dns();
    if (since == null || id == null || dns == null) {
      // The subscriber would take an outdated or empty catalog for the real one.
      throw new CommandFailure(CommandFailure.Kind.NO_LEADER, "No cluster leader");
    }
    Permissions visible = identities.settings().acls() ? dns.withAcls() : Permissions.BuiltIn.ALL;
    boolean filters = !visible.readsRegistry();

    return new HeldPoll.Attempt(
        Publisher.answer(
            poll,
            topic -> {
              Hidden hidden = hidden(topic, visible);
              if (filters) {
                filteredReads.accept(topic, visible);
              }
              long epoch = epoch(Version.epoch(id), visible, hidden, state);
              Version version = new Version(epoch, TopicView.mark(state, topic), hidden);
              return topics.find(state, topic, version, since, () -> visible);
            },
            arrivedAt,
            mayWait),
        wake -> topics.watch(state, poll, wake));
  }

  private static Hidden hidden(Topic topic, Permissions visible) {
    return visible == Permissions.BuiltIn.ALL ? Hidden.NO : Visibility.hidden(topic, visible);
  }

  /**
   * A filtered content depends on the policies, too. An agent gets another token without a change
   * of them.
   */
  private static long epoch(long unfiltered, Permissions visible, Hidden hidden, Snapshot state) {
    return visible.readsRegistry()
        ? unfiltered
        : Version.epoch(
            Version.epoch(unfiltered, state.indexOf(new Topic.Acls())), hidden.number());
  }

  /** Answers a client agent, which may read only a part of what this server has. */
  CompletableFuture<Reply> relay(
      Poll poll,
      FollowedCatalog source,
      Supplier<Reachability> reach,
      Supplier<Permissions> visible) {
    long arrivedAt = scheduler.nanos();
    Map<Topic, String> removed = new HashMap<>();
    return answer(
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
                  source.follower.listen(
                      outcome -> {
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
          epoch(
              content.version().epoch() + copy.cache().reverts(),
              visible,
              hidden(topic, visible),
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
