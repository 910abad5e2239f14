package io.discovery.server.replica;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.raft.Outcome;
import io.discovery.server.consensus.ProposalResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Converts the outcomes of the log to those of the catalog. */
public final class RaftOutcomes {
  private RaftOutcomes() {}

  /** Converts the result of a proposal; fails with {@link CommandFailure}. */
  public static CompletionStage<CatalogAccess.Applied> outcome(
      ProposalResult<Command.Result> answer) {
    return switch (answer) {
      case ProposalResult.Applied<Command.Result> a ->
          CompletableFuture.completedStage(new CatalogAccess.Applied(a.index(), a.result()));
      case ProposalResult.Failed<Command.Result> f ->
          CompletableFuture.failedStage(failure(f.why()));
    };
  }

  public static CommandFailure noLeader() {
    return new CommandFailure(CommandFailure.Kind.NO_LEADER, "No cluster leader");
  }

  static CommandFailure failure(Outcome.Failure why) {
    return switch (why) {
      case Outcome.NotLeader _ -> noLeader();
      case Outcome.Indeterminate i ->
          new CommandFailure(CommandFailure.Kind.INDETERMINATE, i.why());
      case Outcome.Rejected r -> new CommandFailure(kind(r.reason()), r.why());
    };
  }

  private static CommandFailure.Kind kind(Outcome.Reason reason) {
    return switch (reason) {
      case BUSY -> CommandFailure.Kind.BUSY;
      case STORAGE_FULL -> CommandFailure.Kind.STORAGE_FULL;
      case TOO_LARGE -> CommandFailure.Kind.TOO_LARGE;
      case MEMBERS -> throw new IllegalStateException("a command changes no members");
    };
  }
}
