package io.discovery.gossip.simulation;

import java.util.SplittableRandom;

/**
 * Decides which packets arrive and when. Latencies are those of a datacenter; now and then a packet
 * is delayed as by a busy host.
 */
final class Network {
  private static final long MIN_NANOS = 100_000;
  private static final long SPREAD_NANOS = 400_000;

  /** One packet in this many is delayed, by up to the second value. */
  private static final int ONE_LATE_OF = 1_000;

  private static final long LATE_NANOS = 50_000_000;

  /** No packet takes longer. */
  static final long MAX_LATENCY_NANOS = MIN_NANOS + SPREAD_NANOS + LATE_NANOS;

  private final SplittableRandom random;

  /** Fractions of packets that are lost, and that arrive twice. */
  double loss;

  double duplicated;

  Network(SplittableRandom random) {
    this.random = random;
  }

  /** Returns the latency of a packet, or a negative number if it is lost. */
  long delay(Machine from, Machine to) {
    if (!isConnected(from, to)) {
      return -1;
    }
    double lost = loss + from.loss + to.loss;
    return lost > 0 && random.nextDouble() < lost ? -1 : latency();
  }

  /**
   * Returns the latency of a stream. Streams lose nothing, but each lost packet is sent again
   * later.
   */
  long streamDelay(Machine from, Machine to) {
    long delay = latency();
    double lost = loss + from.loss + to.loss;
    for (long retransmission = 200_000_000; random.nextDouble() < lost; retransmission *= 2) {
      delay += retransmission;
    }
    return delay;
  }

  boolean isConnected(Machine from, Machine to) {
    return from.side == to.side && !to.unplugged && !from.unplugged;
  }

  boolean isDuplicated() {
    return duplicated > 0 && random.nextDouble() < duplicated;
  }

  private long latency() {
    long nanos = MIN_NANOS + random.nextLong(SPREAD_NANOS);
    return random.nextInt(ONE_LATE_OF) == 0 ? nanos + random.nextLong(LATE_NANOS) : nanos;
  }
}
