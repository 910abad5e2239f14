package io.discovery.catalog.sessions;

import java.util.Comparator;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Keys that cannot be locked yet, because the session that held them has ended and its client may
 * not have noticed. The next command removes expired delays, so there are never more delays than
 * keys that were held within {@link Session#MAX_LOCK_DELAY}.
 *
 * @param until by key: cluster time from which on the key can be locked, ms
 * @param ends the same delays, ordered by time
 */
public record LockDelays(PSortedMap<String, Long> until, PSortedSet<End> ends) {
  private static final long MAX_MILLIS = Session.MAX_LOCK_DELAY.toMillis();

  public static final LockDelays EMPTY = new LockDelays(TreePMap.empty(), TreePSet.empty());

  /** The end of a key's lock delay. */
  public record End(long at, String key) implements Comparable<End> {
    private static final Comparator<End> ORDER =
        Comparator.comparingLong(End::at).thenComparing(End::key);

    @Override
    public int compareTo(End other) {
      return ORDER.compare(this, other);
    }
  }

  /** Whether the key cannot be locked yet. */
  public boolean holds(String key) {
    return until.containsKey(key);
  }

  public LockDelays plus(String key, long over) {
    Long before = until.get(key);
    if (before != null && before >= over) {
      return this;
    }
    PSortedSet<End> others = before == null ? ends : ends.minus(new End(before, key));
    return new LockDelays(until.plus(key, over), others.plus(new End(over, key)));
  }

  /**
   * Converts to another time: what is left of a delay at {@code then} is left of it at {@code now}.
   */
  public LockDelays moved(long then, long now) {
    LockDelays moved = EMPTY;
    for (End end : at(then).ends) {
      moved = moved.plus(end.key(), now + Math.min(end.at() - then, MAX_MILLIS));
    }
    return moved;
  }

  /** The delays of both; for a key that is in both, the later end. */
  public LockDelays plus(LockDelays others) {
    LockDelays all = this;
    for (End end : others.ends) {
      all = all.plus(end.key(), end.at());
    }
    return all;
  }

  /** The delays that are still in progress at this time. */
  public LockDelays at(long time) {
    LockDelays left = this;
    while (!left.ends.isEmpty() && left.ends.first().at() <= time) {
      End over = left.ends.first();
      left = new LockDelays(left.until.minus(over.key()), left.ends.minus(over));
    }
    return left;
  }
}
