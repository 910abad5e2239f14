package io.discovery.server;

import io.discovery.os.Failures;
import io.discovery.raft.Status;
import io.discovery.raft.bootstrap.JoinableCluster;
import io.discovery.raft.persistent.Configuration;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Reply;
import io.discovery.rpc.wire.Join;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the servers of a cluster to accept this server, or to record its current address. */
final class JoinRequest {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");

  /** Pause between two attempts. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final int CALL_MILLIS = 5_000;

  private final Scheduler scheduler;
  private final LocalServer local;
  private final LeaderProxy leader;
  private final ClusterPeers peers;
  private final PeerConnections connections;
  private final ClusterSettings settings;
  private final Consumer<String> copied;
  private final AtomicBoolean refused = new AtomicBoolean();
  private final AtomicBoolean inProgress = new AtomicBoolean();
  private int attempts;

  /**
   * @param copied gets the leader's refusal of a {@link CopiedServer}, once; may block
   */
  JoinRequest(
      Scheduler scheduler,
      LocalServer local,
      LeaderProxy leader,
      ClusterPeers peers,
      PeerConnections connections,
      ClusterSettings settings,
      Consumer<String> copied) {
    this.scheduler = scheduler;
    this.local = local;
    this.leader = leader;
    this.peers = peers;
    this.connections = connections;
    this.settings = settings;
    this.copied = copied;
  }

  /** Asks a cluster to accept this server, unless a request is in progress. */
  void join(JoinableCluster joinable, Consumer<UUID> onAccepted) {
    if (inProgress.compareAndSet(false, true)) {
      var _ =
          connections
              .call(joinable.address(), request())
              .handle(this::accepted)
              .thenAccept(wasAccepted -> {
                if (wasAccepted) {
                  LOG.log(System.Logger.Level.INFO, "accepted by cluster=" + joinable.cluster());
                  onAccepted.accept(joinable.cluster());
                }
                scheduler.after(PAUSE, () -> inProgress.set(false));
              });
    }
  }

  /**
   * Asks the cluster once to record the current address of this server, which is or was a member.
   */
  CompletionStage<Boolean> ask(Status now) {
    if (leader.isLeaving()) {
      return CompletableFuture.completedStage(false);
    }
    CompletionStage<Reply> asked = now.leads() ? leader.call(request()) : askNext();
    return asked.handle(this::accepted);
  }

  private CompletionStage<Reply> askNext() {
    List<String> addresses = new ArrayList<>(settings.addresses());
    addresses.addAll(connections.addresses());
    addresses.remove(settings.address());
    return addresses.isEmpty()
        ? Reply.of(Reply.Status.NOT_LEADER, "no other server is known yet").now()
        : connections.call(addresses.get(attempts++ % addresses.size()), request());
  }

  private Call request() {
    Join body =
        Join.newBuilder()
            .setServer(RpcBodies.text(local.self()))
            .setAddress(settings.address())
            .build();
    return new Call(Call.Method.JOIN, "", CALL_MILLIS, body.toByteArray());
  }

  /** Returns whether the request was accepted. The reply contains the members of the cluster. */
  private boolean accepted(@Nullable Reply reply, @Nullable Throwable failure) {
    if (reply != null && CopiedServer.isRefusal(reply) && refused.compareAndSet(false, true)) {
      Threads.start("refused", () -> copied.accept(reply.text()));
    }
    if (reply == null || !reply.isDone()) {
      String why = reply == null ? Failures.reason(failure) : reply.text();
      LOG.log(
          System.Logger.Level.DEBUG,
          "this server's request to join the cluster is not accepted yet: " + why);
      return false;
    }
    peers.receivedMembers(Configuration.decode(reply.body()), local.status());
    return true;
  }
}
