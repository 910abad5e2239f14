package io.discovery.server;

import com.google.protobuf.ByteString;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Call;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.Reply;
import io.discovery.rpc.wire.Operation;
import io.discovery.runtime.Scheduler;
import io.discovery.server.replica.LeaderConnection;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader: to another server over the network, or directly if this server is
 * the leader. Any thread.
 */
public final class LeaderProxy implements LeaderConnection {
  /** Timeout for changes of members and transfers of leadership, ms. */
  private static final int OPERATION_MILLIS = 10_000;

  /** Longest wait for the successor of a transfer, ns; it needs one round of votes. */
  private static final long TRANSFER_NANOS = 5_000_000_000L;

  /** Longest wait for an election, or for the commit of an earlier change of members, ns. */
  private static final long BUSY_NANOS = 3_000_000_000L;

  private static final Duration BUSY_PAUSE = Duration.ofMillis(200);

  private static final long POLL_MILLIS = 20;

  /** The connections to other servers. */
  public interface Peers {
    /** Returns the address of a server, or an empty string. */
    String address(UUID server);

    /** Calls a server; fails if no reply arrives in time. */
    CompletionStage<Reply> call(String address, Call call);
  }

  private final Scheduler scheduler;
  private final LocalServer local;
  private final UUID self;
  private final String ownAddress;
  private final Peers connections;
  private volatile @Nullable LeaderOperations operations;
  private volatile boolean leaving;

  public LeaderProxy(Scheduler scheduler, LocalServer local, String ownAddress, Peers connections) {
    this.scheduler = scheduler;
    this.local = local;
    self = local.self();
    this.ownAddress = ownAddress;
    this.connections = connections;
  }

  UUID self() {
    return self;
  }

  /**
   * Sets the operations that are used while this server is the leader. Called once it has a log.
   */
  void operateWith(LeaderOperations opened) {
    operations = opened;
  }

  /** Returns the id of the leader, or null if no leader is known. */
  @Nullable UUID id() {
    return local.leader();
  }

  /** Returns the {@code ip:port} of the leader in a status, or an empty string. */
  public String address(Status status) {
    UUID leader = status.leader();
    if (leader == null) {
      return "";
    }
    if (leader.equals(self)) {
      // The address in the log may be outdated, because the machine may have a new one.
      return ownAddress;
    }
    Member member = status.configuration().find(leader);
    return member == null ? connections.address(leader) : member.address();
  }

  @Override
  public CompletionStage<CatalogAccess.Applied> submit(
      UUID leader, byte[] command, int timeoutMillis) {
    return call(leader, new Call(Call.Method.SUBMIT, "", timeoutMillis, command))
        .handle(LeaderCalls::outcome)
        .thenCompose(outcome -> outcome);
  }

  /** Calls another server, which this server takes for the leader. */
  CompletionStage<Reply> call(UUID leader, Call call) {
    String address = connections.address(leader);
    return address.isEmpty() ? Reply.NO_LEADER.now() : connections.call(address, call);
  }

  /** Sends a request to the leader, which may be this server. */
  CompletionStage<Reply> call(Call call) {
    LeaderOperations opened = operations;
    UUID leader = id();
    if (opened == null || leader == null) {
      return Reply.NO_LEADER.now();
    }
    if (leader.equals(self)) {
      return opened.called(call);
    }
    return call(leader, call)
        .exceptionally(f ->
            CallFailure.isUnsent(f)
                ? Reply.NO_LEADER
                : Reply.of(Reply.Status.UNKNOWN, String.valueOf(f.getMessage())));
  }

  private CompletionStage<Reply> operate(Operation.Builder operation) {
    Call call =
        new Call(Call.Method.OPERATE, "", OPERATION_MILLIS, operation.build().toByteArray());
    // Reports ask for the health, and must say at once that there is no leader.
    long end = scheduler.nanos() + (operation.hasHealth() ? 0 : BUSY_NANOS);
    return retryWhileBusy(call, end).thenCompose(LeaderCalls::done);
  }

  /** Raft accepts one change of members at a time, and none around an election. */
  private CompletionStage<Reply> retryWhileBusy(Call call, long end) {
    return call(call)
        .thenCompose(reply ->
            reply.isForAnotherServer() && scheduler.nanos() - end < 0
                ? scheduler.delay(BUSY_PAUSE).thenCompose(_ -> retryWhileBusy(call, end))
                : reply.now());
  }

  /** Removes a server from the cluster; fails with {@link CommandFailure}. */
  public CompletionStage<@Nullable Void> remove(UUID member) {
    return operate(Operation.newBuilder().setRemove(RpcBodies.text(member))).thenApply(_ -> null);
  }

  /**
   * Transfers leadership to another voter. Completes with its id when this server knows it as the
   * leader; fails with {@link CommandFailure}.
   *
   * @param to the new leader, or null for any other voter
   */
  public CompletionStage<String> transfer(@Nullable UUID to) {
    return operate(
            Operation.newBuilder().setTransfer(to == null ? ByteString.EMPTY : RpcBodies.text(to)))
        .thenCompose(reply -> awaitLeader(reply.text(), scheduler.nanos() + TRANSFER_NANOS));
  }

  /** The leader answers when the transfer begins, and abandons it without notice. */
  private CompletionStage<String> awaitLeader(String wanted, long end) {
    if (wanted.equals(String.valueOf(id()))) {
      return CompletableFuture.completedStage(wanted);
    }
    if (scheduler.nanos() - end > 0) {
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.REFUSED,
              "server %s has not become the leader; check that it runs and has caught up"
                  .formatted(wanted)));
    }
    return scheduler
        .delay(Duration.ofMillis(POLL_MILLIS))
        .thenCompose(_ -> awaitLeader(wanted, end));
  }

  /**
   * Removes this server from the cluster until its next start. Completes when the cluster has
   * committed the removal. Fails with {@link CommandFailure} if the other servers would lose their
   * quorum.
   *
   * @param force whether to leave in any case
   */
  public CompletionStage<@Nullable Void> leaveCluster(boolean force) {
    Status now = local.status();
    if (now == null || now.configuration().voters().equals(List.of(self))) {
      return CompletableFuture.completedStage(null);
    }
    leaving = true;
    CompletionStage<@Nullable Void> removal =
        force
            ? remove(self)
            : operate(Operation.newBuilder().setLeave(RpcBodies.text(self))).thenApply(_ -> null);
    return removal.whenComplete((_, failure) -> leaving = failure == null);
  }

  /** Whether this server is leaving or has left, and so must not ask to be added. */
  boolean isLeaving() {
    return leaving;
  }

  /** Returns the health of the members as the leader sees it. Fails with {@link CommandFailure}. */
  public CompletionStage<List<MemberHealth>> health() {
    return operate(Operation.newBuilder().setHealth(true))
        .thenApply(reply -> RpcBodies.healths(reply.body()));
  }

  /** Transfers leadership before this server stops. Blocks for a moment. */
  void handOver() {
    LeaderOperations opened = operations;
    if (opened != null) {
      opened.handOver();
    }
  }
}
