package io.discovery.datacenters;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.topics.CatalogTopics;
import io.discovery.backend.topics.HeldPoll;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.acl.Hidden;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.Version;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the polls of other datacenters from this server's catalog. Methods may be called from any
 * thread and return at once; the caller cancels a result if it no longer waits for it.
 */
final class PollResponder {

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
        RemotePolls.HOLD,
        () -> {
          var _ = confirm();
        });
  }

  /** Answers another datacenter. It reads what this datacenter's DNS may read. */
  CompletableFuture<Reply> publish(Poll poll) {
    long arrivedAt = scheduler.nanos();
    return RemotePolls.hold(
        scheduler,
        thread,
        new HeldPoll.Source() {
          @Override
          public void prepare(boolean first, Runnable attempt) {
            if (first && currentAt != null && arrivedAt - currentAt < RemotePolls.HOLD.toNanos()) {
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
      throw CommandFailure.noLeader();
    }
    Permissions visible = identities.settings().acls() ? dns.withAcls() : Permissions.BuiltIn.ALL;
    boolean filters = !visible.readsRegistry();

    return new HeldPoll.Attempt(
        Publisher.answer(
            poll,
            topic -> {
              Hidden hidden = RemotePolls.hidden(topic, visible);
              if (filters) {
                filteredReads.accept(topic, visible);
              }
              long epoch = RemotePolls.epoch(Version.epoch(id), visible, hidden, state);
              Version version = new Version(epoch, TopicView.mark(state, topic), hidden);
              return topics.find(state, topic, version, since, () -> visible);
            },
            arrivedAt,
            mayWait),
        wake -> topics.watch(state, poll, wake));
  }
}
