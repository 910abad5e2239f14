package io.discovery.serf;

import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.keys.Keyring;
import io.discovery.os.FileFailure;
import io.discovery.raft.log.StorageFull;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshot and the keys on a separate thread, which runs only while there is something
 * to write. If they change often, only the latest version is written. Thread-safe.
 */
final class BackgroundWriter {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  /**
   * Delay between a change and the write, ms, so that members that join together are written
   * together.
   */
  private static final long PAUSE_MILLIS = 1_000;

  private final GossipStore store;
  private @Nullable GossipSnapshot snapshot;
  private @Nullable Keyring keyring;
  private @Nullable Map<InetAddress, Long> addresses;
  private boolean scheduled;

  BackgroundWriter(GossipStore store) {
    this.store = store;
  }

  /** Writes the snapshot a little later. */
  synchronized void write(GossipSnapshot now) {
    snapshot = now;
    schedule(PAUSE_MILLIS);
  }

  /** Writes the known addresses a little later. */
  synchronized void write(Map<InetAddress, Long> now) {
    addresses = now;
    schedule(PAUSE_MILLIS);
  }

  /** Writes the keys at once. */
  synchronized void write(Keyring now) {
    keyring = now;
    schedule(0);
  }

  private void schedule(long millis) {
    if (!scheduled) {
      scheduled = true;
      CompletableFuture.delayedExecutor(
              millis, TimeUnit.MILLISECONDS, BackgroundWriter::runInBackground)
          .execute(this::flush);
    }
  }

  private static void runInBackground(Runnable task) {
    Thread.ofPlatform().daemon().name("gossip-files").start(task);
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
            BackgroundWriter::runInBackground);
  }

  /**
   * Completes when everything is written. Fails with the reason if that is not possible, with
   * {@link StorageFull} if the disk is full.
   */
  CompletableFuture<@Nullable Void> stored() {
    CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();
    runInBackground(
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
        scheduled = false;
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
