package io.discovery.gossip.swim;

import io.discovery.invariant.Invariant;

/**
 * Intervals and timeouts of the protocol. Members with different values are compatible; longer
 * values only make a member slower to detect failures.
 *
 * @param probeIntervalNanos interval between two probes, ns. A shorter one detects failures sooner
 *     and costs packets in proportion
 * @param probeTimeoutNanos time for a direct answer before other members are asked to probe, ns; it
 *     must be longer than nearly every round trip. A shorter one leaves the helpers more time, and
 *     causes more needless indirect probes
 * @param indirectProbes number of helpers. More of them find a way around a broken path more
 *     reliably
 * @param suspicionMultiplier a suspected member has this times log10(members) probe intervals to
 *     refute it, if enough other members confirm it. A higher value tolerates longer pauses and
 *     detects failures later
 * @param suspicionMaxMultiplier factor by which that time is longer without confirmations. A higher
 *     value tolerates more faults of the accuser itself
 * @param awarenessMax factor by which a member with the worst local health probes more slowly
 * @param gossipIntervalNanos interval between two gossip packets, ns. A shorter one spreads updates
 *     faster, in more packets
 * @param gossipNodes number of members that receive them each time; the same trade-off
 * @param retransmitMultiplier each member sends an update this times log10(members) times. A higher
 *     value reaches the last member more reliably and costs packets in proportion
 * @param gossipToTheDeadNanos how long a failed member still receives gossip, so that it can refute
 *     the failure, ns
 * @param pushPullNanos interval between two push/pulls, ns; longer in large pools. A shorter one
 *     repairs missed updates sooner and transfers the complete state more often
 * @param streamNanos timeout for opening a stream and receiving the answer, ns
 */
public record Timing(
    long probeIntervalNanos,
    long probeTimeoutNanos,
    int indirectProbes,
    int suspicionMultiplier,
    int suspicionMaxMultiplier,
    int awarenessMax,
    long gossipIntervalNanos,
    int gossipNodes,
    int retransmitMultiplier,
    long gossipToTheDeadNanos,
    long pushPullNanos,
    long streamNanos) {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;

  /** For one datacenter: the values of memberlist. */
  public static final Timing LAN =
      new Timing(
          SECOND,
          500 * MILLISECOND,
          3,
          4,
          6,
          8,
          200 * MILLISECOND,
          3,
          4,
          30 * SECOND,
          30 * SECOND,
          10 * SECOND);

  public Timing {
    Invariant.check(
        0 < probeTimeoutNanos && probeTimeoutNanos < probeIntervalNanos,
        "the probe timeout is shorter than the interval");
    Invariant.check(
        gossipIntervalNanos > 0 && pushPullNanos > 0 && streamNanos > 0 && awarenessMax > 0,
        "intervals and timeouts are positive");
  }
}
