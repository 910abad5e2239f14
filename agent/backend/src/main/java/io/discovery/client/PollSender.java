package io.discovery.client;

import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.topics.PollCodec;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.federation.source.SourceChoice;
import io.discovery.os.Failures;
import io.discovery.rpc.Call;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Sends the polls for topics of this datacenter to a server. Any thread. */
final class PollSender implements TopicFollower.Sender {
  /** Time for which a poll waits for a change before it is repeated, ms. */
  private static final int CALL_MILLIS = 300_000;

  private final Scheduler scheduler;
  private final ServerClient servers;
  private final SourceChoice choice;
  private final Predicate<Topic.Subscribable> hasAnswer;

  PollSender(
      Scheduler scheduler,
      ServerClient servers,
      SourceChoice choice,
      Predicate<Topic.Subscribable> hasAnswer) {
    this.choice = choice;
    this.hasAnswer = hasAnswer;
    this.scheduler = scheduler;
    this.servers = servers;
  }

  @Override
  public CompletableFuture<List<Update>> send(Poll poll) {
    CompletableFuture<List<Update>> result = new CompletableFuture<>();
    send(poll, result);
    return result;
  }

  private void send(Poll poll, CompletableFuture<List<Update>> result) {
    Call call = new Call(Call.Method.POLL_LOCAL, "", CALL_MILLIS, PollCodec.encode("", poll));
    // A request may wait for the first content, and must learn that no server can be reached.
    boolean first = poll.topics().getFirst().seen().equals(Version.NONE);
    CompletableFuture<ServerClient.Answer> sent =
        servers.call(
            call,
            /* idempotent= */ true,
            first ? ServerClient.Wait.BRIEFLY : ServerClient.Wait.UNTIL_TIMEOUT);
    var _ = result.whenComplete((_, _) -> sent.cancel(false));
    var _ =
        sent.thenCompose(answer ->
                LeaderCalls.done(answer.reply())
                    .thenCompose(reply ->
                        PollCodec.decodeAnswer(reply.body())
                            .whole(ticket -> servers.rest(answer.server(), ticket))))
            .whenComplete((updates, failure) -> {
              if (failure == null) {
                deliver(poll, updates, result);
              } else if (Failures.cause(failure) instanceof ResponsePart.TooLong) {
                result.complete(List.of(new Update.TooLarge()));
              } else if (result.completeExceptionally(failure)) {
                choice.pollFailed(scheduler.nanos(), poll);
              }
            });
  }

  private void deliver(Poll poll, List<Update> updates, CompletableFuture<List<Update>> result) {
    Duration wait = choice.holdBack(scheduler.nanos(), poll, updates);
    // A copy that denies the name is not worth keeping.
    if (wait.isZero() || !hasAnswer.test(poll.topics().getFirst().topic())) {
      result.complete(updates);
      return;
    }
    Scheduler.Timer again = scheduler.after(wait, () -> send(poll, result));
    var _ = result.whenComplete((_, _) -> again.cancel());
  }
}
