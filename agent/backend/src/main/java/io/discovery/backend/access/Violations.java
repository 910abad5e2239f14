package io.discovery.backend.access;

import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The clients that lacked a permission, whether they were denied or tolerated. Any thread. */
final class Violations {
  /** Pairs of client and permission that are named; further ones are counted together. */
  private static final int MAX_NAMED = 256;

  /** Pairs in the summary. */
  private static final int MAX_SHOWN = 5;

  /** Shortest time between two reports of the same pair, ms. */
  private static final long REPORT_MILLIS = 600_000;

  /** Time after which a pair is forgotten, ms: longer than the interval of nightly jobs. */
  private static final long KEEP_MILLIS = 26 * 3_600_000L;

  record Key(String client, String permission, boolean tolerated) {}

  private static final Key OTHERS_DENIED = new Key("other clients", "other permissions", false);
  private static final Key OTHERS_TOLERATED = new Key("other clients", "other permissions", true);

  private static final class Count {
    long total;
    long lastAt;
    long reportAt;
  }

  private final SequencedMap<Key, Count> counts = new LinkedHashMap<>();
  private final System.Logger log;

  Violations(System.Logger log) {
    this.log = log;
  }

  /** Counts a violation; returns whether it was logged. */
  boolean add(String client, String permission, boolean tolerated, String details, long now) {
    return add(new Key(client, permission, tolerated), details, now);
  }

  /** The same; it allocates nothing between two reports of a pair. */
  synchronized boolean add(Key pair, String details, long now) {
    Count count = counts.get(counted(pair));
    if (count == null || now >= count.reportAt) {
      forget(now);
    }
    Key key = counted(pair);
    count = counts.computeIfAbsent(key, _ -> new Count());
    counts.putLast(key, count);
    count.total++;
    count.lastAt = now;
    if (now < count.reportAt) {
      return false;
    }
    count.reportAt = now + REPORT_MILLIS;
    String event =
        key.tolerated() ? "access allowed only because access.mode is permissive" : "access denied";
    log.log(System.Logger.Level.WARNING, event + " count=" + count.total + ": " + details);
    return true;
  }

  private Key counted(Key pair) {
    if (counts.size() < MAX_NAMED || counts.containsKey(pair)) {
      return pair;
    }
    return pair.tolerated() ? OTHERS_TOLERATED : OTHERS_DENIED;
  }

  private void forget(long now) {
    while (!counts.isEmpty() && now - counts.firstEntry().getValue().lastAt > KEEP_MILLIS) {
      counts.pollFirstEntry();
    }
  }

  /** Whether a violation of that client is still remembered. */
  synchronized boolean has(String client, long now) {
    forget(now);
    return counts.keySet().stream().anyMatch(key -> key.client().equals(client));
  }

  /** Names the latest tolerated clients; empty if there are none. */
  synchronized String tolerated(long now) {
    forget(now);
    List<String> all = new ArrayList<>();
    counts
        .reversed()
        .forEach((key, count) -> {
          if (key.tolerated()) {
            all.add("%s (%s, %d times)".formatted(key.client(), key.permission(), count.total));
          }
        });
    return all.size() <= MAX_SHOWN
        ? String.join(", ", all)
        : String.join(", ", all.subList(0, MAX_SHOWN))
            + " and "
            + (all.size() - MAX_SHOWN)
            + " more";
  }

  synchronized void collect(MetricValues values) {
    counts.forEach((key, count) ->
        values.add(
            key.tolerated() ? Metric.ACCESS_TOLERATED : Metric.ACCESS_DENIED,
            count.total,
            key.client(),
            key.permission()));
  }
}
