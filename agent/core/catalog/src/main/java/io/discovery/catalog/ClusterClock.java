package io.discovery.catalog;

/**
 * The cluster time, which leaders stamp on commands, and in which lock delays are measured when a
 * command is applied. It continues from the last applied stamp with the time that this server's
 * monotonic clock has measured since, so changes of a wall clock do not affect it. The wall clock
 * is read only for the very first stamp of a cluster, so that the number is readable as a date.
 * While no server runs, cluster time does not advance; that makes a delay longer and never shorter.
 *
 * <p>So the clocks of two servers may differ by the whole time that one of them was down, and a
 * leader must have applied the stamps of all its predecessors before it assigns one. Otherwise its
 * stamp could follow a much earlier one, and end the lock delay that began with that.
 *
 * <p>The clock starts with the first stamp that is applied. Before that, a leader uses a clock of
 * its own, which it sets by the wall clock at its first stamp and which later changes of the wall
 * clock do not affect. It discards this clock when a stamp is applied, because the first applied
 * stamp may be that of another leader.
 *
 * <p>Immutable: the thread that applies entries publishes the next clock, and threads that propose
 * commands read it.
 *
 * @param millis the time, ms since the epoch
 * @param atNanos the reading of this server's monotonic clock at that time, ns
 */
public record ClusterClock(long millis, long atNanos) {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * The stamp for a command that is proposed now. It is later than the stamp that set this clock,
   * because followers set their clocks only to a stamp that is new to them.
   */
  public long stamp(long nowNanos) {
    return millis + Math.max(1, (nowNanos - atNanos) / NANOS_PER_MILLI);
  }

  /**
   * Returns the clock after a stamp was applied. A leader keeps its own time: its stamps are
   * applied later than they were made, and must not take back the time that has passed since. A
   * follower sets its clock to each new stamp. Otherwise a fast clock would be ahead by its whole
   * error since the start of the server when the follower becomes leader, and every lock delay
   * would be shorter by as much.
   *
   * @param own whether this server leads and had applied all entries of earlier terms before this
   *     one. Until then it sets its clock as a follower does
   */
  public ClusterClock applied(long stamp, long nowNanos, boolean own) {
    boolean counts = stamp > (own ? stamp(nowNanos) : millis);
    return counts ? new ClusterClock(stamp, nowNanos) : this;
  }
}
