package io.discovery.agent.members;

import io.discovery.catalog.GossipKeys;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.serf.GossipEncryption;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Keeps the gossip keys of a client agent current: one call always waits for their next change. */
public final class KeyFollower implements AutoCloseable {
  /** Timeout of a call, ms. The server answers after half of it. */
  private static final int CALL_MILLIS = 60_000;

  /** Pause after a failed call, ms: a fraction of the shortest phase of a rotation. */
  private static final long RETRY_MILLIS = 1_000;

  private final Scheduler scheduler;
  private final GossipEncryption encryption;
  private final Function<Call, CompletableFuture<Reply>> servers;
  private volatile boolean closed;

  /**
   * @param servers calls any server
   */
  public KeyFollower(
      Scheduler scheduler,
      GossipEncryption encryption,
      Function<Call, CompletableFuture<Reply>> servers) {
    this.scheduler = scheduler;
    this.encryption = encryption;
    this.servers = servers;
  }

  /** Follows the keys until it is closed; returns at once. */
  public void follow() {
    if (closed) {
      return;
    }
    GossipKeys held = encryption.keys();
    byte[] version = ByteBuffer.allocate(Long.BYTES).putLong(held.version()).array();
    var _ =
        servers
            .apply(new Call(Call.Method.GOSSIP_KEYS, "", CALL_MILLIS, version))
            .thenApplyAsync(reply -> adopt(held, reply), Threads.SHARED)
            .exceptionally(_ -> false)
            .thenAccept(adopted ->
                scheduler.after(Duration.ofMillis(adopted ? 0 : RETRY_MILLIS), this::follow));
  }

  private boolean adopt(GossipKeys held, Reply reply) {
    if (!reply.isDone()) {
      return false;
    }
    GossipKeys keys = GossipKeys.decode(reply.body());
    encryption.replace(held, keys);
    return encryption.keys().equals(keys);
  }

  @Override
  public void close() {
    closed = true;
  }
}
