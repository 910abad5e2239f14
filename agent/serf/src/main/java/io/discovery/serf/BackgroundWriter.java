package io.discovery.serf;

import io.discovery.catalog.GossipKeys;
import io.discovery.gossip.keys.Keyring;
import io.discovery.os.FileFailure;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.StorageFull;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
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
  private final Loop loop;
  private final AtomicReference<@Nullable StoredMembers> snapshot = new AtomicReference<>();
  private final AtomicReference<@Nullable KeyringHistory> history = new AtomicReference<>();
  private final AtomicReference<@Nullable Keyring> keyring = new AtomicReference<>();
  private final AtomicReference<@Nullable GossipKeys> managed = new AtomicReference<>();
  private final AtomicReference<@Nullable Map<InetAddress, Long>> addresses =
      new AtomicReference<>();

  BackgroundWriter(Scheduler scheduler, GossipStore store) {
    loop = scheduler.loop(NAME, this::step);
    this.store = store;
  }

  /** Writes the snapshot a little later. */
  void write(StoredMembers now) {
    snapshot.set(now);
    loop.wakeWithin(PAUSE);
  }

  /** Writes the known addresses a little later. */
  void write(Map<InetAddress, Long> now) {
    addresses.set(now);
    loop.wakeWithin(PAUSE);
  }

  /** Writes the keyrings of a start at once. */
  void write(KeyringHistory now) {
    history.set(now);
    loop.wake();
  }

  /** Writes the keys at once. */
  void write(Keyring now) {
    keyring.set(now);
    loop.wake();
  }

  /** Writes the keys of the servers at once. */
  void write(GossipKeys now) {
    managed.set(now);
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
                "the change was applied, but not stored, so a restart would undo it: "
                    + FileFailure.why(failure);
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
      try {
        flush(history, store::store);
        flush(keyring, store::store);
        flush(managed, store::store);
        flush(snapshot, store::store);
        flush(addresses, store::store);
        return null;
      } catch (IOException e) {

        LOG.log(
            System.Logger.Level.WARNING,
            "cannot save the member list or the gossip keys for the next start ("
                + FileFailure.why(e)
                + "); the agent tries again at the next change");
        return e;
      }
    }
  }

  private static <T> void flush(AtomicReference<@Nullable T> pending, Storing<T> file)
      throws IOException {
    T latest = pending.get();
    if (latest != null) {
      file.write(latest);
      // A newer version stays pending.
      pending.compareAndSet(latest, null);
    }
  }

  private interface Storing<T> {
    void write(T content) throws IOException;
  }
}
