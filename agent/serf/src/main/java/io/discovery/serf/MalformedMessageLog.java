package io.discovery.serf;

import io.discovery.gossip.message.Endpoint;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Logs messages that cannot be decoded, with their senders. A sender of many such messages cannot
 * fill the log. Only the gossip thread adds messages.
 */
final class MalformedMessageLog {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  /**
   * Limit of addresses that are counted. Beyond it nothing is logged about others before {@link
   * #RESET_NANOS} have passed.
   */
  private static final int MAX_ADDRESSES = 64;

  private static final long RESET_NANOS = 3_600_000_000_000L;

  /** Twice the interval in which a cluster tries to reach a failed member, ns. */
  private static final long RECENT_NANOS = 60_000_000_000L;

  private final Map<InetAddress, Long> lastAt = new ConcurrentHashMap<>();
  private final Map<InetAddress, Long> times = new HashMap<>();
  private long since = System.nanoTime();

  /** Records that this member and another one cannot read each other's messages. */
  void remember(Endpoint other) {
    if (lastAt.size() >= MAX_ADDRESSES) {
      lastAt.clear();
    }
    lastAt.put(other.address(), System.nanoTime());
  }

  /** Returns the addresses that were recorded lately. Any thread. */
  List<String> recentSenders(long now) {
    return lastAt.entrySet().stream()
        .filter(each -> now - each.getValue() < RECENT_NANOS)
        .map(each -> each.getKey().getHostAddress())
        .sorted()
        .toList();
  }

  /**
   * Adds a malformed message. The first, the 16th, the 256th and so on of an address are logged.
   */
  void add(Endpoint from, String what, String why) {
    if (times.size() == MAX_ADDRESSES && !times.containsKey(from.address())) {
      if (System.nanoTime() - since < RESET_NANOS) {
        return;
      }
      times.clear();

      since = System.nanoTime();
    }
    remember(from);
    long number = times.merge(from.address(), 1L, Long::sum);
    if (Long.bitCount(number) == 1 && Long.numberOfTrailingZeros(number) % 4 == 0) {
      LOG.log(
          System.Logger.Level.WARNING,
          ("gossip %s dropped from=%s times=%d: %s. If the sender is one of your agents, its gossip"
               + " key may be wrong or missing: compare \"encrypt\" on both agents, or look in the"
               + " sender's log for a failure to fetch the key from the servers")
              .formatted(what, from, number, why));
    }
  }
}
