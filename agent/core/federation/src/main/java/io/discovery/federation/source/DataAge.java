package io.discovery.federation.source;

/**
 * The age of an agent's data in memory, from the reports of its server. A good report is retracted
 * if the polls that follow it fail. Its owner synchronizes.
 */
final class DataAge {
  /** A connection that cannot carry the changes of an outage stalls within this time. */
  private static final long FIRST_STALL = 15_000_000_000L;

  /** Time of the last report at which the data was current, or of the start. */
  private long currentAt;

  /** Its previous value. A server reports a good state before the polls have any result. */
  private long beforeLastReport;

  /** Its value once a server has applied the entries that waited at its last good report. */
  private long currentOnceApplied = Long.MIN_VALUE;

  /** Its value during the last outage, to which a failure returns it until {@link #provenAt}. */
  private long beforeOutage;

  private long provenAt;

  /** The earliest contact with a leader among the servers since then: any may have sent a topic. */
  private long oldestLedAt = Long.MAX_VALUE;

  DataAge(long now) {
    currentAt = now;
    beforeLastReport = now;
  }

  /** Returns for how long the data has not been updated. */
  long sinceCurrent(long now) {
    return now - currentAt;
  }

  /** Returns the age of the oldest catalog from which a topic may have come. */
  long ofOldestServer(long now) {
    return now - oldestLedAt;
  }

  /**
   * Takes a report.
   *
   * @param ledAt the server's catalog was current at that time
   * @param good whether the agent gets every change
   */
  void reported(long now, long ledAt, boolean good) {
    oldestLedAt = good ? ledAt : Math.min(oldestLedAt, ledAt);
    if (good) {
      if (now - currentAt > FIRST_STALL) {
        beforeOutage = currentAt;
        provenAt = now + FIRST_STALL;
      }
      beforeLastReport = currentAt;
      currentAt = Math.max(currentAt, ledAt);
    }
  }

  /** The last good report, and all since a recent outage, did not mean that the data is current. */
  void retractReport(long now) {
    currentAt = Math.min(currentAt, now < provenAt ? beforeOutage : beforeLastReport);
  }

  /** A replica will have been current at that time once it has applied the waiting entries. */
  void currentOnceApplied(long time) {
    currentOnceApplied = time;
  }

  /** Returns the age of a replica that has applied the entries of its last report. */
  long onceApplied(long now) {
    return now - Math.max(currentAt, currentOnceApplied);
  }
}
