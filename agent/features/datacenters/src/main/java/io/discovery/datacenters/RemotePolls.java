package io.discovery.datacenters;

import io.discovery.acl.Permissions;
import io.discovery.acl.Visibility;
import io.discovery.backend.topics.HeldPoll;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.Hidden;
import io.discovery.federation.Poll;
import io.discovery.federation.Version;
import io.discovery.os.Failures;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** What {@link PollResponder} and {@link PollRelay} have in common. */
final class RemotePolls {
  static final Duration HOLD = Duration.ofMillis(Poll.HOLD_MILLIS);

  private RemotePolls() {}

  /** Holds a poll until there is news. The caller cancels the result if it no longer waits. */
  static CompletableFuture<Reply> hold(
      Scheduler scheduler, SerialExecutor thread, HeldPoll.Source source) {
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

  static Hidden hidden(Topic topic, Permissions visible) {
    return visible == Permissions.BuiltIn.ALL ? Hidden.NO : Visibility.hidden(topic, visible);
  }

  /**
   * A filtered content depends on the policies, too. An agent gets another token without a change
   * of them.
   */
  static long epoch(long unfiltered, Permissions visible, Hidden hidden, Snapshot state) {
    return visible.readsRegistry()
        ? unfiltered
        : Version.epoch(
            Version.epoch(unfiltered, state.indexOf(new Topic.Acls())), hidden.number());
  }
}
