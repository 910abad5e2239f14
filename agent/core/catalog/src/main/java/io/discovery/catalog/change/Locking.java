package io.discovery.catalog.change;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.values.Versioned;

/**
 * Locks and unlocks keys for sessions. {@link KvEntry#lockIndex} rises with each new holder, so
 * other systems can tell the writes of the current holder from late writes of its predecessors.
 */
public final class Locking {
  private Locking() {}

  /**
   * Stores the value and locks the key, unless another session or a lock delay has it.
   *
   * @param at the state before the command, at its index and time
   */
  public static ApplyResult acquire(Snapshot at, Command.KvAcquire c) {
    Versioned<KvEntry> old = at.kv().find(c.key());
    String holder = old == null ? "" : old.value().session();
    // The delay also applies to a session that holds the key since a restore: the client that held
    // it before may not have noticed yet.
    if (at.lockDelays().holds(c.key())) {
      return ApplyResult.conflict(at);
    }
    if (c.session().isEmpty()) {
      return ApplyResult.refused(
          at, "missing session: create a session and pass its id to acquire the lock");
    }
    if (at.sessions().find(c.session()) == null) {
      return ApplyResult.refused(
          at,
          "invalid session \""
              + c.session()
              + "\": it has ended or never existed; create a session and acquire the lock again");
    }
    if (!holder.isEmpty() && !holder.equals(c.session())) {
      return ApplyResult.conflict(at);
    }
    long before = old == null ? 0 : old.value().lockIndex();
    long lockIndex = holder.isEmpty() ? before + 1 : before;
    return KvChange.stored(at, new KvEntry(c.key(), c.value(), c.flags(), lockIndex, c.session()));
  }

  /**
   * Stores the value and unlocks the key, if the session holds it.
   *
   * @param at the state before the command, at its index and time
   */
  public static ApplyResult release(Snapshot at, Command.KvRelease c) {
    Versioned<KvEntry> old = at.kv().find(c.key());
    if (old == null || c.session().isEmpty() || !old.value().session().equals(c.session())) {
      return ApplyResult.conflict(at);
    }
    return KvChange.stored(
        at, new KvEntry(c.key(), c.value(), c.flags(), old.value().lockIndex(), ""));
  }
}
