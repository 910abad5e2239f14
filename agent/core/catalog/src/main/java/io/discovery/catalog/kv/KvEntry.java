package io.discovery.catalog.kv;

import java.util.Arrays;

/**
 * A key with its value.
 *
 * @param flags 64 bits for the client's own use, unsigned
 * @param value never changed after construction: callers pass the array and keep no reference to it
 * @param lockIndex number of times that the key was locked
 * @param session id of the session that holds the key, or empty
 */
public record KvEntry(String key, byte[] value, long flags, long lockIndex, String session) {

  /** The same entry with another holder; empty: none. */
  public KvEntry withSession(String holder) {
    return new KvEntry(key, value, flags, lockIndex, holder);
  }

  /** The same entry with another value. */
  public KvEntry withValue(byte[] other) {
    return new KvEntry(key, other, flags, lockIndex, session);
  }

  /** The same entry with another lock index. */
  public KvEntry withLockIndex(long other) {
    return new KvEntry(key, value, flags, other, session);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KvEntry that
        && key.equals(that.key)
        && Arrays.equals(value, that.value)
        && flags == that.flags
        && lockIndex == that.lockIndex
        && session.equals(that.session);
  }

  @Override
  public int hashCode() {
    return 31 * key.hashCode() + Arrays.hashCode(value);
  }
}
