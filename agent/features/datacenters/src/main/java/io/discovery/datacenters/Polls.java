package io.discovery.datacenters;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.topics.PollCodec;
import io.discovery.federation.Poll;
import io.discovery.federation.Update;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Futures;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Polls as calls. */
final class Polls {
  private Polls() {}

  static Call call(String datacenter, Poll poll) {
    return new Call(
        Call.Method.POLL, "", FollowedCatalog.POLL_MILLIS, PollCodec.encode(datacenter, poll));
  }

  /** Decodes a reply. Cancelling the result cancels the call. */
  static CompletableFuture<List<Update>> updates(CompletableFuture<Reply> call) {
    return Futures.map(
        call,
        reply -> {
          if (!reply.isDone()) {
            throw new CommandFailure(CommandFailure.Kind.NO_SERVER, reply);
          }
          return PollCodec.decodeAnswer(reply.body()).updates();
        });
  }
}
