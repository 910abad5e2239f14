package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.catalog.Command;
import io.discovery.catalog.CommandCodec;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Finds another server that has a leader while this one has none: its disk is full, or its link to
 * the leader is broken. Through that server, DNS and the health of this machine stay current.
 * Requests of clients do not take this way, because this server would check them against outdated
 * permissions. Any thread.
 */
public final class RelayServer implements AutoCloseable {
  /** Pause before the first search, which outlasts an election, and between two. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private static final int STATE_MILLIS = 1_000;
  private static final int SUBMIT_MILLIS = 5_000;

  private final LocalServer local;
  private final PeerConnections connections;
  private final Loop loop = Scheduler.SYSTEM.loop("relay", this::search);
  private volatile String address = "";
  private volatile long since;

  /** Searches in a row that have found no server. */
  private int failures;

  RelayServer(LocalServer local, PeerConnections connections) {
    this.local = local;
    this.connections = connections;
  }

  void statusChanged(Status status) {
    if (status.leader() == null) {
      loop.wakeWithin(PAUSE);
    }
  }

  /** Returns its address; empty if this server has a leader, or the others have none either. */
  String address() {
    String found = address;
    return found.isEmpty() || local.leader() != null ? "" : found;
  }

  /** Returns whether other servers have a state that this one should have had by now. */
  public boolean isLagging() {
    return local.isBehind() || !address().isEmpty();
  }

  /** Returns for how long this server has been the only one without a leader. */
  public Duration duration() {
    return address().isEmpty() ? Duration.ZERO : Duration.ofNanos(Scheduler.SYSTEM.nanos() - since);
  }

  /** Submits a command of this server's own agent. */
  public CompletionStage<CatalogAccess.Applied> submit(CatalogAccess catalog, Command command) {
    String relay = address();
    return relay.isEmpty()
        ? catalog.submit(command)
        : connections
            .call(
                relay,
                new Call(Call.Method.RELAY, "", SUBMIT_MILLIS, CommandCodec.encode(0, command)))
            .handle(LeaderCalls::outcome)
            .thenCompose(outcome -> outcome);
  }

  private Duration search() {
    Status status = local.status();
    if (status == null || status.leader() != null) {
      address = "";
      return Loop.UNTIL_WOKEN;
    }
    // The present one is asked first.
    String found =
        status.configuration().members().stream()
            .filter(each -> !each.id().equals(local.self()))
            .map(Member::address)
            .sorted(Comparator.comparing(each -> !each.equals(address)))
            .filter(this::isCurrent)
            .findFirst()
            .orElse("");
    failures = found.isEmpty() ? failures + 1 : 0;
    if (failures == 1) {
      // One late answer must not end the relay, nor the risk that reports it.
      return PAUSE;
    }
    if (address.isEmpty()) {
      since = Scheduler.SYSTEM.nanos();
    }
    address = found;
    return PAUSE;
  }

  private boolean isCurrent(String server) {
    return !server.isEmpty()
        && connections
            .call(server, new Call(Call.Method.SERVER_STATE, "", STATE_MILLIS, new byte[0]))
            .toCompletableFuture()
            .thenCompose(LeaderCalls::done)
            .thenApply(reply -> Wire.parse("state", ServerStatus::parseFrom, reply.body()))
            .thenApply(state -> !state.getLeader().isEmpty() && !state.getLagging())
            .orTimeout(STATE_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionally(_ -> false)
            .join();
  }

  @Override
  public void close() {
    loop.close();
  }
}
