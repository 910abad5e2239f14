package io.discovery.raft;

/**
 * Notices that the leader's own disk stalls. Its heartbeats need no disk, so no follower would run
 * for election, but it applies nothing that is not durable here.
 *
 * <p>It times one entry after the other, here and on the followers. So equally slow disks are no
 * stall, however slow they are. It counts its calls, one for each interval of heartbeats, so a
 * pause of the process is none either.
 */
final class StallDetector {
  /** The least delay behind the followers, in election timeouts. */
  private static final int MIN_TIMEOUTS = 3;

  /** An equally slow disk may have just begun another write, and then takes twice as long. */
  private static final int SLOWER = 2;

  private final long minHeartbeats;
  private long timedIndex;
  private long untilFollowers;
  private long sinceFollowers;

  StallDetector(Timing timing) {
    minHeartbeats = MIN_TIMEOUTS * timing.electionNanos() / timing.heartbeatNanos();
  }

  /**
   * Counts an interval, and returns whether the disk stalls.
   *
   * @param last the last index of the log
   * @param own the last durable one
   * @param others the last one that a majority has without the leader
   */
  boolean isStalled(long last, long own, long others) {
    if (own >= timedIndex) {
      timedIndex = last;
      untilFollowers = 0;
      sinceFollowers = 0;
    } else if (others < timedIndex) {
      untilFollowers++;
    } else {
      sinceFollowers++;
    }
    return sinceFollowers > minHeartbeats + SLOWER * untilFollowers;
  }
}
