package io.discovery.fleet.part;

import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.registry.Registry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The lookups that one agent has reported. Times are seconds since the epoch on its clock.
 *
 * @param since its first report; 0 before that
 * @param dropped when a lookup was last lost to a limit; 0 if not within {@link #KEPT}
 */
public record LookupHistory(List<LastLookup> all, long since, long dropped) {
  /** Longer than a month, so that a monthly job stays listed. */
  public static final Duration KEPT = Duration.ofDays(35);

  static final LookupHistory NONE = new LookupHistory(List.of(), 0, 0);

  /** About 7,000 lookups, for a Puppet server that asks for many machines. */
  static final int MAX_BYTES = 1 << 20;

  /** Names of services that this registry lacks; clients can invent any number of them. */
  static final int MAX_UNKNOWN = 256;

  public LookupHistory {
    all = List.copyOf(all);
  }

  /**
   * Adds a report. Beyond {@code room} bytes, the oldest lookups are dropped, unknown names first.
   */
  LookupHistory plus(FleetCommands.ReportLookups report, Registry registry, long room) {
    long now = report.sentAt();
    long oldest = now - KEPT.toSeconds();
    Map<ServiceLookup, Long> times = new LinkedHashMap<>();
    for (List<LastLookup> part : List.of(all, report.lookups())) {
      for (LastLookup each : part) {
        if (each.time() >= oldest) {
          // A time in the future is from before a correction of the clock, and would never expire.
          times.merge(each.lookup(), Math.min(each.time(), now), Math::max);
        }
      }
    }
    List<LastLookup> merged = new ArrayList<>();
    times.forEach((lookup, time) -> merged.add(new LastLookup(lookup, time)));
    merged.sort((a, b) -> Long.compare(b.time(), a.time()));
    List<LastLookup> kept = within(Math.min(room, MAX_BYTES), merged, registry);
    boolean loses = report.incomplete() || kept.size() < merged.size();
    long earlier = dropped < oldest ? 0 : Math.min(dropped, now);
    return new LookupHistory(kept, since == 0 ? now : Math.min(since, now), loses ? now : earlier);
  }

  private static List<LastLookup> within(
      long room, List<LastLookup> newestFirst, Registry registry) {
    List<LastLookup> ranked = new ArrayList<>();
    List<LastLookup> unknown = new ArrayList<>();
    Set<String> unknownNames = new HashSet<>();
    for (LastLookup each : newestFirst) {
      String service = each.lookup().service();
      if (registry.services().containsKey(service)) {
        ranked.add(each);
      } else if (unknownNames.size() < MAX_UNKNOWN || unknownNames.contains(service)) {
        unknownNames.add(service);
        unknown.add(each);
      }
    }
    ranked.addAll(unknown);
    long excess = bytes(ranked) - room;
    while (excess > 0 && !ranked.isEmpty()) {
      excess -= ranked.removeLast().bytes();
    }
    return ranked;
  }

  static long bytes(List<LastLookup> lookups) {
    long bytes = 0;
    for (LastLookup each : lookups) {
      bytes += each.bytes();
    }
    return bytes;
  }
}
