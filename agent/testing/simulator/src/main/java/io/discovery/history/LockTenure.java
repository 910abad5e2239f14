package io.discovery.history;

/**
 * The time in which a client could be certain that it held a lock. It held the lock before and
 * after that as well, but nothing shows for how long. So whatever contradicts a tenure is certainly
 * an error.
 *
 * @param holder the client
 * @param number the fencing number of the lock, which rises with each holder
 * @param from when the client received the answer that it holds the lock, ns
 * @param until until when no other client could lock it: when the holder sent the release, or the
 *     earliest time at which its session could end, ns
 * @param delay for how long after that no client can lock it, ns; 0 after a release
 */
public record LockTenure(String holder, long number, long from, long until, long delay) {
  /** The earliest time at which another client may hold the lock. */
  long free() {
    return until + delay;
  }
}
