package io.discovery.server;

import io.discovery.raft.Status;
import io.discovery.rpc.PeerIdentity;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.IndexLag;
import io.discovery.server.consensus.LogIndexes;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What this server knows of itself: who it is, and the state of its log. A server runs before it
 * has a cluster, and so before it has a log. Any thread.
 */
public final class LocalServer {
  /** A leader whose entries wait so long is stalled, ns. A busy one needs milliseconds. */
  private static final long LAG_NANOS = 2_000_000_000L;

  private final Scheduler scheduler;
  private final UUID self;
  private final IndexLag commitLag = new IndexLag();
  private volatile PeerIdentity identity;
  private volatile @Nullable Consensus<?> log;

  /**
   * @param cluster null if the server has none yet
   */
  public LocalServer(
      Scheduler scheduler, UUID self, @Nullable UUID cluster, String datacenter, String nodeName) {
    this.scheduler = scheduler;
    this.self = self;
    identity = new PeerIdentity(self, cluster, datacenter, nodeName);
  }

  /** Called before the log is opened, because its first message must name the cluster. */
  void joined(UUID formed) {
    PeerIdentity before = identity;
    identity = new PeerIdentity(self, formed, before.datacenter(), before.principal());
  }

  /** Called once, when the log is open. */
  public void opened(Consensus<?> opened) {
    log = opened;
  }

  /** Returns the id of this server, which never changes. */
  public UUID self() {
    return self;
  }

  /** Returns the id of the cluster, or null if the server has none yet. */
  public @Nullable UUID cluster() {
    return identity.cluster();
  }

  /** Returns what this server tells others about itself. */
  public PeerIdentity identity() {
    return identity;
  }

  @Nullable Consensus<?> log() {
    return log;
  }

  /** Returns the status of this server, or null if it has no cluster yet. */
  public @Nullable Status status() {
    Consensus<?> opened = log;
    return opened == null ? null : opened.status();
  }

  /** Returns the id of the leader, or null if no leader is known. */
  public @Nullable UUID leader() {
    Status now = status();
    return now == null ? null : now.leader();
  }

  /** Returns how far the log of this server reaches. */
  public LogIndexes indexes() {
    Consensus<?> opened = log;
    return opened == null ? LogIndexes.NONE : opened.indexes();
  }

  /** Returns how long this server has waited for its disk, or has been behind the others. */
  public Duration delay() {
    Consensus<?> opened = log;
    return opened == null
        ? Duration.ZERO
        : Duration.ofNanos(Math.max(opened.lagNanos(), opened.diskWaitNanos()));
  }

  /**
   * Returns whether this server leads, but no majority stores its entries. One thread polls this.
   */
  public boolean isStalled() {
    LogIndexes now = indexes();
    commitLag.update(scheduler.nanos(), now.committed(), self.equals(leader()) ? now.last() : 0);
    return commitLag.nanos(scheduler::nanos) > LAG_NANOS;
  }
}
