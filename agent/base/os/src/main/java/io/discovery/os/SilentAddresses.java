package io.discovery.os;

import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The addresses that have just not answered, so that a series of requests waits for one only once.
 * Times are milliseconds of a monotonic clock. Any thread.
 */
final class SilentAddresses {
  /** How long one is tried last, ms. Short, because a peer may admit only the preferred family. */
  static final long KEPT_MILLIS = 30_000;

  /** As many as network checks run at once. Beyond it, the oldest is forgotten. */
  private static final int MAX_ADDRESSES = 256;

  private final SequencedMap<InetSocketAddress, Long> until = new LinkedHashMap<>();

  synchronized void add(InetSocketAddress address, long now) {
    until.putLast(address, now + KEPT_MILLIS);
    if (until.size() > MAX_ADDRESSES) {
      until.pollFirstEntry();
    }
  }

  /** Moves the silent addresses to the end of a list, and otherwise keeps its order. */
  synchronized void moveToEnd(List<InetSocketAddress> addresses, long now) {
    addresses.sort(Comparator.comparing(each -> until.getOrDefault(each, now) > now));
  }
}
