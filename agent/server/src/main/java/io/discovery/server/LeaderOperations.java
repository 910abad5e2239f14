package io.discovery.server;

import io.discovery.catalog.Command;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Outcome;
import io.discovery.raft.bootstrap.PeerStatus;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Reply;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.Join;
import io.discovery.rpc.wire.Operation;
import io.discovery.runtime.WarnOnChange;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.ProposalResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Operations that only the leader can perform, except commands. Any thread. */
final class LeaderOperations {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");

  /** A server counts as alive if its last message is at most this old, ms. */
  private static final long ALIVE_MILLIS = 2_000;

  /**
   * Maximum time for which a stopping leader waits for its successor, ns. A transfer takes a few
   * milliseconds.
   */
  private static final long TRANSFER_NANOS = 300_000_000L;

  private static final long POLL_NANOS = 2_000_000L;

  private final Consensus<Command.Result> log;
  private final PeerConnections connections;
  private final AutopilotLoop autopilot;
  private final BootstrapLoop bootstrap;
  private final WarnOnChange refusedCopy = new WarnOnChange(LOG);

  LeaderOperations(
      Consensus<Command.Result> log,
      PeerConnections connections,
      AutopilotLoop autopilot,
      BootstrapLoop bootstrap) {
    this.log = log;
    this.connections = connections;
    this.autopilot = autopilot;
    this.bootstrap = bootstrap;
  }

  /** Performs the requested operation. */
  CompletionStage<Reply> called(Call call) {
    try {
      return switch (call.method()) {
        case JOIN -> join(Wire.parse("join request", Join::parseFrom, call.body()));
        case OPERATE -> operate(Wire.parse("operation", Operation::parseFrom, call.body()));
        default ->
            throw new IllegalArgumentException(
                "internal error: the leader cannot handle this kind of request");
      };
    } catch (IllegalArgumentException e) {
      return Reply.invalid(e).now();
    }
  }

  private CompletionStage<Reply> operate(Operation m) {
    return switch (m.getWhatCase()) {
      case REMOVE -> remove(RpcBodies.id(m.getRemove()));
      case LEAVE -> leave(RpcBodies.id(m.getLeave()));
      case TRANSFER -> transfer(m.getTransfer().isEmpty() ? null : RpcBodies.id(m.getTransfer()));
      case HEALTH -> reportHealth();
      case WHAT_NOT_SET ->
          throw new IllegalArgumentException(
              "the leader does not know this operation, which comes from a newer version of"
                  + " discovery; upgrade the servers");
    };
  }

  /** Transfers leadership before this server stops. Blocks for a moment. */
  void handOver() {
    if (!log.status().leads()) {
      return;
    }
    var _ = transfer(null);
    long end = System.nanoTime() + TRANSFER_NANOS;
    while (log.status().leads()
        && log.status().configuration().voters().size() > 1
        && System.nanoTime() < end) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private CompletionStage<Reply> reportHealth() {
    List<Autopilot.Health> found = autopilot.health();
    return found.isEmpty() ? Reply.NO_LEADER.now() : Reply.done(RpcBodies.encode(found)).now();
  }

  private CompletionStage<Reply> join(Join server) {
    Member known = log.status().configuration().find(RpcBodies.id(server.getServer()));
    if (known == null || known.address().isEmpty()) {
      return record(server, known);
    }
    if (known.address().equals(server.getAddress())) {
      return members().now();
    }
    return bootstrap
        .statusAt(known.address())
        .thenCompose(there ->
            there.filter(each -> isOriginal(each, known, server)).isPresent()
                ? refuseCopy(known, server)
                : record(server, known));
  }

  /** A server that listens on all interfaces may itself answer at its previous address. */
  private static boolean isOriginal(PeerStatus there, Member known, Join server) {
    return there.self().equals(known.id()) && !there.address().equals(server.getAddress());
  }

  private CompletionStage<Reply> refuseCopy(Member original, Join copy) {
    Reply refusal = CopiedServer.refusal(original.id(), original.address(), copy.getAddress());
    // A copy of an older version does not stop, and asks again each second.
    if (refusedCopy.changesTo(copy)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "the leader refused to add a server: "
              + refusal.text()
              + "; empty the data directory of the copy");
    }
    return refusal.now();
  }

  private CompletionStage<Reply> record(Join server, @Nullable Member known) {
    UUID id = RpcBodies.id(server.getServer());
    String event = known == null ? "server joins" : "server has moved";
    LOG.log(System.Logger.Level.INFO, event + " server=" + id + " address=" + server.getAddress());
    MemberChange change =
        known == null
            ? new MemberChange.Add(id, server.getAddress(), false)
            : new MemberChange.Readdress(id, server.getAddress());
    return log.change(change).thenApply(this::changed);
  }

  private CompletionStage<Reply> remove(UUID server) {
    if (log.status().configuration().find(server) == null) {
      return Reply.refused("server " + server + " is not a member of the cluster").now();
    }
    LOG.log(System.Logger.Level.INFO, "server removed server=" + server);
    return log.change(new MemberChange.Remove(server)).thenApply(this::changed);
  }

  /** Removes a server at its own request, unless the other voters would lose their quorum. */
  private CompletionStage<Reply> leave(UUID server) {
    Configuration now = log.status().configuration();
    List<UUID> others = new ArrayList<>(now.voters());
    if (!others.remove(server)) {
      return now.find(server) == null ? Reply.of(Reply.Status.DONE, "").now() : remove(server);
    }
    long alive = others.stream().filter(this::isAlive).count();
    if (alive <= others.size() / 2) {
      return Reply.refused(
              ("leaving would stop the cluster: it would have %d voters with only %d reachable, and"
                          + " a quorum needs %d; start")
                      .formatted(others.size(), alive, others.size() / 2 + 1)
                  + " more servers first, or leave anyway with \"discovery leave -force\"")
          .now();
    }
    return remove(server);
  }

  private boolean isAlive(UUID server) {
    long silent = connections.lastContactMillis(server);
    return server.equals(log.identity().server()) || (silent >= 0 && silent <= ALIVE_MILLIS);
  }

  private CompletionStage<Reply> transfer(@Nullable UUID wanted) {
    UUID to = wanted == null ? mostRecentVoter() : wanted;
    if (to == null || !log.status().configuration().voters().contains(to)) {
      return Reply.refused(
              to == null
                  ? "cannot transfer the leadership: no other voter answers"
                  : "server " + to + " is not a voter")
          .now();
    }
    log.transfer(to);
    return Reply.of(Reply.Status.DONE, to.toString()).now();
  }

  /** Returns the other voter with the most recent message, or null. */
  private @Nullable UUID mostRecentVoter() {
    return log.status().configuration().voters().stream()
        .filter(each -> !each.equals(log.identity().server()) && isAlive(each))
        .min(Comparator.comparingLong(connections::lastContactMillis))
        .orElse(null);
  }

  private Reply changed(ProposalResult<Command.Result> answer) {
    return switch (answer) {
      case ProposalResult.Applied<Command.Result> _ -> members();
      case ProposalResult.Failed<Command.Result> failed ->
          switch (failed.why()) {
            case Outcome.NotLeader _ -> Reply.NO_LEADER;
            case Outcome.Rejected r -> Reply.of(Reply.Status.BUSY, r.why());
            case Outcome.Indeterminate i -> Reply.of(Reply.Status.UNKNOWN, i.why());
          };
    };
  }

  private Reply members() {
    Configuration now = log.status().configuration();
    return Reply.done(now.encode());
  }
}
