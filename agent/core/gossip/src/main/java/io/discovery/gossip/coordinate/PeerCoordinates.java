package io.discovery.gossip.coordinate;

import io.discovery.gossip.message.Coordinate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Coordinates of this member and of those that have answered it. */
public final class PeerCoordinates {
  /**
   * The median of this many round trips to one member is used (Ledlie et al., §4.2). It must be
   * odd.
   */
  private static final int MEDIAN_OF = 3;

  private final Vivaldi self;
  private final Map<String, Peer> others = new HashMap<>();

  /** Creates it without other members. */
  public PeerCoordinates(long seed) {
    self = new Vivaldi(seed);
  }

  private record Peer(Coordinate coordinate, long[] roundTrips) {}

  /** Returns the coordinate of this member. */
  public Coordinate self() {
    return self.coordinate();
  }

  /** Returns the coordinate from the latest answer of a member, or null if there is none. */
  public @Nullable Coordinate of(String node) {
    Peer peer = others.get(node);
    return peer == null ? null : peer.coordinate;
  }

  /** A member has answered a probe after that round trip time. */
  public void update(String node, Coordinate coordinate, long roundTripNanos) {
    if (!CoordinateSpace.has(coordinate)) {
      return;
    }
    Peer before = others.get(node);
    long[] latest = before == null ? new long[0] : before.roundTrips;
    int kept = Math.min(latest.length, MEDIAN_OF - 1);
    long[] roundTrips = Arrays.copyOfRange(latest, latest.length - kept, latest.length + 1);
    roundTrips[kept] = roundTripNanos;
    others.put(node, new Peer(coordinate, roundTrips));
    long[] sorted = roundTrips.clone();
    Arrays.sort(sorted);
    self.update(coordinate, sorted[sorted.length / 2]);
  }

  /** Removes a member. */
  public void forget(String node) {
    others.remove(node);
  }
}
