package io.discovery.acceptance.faults;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Packet loss between agents.
 *
 * @param percent lost packets by direction; directions without an entry lose none
 */
record Losses(Map<Link, Integer> percent) {
  static final int ALL = 100;

  static final Losses NONE = new Losses(Map.of());

  /** The direction from the agent of one slot to that of another. */
  record Link(int from, int to) {}

  Losses {
    percent = Map.copyOf(percent);
  }

  /** Returns the percentage of packets lost in a direction. */
  private interface Share {
    int of(int from, int to);
  }

  private static Losses everywhere(int slots, Share share) {
    Map<Link, Integer> percent = new HashMap<>();
    for (int from = 1; from <= slots; from++) {
      for (int to = 1; to <= slots; to++) {
        int lost = from == to ? 0 : share.of(from, to);
        if (lost > 0) {
          percent.put(new Link(from, to), lost);
        }
      }
    }
    return new Losses(percent);
  }

  /** Only agents of the same group reach each other. Groups may overlap. */
  static Losses between(int slots, Collection<List<Integer>> groups) {
    return everywhere(
        slots,
        (from, to) ->
            groups.stream().anyMatch(group -> group.contains(from) && group.contains(to))
                ? 0
                : ALL);
  }

  /** Drops all packets to an agent; its own packets arrive. */
  static Losses to(int slots, int target) {
    return everywhere(slots, (_, to) -> to == target ? ALL : 0);
  }

  /** Drops this percentage of the packets from an agent, which receives everything. */
  static Losses from(int slots, int sender, int share) {
    return everywhere(slots, (from, _) -> from == sender ? share : 0);
  }

  /** Drops this percentage of packets in all directions, at random. */
  static Losses of(int slots, int share) {
    return everywhere(slots, (_, _) -> share);
  }
}
