package io.discovery.serf;

import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.keys.Keyring;
import io.discovery.os.FileFailure;
import io.discovery.raft.log.StorageFull;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshot and the keys in the background. If they change often, only the latest version
 * is written. Thread-safe.
 */
final class BackgroundWriter {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  /**
   * Delay between a change and the write, so that members that join together are written together.
   */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final String NAME = "gossip-files";

  private final GossipStore store;
  private final Loop loop = Scheduler.SYSTEM.loop(NAME, this::step);
  private @Nullable GossipSnapshot snapshot;
  private @Nullable Keyring keyring;
  private @Nullable Map<InetAddress, Long> addresses;

  BackgroundWriter(GossipStore store) {
    this.store = store;
  }

  /** Writes the snapshot a little later. */
  synchronized void write(GossipSnapshot now) {
    snapshot = now;
    loop.wakeWithin(PAUSE);
  }

  /** Writes the known addresses a little later. */
  synchronized void write(Map<InetAddress, Long> now) {
    addresses = now;
    loop.wakeWithin(PAUSE);
  }

  /** Writes the keys at once. */
  synchronized void write(Keyring now) {
    keyring = now;
    loop.wake();
  }

  private Duration step() {
    var _ = flush();
    return Loop.UNTIL_WOKEN;
  }

  /**
   * Reads the stored keys, whichever program has written them; null if there are none. Fails like
   * the store.
   */
  CompletableFuture<@Nullable Keyring> read() {
    return stored()
        .thenApplyAsync(
            _ -> {
              synchronized (store) {
                try {
                  return store.keyring();
                } catch (IOException e) {
                  throw new UncheckedIOException(e.getMessage(), e);
                }
              }
            },
            Threads.perTask(NAME));
  }

  /**
   * Completes when everything is written. Fails with the reason if that is not possible, with
   * {@link StorageFull} if the disk is full.
   */
  CompletableFuture<@Nullable Void> stored() {
    CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();
    Threads.start(
        NAME,
        () -> {
          IOException failure = flush();
          if (failure == null) {
            stored.complete(null);
          } else {
            String why =
                "applied, but not stored, so a restart would undo it: " + FileFailure.why(failure);
            stored.completeExceptionally(
                failure instanceof StorageFull ? new StorageFull(why) : new GossipFailure(why));
          }
        });
    return stored;
  }

  /**
   * Writes what is not written yet. Blocks.
   *
   * @return the reason of a failure; the write is repeated with the next change
   */
  @Nullable IOException flush() {
    synchronized (store) {
      GossipSnapshot newSnapshot;
      Keyring newKeyring;
      Map<InetAddress, Long> newAddresses;
      synchronized (this) {
        newSnapshot = snapshot;
        newKeyring = keyring;
        newAddresses = addresses;
        addresses = null;
        snapshot = null;
        keyring = null;
      }
      try {
        if (newKeyring != null) {
          store.store(newKeyring);
          newKeyring = null;
        }
        if (newSnapshot != null) {
          store.store(newSnapshot);
        }
        if (newAddresses != null) {
          store.store(newAddresses);
        }
        return null;
      } catch (IOException e) {
        retain(newSnapshot, newKeyring, newAddresses);
        LOG.log(
            System.Logger.Level.WARNING,
            "members and keys not stored for the next start: "
                + FileFailure.why(e)
                + "; the next change repeats the write");
        return e;
      }
    }
  }

  private synchronized void retain(
      @Nullable GossipSnapshot unwrittenSnapshot,
      @Nullable Keyring unwrittenKeyring,
      @Nullable Map<InetAddress, Long> unwrittenAddresses) {
    addresses = addresses == null ? unwrittenAddresses : addresses;
    snapshot = snapshot == null ? unwrittenSnapshot : snapshot;
    keyring = keyring == null ? unwrittenKeyring : keyring;
  }
}
