package io.discovery.raft;

/** How a linearizable read is confirmed. */
public enum ReadConsistency {
  /**
   * By the leader's lease if it is valid, otherwise by a round of heartbeats. The lease needs no
   * message but an assumption about clocks, see {@link Timing#leaseNanos}.
   */
  LEASE,
  /** By a round of heartbeats that a majority has answered. Needs no assumption about clocks. */
  QUORUM
}
