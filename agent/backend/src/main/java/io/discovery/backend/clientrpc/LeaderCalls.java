package io.discovery.backend.clientrpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.codec.TransactionCodec;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.Failures;
import io.discovery.raft.retry.AttemptResult;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.Reply;
import io.discovery.rpc.wire.Applied;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Converts the outcomes of commands to replies, and replies to outcomes. */
public final class LeaderCalls {
  private static final int DONE = 0;
  private static final int CONFLICT = 1;
  private static final int REFUSED = 2;

  private static final Map<CommandFailure.Kind, Reply.Status> STATUS =
      new EnumMap<>(
          Map.of(
              CommandFailure.Kind.NO_LEADER, Reply.Status.NOT_LEADER,
              CommandFailure.Kind.BUSY, Reply.Status.BUSY,
              CommandFailure.Kind.STORAGE_FULL, Reply.Status.STORAGE_FULL,
              CommandFailure.Kind.TOO_LARGE, Reply.Status.TOO_LARGE,
              CommandFailure.Kind.UNSUPPORTED, Reply.Status.UNSUPPORTED,
              CommandFailure.Kind.REFUSED, Reply.Status.REFUSED,
              CommandFailure.Kind.INDETERMINATE, Reply.Status.UNKNOWN));

  private LeaderCalls() {}

  /** Returns the reply to a call with a command. */
  public static Reply reply(CatalogAccess.@Nullable Applied applied, @Nullable Throwable failure) {
    if (applied != null) {
      return Reply.done(encode(applied));
    }
    Throwable why = Failures.cause(failure);
    return why instanceof CommandFailure command
        ? Reply.of(
                STATUS.getOrDefault(command.kind(), Reply.Status.UNKNOWN),
                String.valueOf(command.getMessage()))
            .withCode(command.code())
        : Reply.of(Reply.Status.UNKNOWN, String.valueOf(why));
  }

  /** Returns the outcome of a command that was sent to a server. */
  public static CompletionStage<CatalogAccess.Applied> outcome(
      @Nullable Reply reply, @Nullable Throwable failure) {
    return answered(reply, failure).thenApply(done -> applied(done.body()));
  }

  /**
   * Returns the leader's reply if the request succeeded; else fails with {@link CommandFailure}.
   */
  public static CompletionStage<Reply> answered(
      @Nullable Reply reply, @Nullable Throwable failure) {
    return reply == null
        ? CompletableFuture.failedStage(failure(Failures.cause(failure)))
        : done(reply);
  }

  /** Returns the reply if the request succeeded; else fails with {@link CommandFailure}. */
  public static CompletionStage<Reply> done(Reply reply) {
    return reply.isDone()
        ? CompletableFuture.completedStage(reply)
        : CompletableFuture.failedStage(new CommandFailure(kind(reply.status()), reply));
  }

  private static CommandFailure failure(@Nullable Throwable why) {
    if (why instanceof CommandFailure known) {
      return known;
    }

    return switch (AttemptResult.unanswered(!CallFailure.isUnsent(why))) {
      case NO_LEADER -> CommandFailure.noLeader();
      case UNKNOWN, ANSWERED ->
          new CommandFailure(
              CommandFailure.Kind.INDETERMINATE,
              "the leader did not answer: " + (why == null ? "" : why.getMessage()));
    };
  }

  private static CommandFailure.Kind kind(Reply.Status status) {
    for (Map.Entry<CommandFailure.Kind, Reply.Status> each : STATUS.entrySet()) {
      if (each.getValue() == status) {
        return each.getKey();
      }
    }
    return CommandFailure.Kind.INDETERMINATE;
  }

  private static byte[] encode(CatalogAccess.Applied applied) {
    Applied.Builder b =
        Applied.newBuilder()
            .setIndex(applied.index())
            .setDetails(ByteString.copyFrom(TransactionCodec.details(applied.result())));
    switch (applied.result()) {
      case Command.Result.Done _ -> b.setResult(DONE);
      case Command.Result.Conflict _ -> b.setResult(CONFLICT);
      case Command.Result.Refused r ->
          b.setResult(REFUSED).setWhy(r.why()).setRefusalCode(r.code().label());
    }
    return b.build().toByteArray();
  }

  private static CatalogAccess.Applied applied(byte[] body) {
    try {
      Applied applied = Applied.parseFrom(body);
      Command.Result result =
          switch (applied.getResult()) {
            case DONE -> TransactionCodec.done(applied.getDetails().toByteArray());
            case CONFLICT -> TransactionCodec.conflict(applied.getDetails().toByteArray());
            case REFUSED ->
                new Command.Result.Refused(
                    RefusalCode.received(applied.getRefusalCode()), applied.getWhy());
            default -> throw new IllegalArgumentException("unknown result " + applied.getResult());
          };
      return new CatalogAccess.Applied(applied.getIndex(), result);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid result: " + e.getMessage(), e);
    }
  }
}
