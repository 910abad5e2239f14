package io.discovery.catalog.apply;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedSet;

/**
 * Determines the state of locks after a restore.
 *
 * <p>A session that holds a key in the restored state holds it after the restore. A session that
 * holds a key now, but not in the restored state, may not notice that for a while. So the lock
 * delay of the key begins, as if that session had ended. Until the delay is over, no session can
 * lock the key, not even the one that holds it in the restored state. Lock indexes continue from
 * the higher of the two, and rise if another session holds the key than before, so that other
 * systems can tell the writes of the two sessions apart.
 *
 * <p>Lock delays are measured in cluster time, and the two states have different ones. What is left
 * of a delay in either state is left of it from the restore on. This can make a delay longer, but
 * never shorter.
 */
public final class RestoredLocks {
  private final Snapshot before;
  private final Snapshot restored;

  /**
   * @param before the present state, at the time of the restore
   * @param restored the state that replaces it
   */
  public RestoredLocks(Snapshot before, Snapshot restored) {
    this.before = before;
    this.restored = restored;
  }

  /** The restored keys, with lock indexes that never decrease. */
  public KvStore keys() {
    KvStore keys = restored.kv();
    for (Versioned<KvEntry> entry : restored.kv().entries().values()) {
      long lockIndex = lockIndex(entry.value(), before.kv().find(entry.value().key()));
      if (lockIndex != entry.value().lockIndex()) {
        keys =
            keys.plus(
                new Versioned<>(
                    entry.value().withLockIndex(lockIndex),
                    entry.createIndex(),
                    entry.modifyIndex()));
      }
    }
    return keys;
  }

  private static long lockIndex(KvEntry restored, @Nullable Versioned<KvEntry> before) {
    if (before == null) {
      return restored.lockIndex();
    }
    KvEntry now = before.value();
    boolean newHolder = !restored.session().isEmpty() && !restored.session().equals(now.session());
    return Math.max(restored.lockIndex(), newHolder ? now.lockIndex() + 1 : now.lockIndex());
  }

  /**
   * The lock delays after the restore.
   *
   * @param now cluster time after the restore, ms
   */
  public LockDelays delays(long now) {
    LockDelays delays =
        before
            .lockDelays()
            .moved(before.clusterTime(), now)
            .plus(restored.lockDelays().moved(restored.clusterTime(), now));
    for (Map.Entry<String, PSortedSet<String>> held : before.kv().held().entrySet()) {
      Session holder =
          Invariant.present(before.sessions().find(held.getKey()), "session that holds a key")
              .value();
      long delay = holder.lockDelayMillis();
      for (String key : held.getValue()) {
        if (delay > 0 && !holdsAfterwards(holder, key)) {
          delays = delays.plus(key, now + delay);
        }
      }
    }
    return delays;
  }

  /** A session that the restored state names as holder, but does not contain, holds no key. */
  private boolean holdsAfterwards(Session session, String key) {
    Versioned<KvEntry> then = restored.kv().find(key);
    return then != null
        && then.value().session().equals(session.id())
        && restored.sessions().find(session.id()) != null;
  }
}
