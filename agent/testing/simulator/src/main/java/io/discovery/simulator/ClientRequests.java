package io.discovery.simulator;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.server.consensus.ProposalResult;
import io.discovery.server.replica.RaftOutcomes;
import io.discovery.world.Violation;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes the request of a client to a process, and checks the answer. */
record ClientRequests(Server server, ServerProcess process, int client) {
  /** In runs without forwarding, one in so many writes skips the checks of the leader's shell. */
  private static final int ONE_IN_IS_PROPOSED_DIRECTLY = 4;

  /**
   * Answers a read if the published state is current. In the agent, event loops do this even while
   * the thread of the core is paused. Returns whether the read was answered.
   */
  boolean readAtOnce(Call.Read read) {
    boolean current = process.catalog.isCurrent(read.guarantee());
    if (current) {
      server.checker.publishedRead(process.log().status(), process.published().index());
      show(read, server.checks().writes().known());
    }
    return current;
  }

  void read(Call.Read read) {
    long floor = server.checks().writes().known();
    process.confirm(
        read.guarantee(),
        confirmed -> {
          if (!confirmed) {
            refuse(read, "read not possible");
            return;
          }
          server.coverage().add(Coverage.Counter.FOLLOWER_READS, process.status().leads() ? 0 : 1);
          show(read, floor);
        });
  }

  private void show(Call.Read read, long floor) {
    Snapshot state = process.published();
    server.checks().writes().shown(state.index(), floor);
    server.coverage().add(Coverage.Counter.READS);
    answer(new Call.Shown(read.number(), Registers.show(state, read.key())));
  }

  void write(Call.Write write) {
    process.when(
        submit(write.command()),
        (applied, failure) -> {
          if (applied == null) {
            failed(write, failure);
            return;
          }
          server.checks().writes().acknowledged(applied.index());
          server.coverage().add(Coverage.Counter.ACKNOWLEDGED);
          answer(new Call.Applied(write.number(), applied.index(), applied.result()));
        });
  }

  /** Runs without forwarding have no lock delays, and give the core proposals in every state. */
  private CompletionStage<CatalogAccess.Applied> submit(Command command) {
    if (server.cluster.kind.forwards()) {
      return process.catalog.submit(command);
    }
    if (process.status().leads() && !server.random.oneIn(ONE_IN_IS_PROPOSED_DIRECTLY)) {
      return process.catalog.proposeFor(CommandCodec.encode(0, command)).thenApply(this::visible);
    }
    CompletionStage<ProposalResult<Command.Result>> proposed =
        process.log().propose(CommandCodec.encode(process.published().clusterTime(), command));
    return proposed.thenCompose(RaftOutcomes::outcome).thenApply(this::visible);
  }

  private CatalogAccess.Applied visible(CatalogAccess.Applied applied) {
    Violation.unless(
        process.published().index() >= applied.index(),
        () -> "entry %d is acknowledged before it is published".formatted(applied.index()));
    return applied;
  }

  void renew(Call.Renew renew) {
    process.when(
        process.renewals.renew(renew.session()),
        (session, failure) -> {
          if (session == null) {
            failed(renew, failure);
          } else {
            answer(new Call.Renewed(renew.number(), session.isPresent()));
          }
        });
  }

  private void failed(Call request, @Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof CommandFailure known)) {
      throw new Violation(String.valueOf(cause), Objects.requireNonNull(cause));
    }
    if (known.kind() == CommandFailure.Kind.INDETERMINATE) {
      answer(new Call.Unknown(request.number()));
      return;
    }
    if (known.kind() == CommandFailure.Kind.STORAGE_FULL) {
      server.coverage().add(Coverage.Counter.REFUSED_BY_FULL_DISK);
    }
    if (request instanceof Call.Write write
        && Registers.valueIn(write.command()) != Registers.NO_VALUE) {
      server.checks().writes().refused(Registers.valueIn(write.command()));
    }
    refuse(request, String.valueOf(known.getMessage()));
  }

  private void refuse(Call request, String why) {
    answer(new Call.Refused(request.number(), why, process.status().leader()));
  }

  private void answer(Call call) {
    server.cluster.call(server.slot, client, call);
  }
}
