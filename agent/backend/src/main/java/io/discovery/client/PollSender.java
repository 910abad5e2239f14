package io.discovery.client;

import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.topics.FollowCodec;
import io.discovery.backend.topics.PollCodec;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.federation.source.SourceChoice;
import io.discovery.os.Failures;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends the polls for topics of this datacenter to a server. Any thread. */
final class PollSender implements TopicFollower.Sender {
  /** Time for which a poll waits for a change before it is repeated, ms. */
  private static final int CALL_MILLIS = 300_000;

  private final Scheduler scheduler;
  private final ServerClient servers;
  private final SourceChoice choice;
  private final Predicate<Topic.Subscribable> hasAnswer;

  /** Whether a server has not known POLL_LOCAL. All versions answer FOLLOW. */
  private volatile boolean older;

  /** The cluster of the last answer to FOLLOW. */
  private volatile @Nullable UUID cluster;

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

  /** Called when another server is used, which may be newer. */
  void serverChanged() {
    older = false;
  }

  @Override
  public CompletableFuture<List<Update>> send(Poll poll) {
    CompletableFuture<List<Update>> result = new CompletableFuture<>();
    send(poll, older, result);
    return result;
  }

  private void send(Poll poll, boolean asFollow, CompletableFuture<List<Update>> result) {
    Call call =
        asFollow
            ? new Call(Call.Method.FOLLOW, "", CALL_MILLIS, FollowCodec.encode(poll, cluster))
            : new Call(Call.Method.POLL_LOCAL, "", CALL_MILLIS, PollCodec.encode("", poll));
    // A request may wait for the first content, and must learn that no server can be reached.
    boolean first = poll.topics().getFirst().seen().equals(Version.NONE);
    CompletableFuture<ServerClient.Answer> sent =
        servers.call(
            call,
            /* idempotent= */ true,
            first ? ServerClient.Wait.BRIEFLY : ServerClient.Wait.UNTIL_TIMEOUT);
    var _ = result.whenComplete((_, _) -> sent.cancel(false));
    var _ =
        sent.thenCompose(
                answer -> {
                  if (!asFollow && answer.reply().isUnknownMethod()) {
                    older = true;
                    send(poll, true, result);
                    return result;
                  }
                  if (answer.reply().status() == Reply.Status.REFUSED
                      && poll.topics().getFirst().topic() instanceof Topic.OfBriefService) {
                    // An older server would never update the content.
                    return CompletableFuture.completedStage(List.<Update>of(new Update.TooLarge()));
                  }
                  return LeaderCalls.done(answer.reply())
                      .thenCompose(reply ->
                          decode(reply, asFollow)
                              .whole(ticket -> servers.rest(answer.server(), ticket)));
                })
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
    Scheduler.Timer again = scheduler.after(wait, () -> send(poll, older, result));
    var _ = result.whenComplete((_, _) -> again.cancel());
  }

  private PollCodec.Answer decode(Reply reply, boolean asFollow) {
    if (!asFollow) {
      return PollCodec.decodeAnswer(reply.body());
    }
    FollowCodec.Decoded decoded = FollowCodec.decodeAnswer(reply.body());
    cluster = decoded.cluster();
    return decoded.answer();
  }
}
