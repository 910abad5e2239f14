package io.discovery.snapshots;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when a snapshot is due, how large it may be, and which older snapshots are removed. Has
 * no clock, thread or file: the caller passes the time and the stored snapshots.
 */
public final class SnapshotPolicy {
  /**
   * Divisor for the disk space that snapshots may use, of the space that would be free without
   * them. A new snapshot may use the same share before older ones are removed, so together they
   * never use more than half.
   */
  public static final int SHARE = 4;

  /**
   * Tolerance for a clock that is set back, ms. A snapshot whose time lies further in the future
   * has a wrong time.
   */
  static final long CLOCK_STEP_MILLIS = 600_000;

  /**
   * Delay after which a snapshot that is due counts as overdue, ms: one or two elections must raise
   * no alert.
   */
  static final long GRACE_MILLIS = 600_000;

  /** Each run reads all snapshots, so even recent ones are limited. */
  private static final int MAX_RECENT_STEPS = 100;

  private final long everyMillis;
  private final int keep;

  /**
   * @param every time between two snapshots
   * @param keep number of snapshots to keep of each {@link Kind}
   */
  public SnapshotPolicy(Duration every, int keep) {
    this.everyMillis = every.toMillis();
    this.keep = keep;
  }

  /**
   * The data for one decision.
   *
   * @param nowMillis ms since the epoch
   * @param stored the stored snapshots, in any order
   * @param freeBytes free disk space
   * @param cluster UUID of the server's cluster
   */
  public record Input(long nowMillis, List<StoredSnapshot> stored, long freeBytes, String cluster) {
    public Input {
      stored = List.copyOf(stored);
    }

    /** The disk space that would be free without the snapshots. */
    private long disk() {
      return freeBytes + stored.stream().mapToLong(StoredSnapshot::bytes).sum();
    }
  }

  /**
   * When the next snapshot is due, ms since the epoch; 0 if no stored snapshot could be restored.
   */
  public long dueAt(long nowMillis, List<StoredSnapshot> stored) {
    return stored.stream()
        .filter(each -> each.verified() && !each.precedesStep())
        .filter(each -> !isFromFuture(each, nowMillis))
        .mapToLong(each -> each.timeMillis() + everyMillis)
        .max()
        .orElse(0);
  }

  /** Whether a snapshot is so late that an operator should look for the reason. */
  public boolean isOverdue(long nowMillis, List<StoredSnapshot> stored) {
    return nowMillis - dueAt(nowMillis, stored) >= GRACE_MILLIS;
  }

  /** Largest size of a new snapshot, bytes. */
  public long maxBytes(Input input) {
    return Math.min(input.disk(), 2 * input.freeBytes()) / SHARE;
  }

  /**
   * The names of the snapshots to remove, once the newest snapshot has been verified. The newest
   * intact snapshot of each {@link Kind} is always kept.
   */
  public List<String> surplus(Input input) {
    List<StoredSnapshot> newestFirst = new ArrayList<>(input.stored());
    newestFirst.sort(Comparator.comparingLong(each -> -rank(each, input.nowMillis())));
    long left = input.disk() / SHARE;
    Map<Kind, Integer> kept = new EnumMap<>(Kind.class);
    List<String> surplus = new ArrayList<>();
    for (StoredSnapshot each : newestFirst) {
      int before = kept.getOrDefault(kind(each, input), 0);
      boolean newest = each.verified() && before == 0;
      if (!newest && (before >= most(each, input) || each.bytes() > left)) {
        surplus.add(each.name());
        continue;
      }
      left -= each.bytes();
      kept.put(kind(each, input), before + 1);
    }
    return surplus;
  }

  /** A step that is repeated must not remove the state before its first time at once. */
  private int most(StoredSnapshot snapshot, Input input) {
    boolean recent = input.nowMillis() - snapshot.timeMillis() < everyMillis * keep;
    return recent && kind(snapshot, input) == Kind.BEFORE_STEP
        ? Math.max(keep, MAX_RECENT_STEPS)
        : keep;
  }

  /** Snapshots of one kind do not displace those of another. */
  private enum Kind {
    OWN,
    OF_EARLIER_CLUSTER,
    BEFORE_STEP,
    DAMAGED
  }

  private static Kind kind(StoredSnapshot snapshot, Input input) {
    if (!snapshot.verified()) {
      return Kind.DAMAGED;
    }
    if (snapshot.precedesStep()) {
      return Kind.BEFORE_STEP;
    }
    return snapshot.cluster().equals(input.cluster()) ? Kind.OWN : Kind.OF_EARLIER_CLUSTER;
  }

  private static long rank(StoredSnapshot snapshot, long nowMillis) {
    return isFromFuture(snapshot, nowMillis) ? 0 : snapshot.timeMillis();
  }

  /**
   * Whether the snapshot was taken while the clock was wrong. It would otherwise count as the
   * newest for years.
   */
  private static boolean isFromFuture(StoredSnapshot snapshot, long nowMillis) {
    return snapshot.timeMillis() > nowMillis + CLOCK_STEP_MILLIS;
  }
}
