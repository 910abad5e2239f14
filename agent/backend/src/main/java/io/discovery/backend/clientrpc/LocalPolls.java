package io.discovery.backend.clientrpc;

import io.discovery.acl.Permissions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.topics.CatalogTopics;
import io.discovery.backend.topics.HeldPoll;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Call;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Answers the polls of client agents for topics of this datacenter. Any thread. */
final class LocalPolls {
  /**
   * The thread pauses for one nanosecond per byte of its responses. A change of a topic that a
   * thousand agents follow must not delay the other calls on the server port's event loop.
   */
  private static final long NANOS_PER_BYTE = 1;

  /** Shorter pauses are added up, because the kernel makes each one some 50 µs longer. */
  private static final long MIN_PAUSE_NANOS = 1_000_000;

  /** The least time after the arrival of a poll that an answer can state. */
  private static final long AFTER_ARRIVAL_NANOS = 1_000_000;

  /** A subscriber takes its copy for current while a poll is held, so this wait must be short. */
  private static final Duration CONFIRM = Duration.ofSeconds(3);

  private record Response(Update update, byte[] body) {}

  private final Scheduler scheduler;
  private final CatalogAccess catalog;
  private final CatalogTopics topics;
  private final Runnable otherHistory;

  /** Extracts and encodes topics. Its queue is bounded by the number of calls in progress. */
  private final Executor thread;

  /** The subscribers of a topic are answered in a row, and share the response. */
  private @Nullable Response last;

  private long owedNanos;

  LocalPolls(Scheduler scheduler, CatalogAccess catalog, Runnable otherHistory) {
    this.otherHistory = otherHistory;
    this.scheduler = scheduler;
    this.catalog = catalog;
    thread = scheduler.thread("topics");
    topics = new CatalogTopics(catalog, Scope.LOCAL);
  }

  /**
   * Completes with the body of the response to POLL_LOCAL. The caller cancels the result if it no
   * longer waits for it.
   *
   * @param permissions returns what the client may read at the time of the response
   * @param tickets keeps the rest of a long response and returns its number
   * @throws IllegalArgumentException if the call is invalid
   */
  CompletableFuture<byte[]> answer(
      Call call,
      UUID cluster,
      Function<Topic, Permissions> permissions,
      ToLongFunction<ResponsePart.Continuation> tickets) {
    Poll poll = decode(call);
    if (poll.topics().size() != 1) {
      throw new IllegalArgumentException(
          "internal error: a poll for data of this datacenter must ask for exactly one topic");
    }
    Version seen = poll.topics().getFirst().seen();
    if (!seen.equals(Version.NONE) && seen.epoch() != Version.epoch(cluster)) {
      otherHistory.run();
    }
    // A little less than the timeout, so that the response arrives in time.
    Duration hold = Duration.ofMillis(call.timeoutMillis() - call.timeoutMillis() / 10);
    HeldPoll.Source source = new Held(poll, Version.epoch(cluster), permissions);
    return HeldPoll.answer(
        scheduler, thread, source, hold, updates -> paced(encode(updates.getFirst(), tickets)));
  }

  static Poll decode(Call call) {
    return PollCodec.decodePoll(call.body(), Scope.LOCAL).poll();
  }

  /** If the subscriber is ahead, the leader decides whether this server lags or was reverted. */
  private final class Held implements HeldPoll.Source {
    private final Poll poll;
    private final long epoch;
    private final Function<Topic, Permissions> permissions;
    private @Nullable CompletableFuture<?> confirmation;

    Held(Poll poll, long epoch, Function<Topic, Permissions> permissions) {
      this.poll = poll;
      this.epoch = epoch;
      this.permissions = permissions;
    }

    @Override
    public HeldPoll.Attempt attempt(boolean mayWait) {
      boolean confirmed = isConfirmed();
      Snapshot state = catalog.published().snapshot();
      Poll.Wanted wanted = poll.topics().getFirst();
      // The answer states no age, because a client agent learns it from SERVER_STATE.
      Publisher.Content content =
          topics.find(
              state,
              wanted.topic(),
              epoch,
              confirmed ? AFTER_ARRIVAL_NANOS : 0,
              () -> permissions.apply(wanted.topic()));
      boolean ahead = content.version().precedes(wanted.seen());
      return new HeldPoll.Attempt(
          Publisher.answer(poll, _ -> content, 0, mayWait),
          wake -> ahead ? confirm(wake) : topics.watch(state, poll, wake));
    }

    private boolean isConfirmed() {
      if (confirmation == null || !confirmation.isDone()) {
        return false;
      }
      if (confirmation.isCompletedExceptionally()) {
        throw CommandFailure.noLeader();
      }
      return true;
    }

    private CatalogAccess.Watch confirm(Runnable wake) {
      confirmation =
          scheduler.orTimeout(
              catalog.current(ReadConsistency.LEASE).toCompletableFuture(), CONFIRM);
      var _ = confirmation.whenComplete((_, _) -> wake.run());
      return () -> {};
    }
  }

  private byte[] encode(Update update, ToLongFunction<ResponsePart.Continuation> tickets) {
    Response before = last;
    if (before != null && before.update().equals(update)) {
      return before.body();
    }
    PollCodec.Answer answer = firstPart(update, tickets);
    byte[] body = PollCodec.encode(answer);
    if (update instanceof Update.Changed && answer.rest() == 0) {
      last = new Response(update, body);
    }
    return body;
  }

  private static PollCodec.Answer firstPart(
      Update update, ToLongFunction<ResponsePart.Continuation> tickets) {
    if (!(update instanceof Update.Changed changed)) {
      return new PollCodec.Answer(List.of(update), 0);
    }
    ResponsePart first = ResponsePart.of(changed.content());
    ResponsePart.Continuation rest = first.continuation();
    return new PollCodec.Answer(
        List.of(changed.with(first.content())), rest == null ? 0 : tickets.applyAsLong(rest));
  }

  private byte[] paced(byte[] body) {
    if (owedNanos >= MIN_PAUSE_NANOS) {
      LockSupport.parkNanos(owedNanos);
      owedNanos = 0;
    }
    owedNanos += body.length * NANOS_PER_BYTE;
    return body;
  }
}
