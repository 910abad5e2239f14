package io.discovery.fleet;

import io.discovery.backend.RecentLookups;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.fleet.part.LastLookup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The lookups that the servers lack. A new one is due at once, a repeated one after {@link
 * #REFRESH}. Belongs to the {@link Reporter}; {@code nanos} is the monotonic clock, {@code seconds}
 * the wall clock.
 */
final class LookupReports {
  /** 5,000 busy machines then write six log entries a second. */
  static final Duration REFRESH = Duration.ofMinutes(15);

  /** More than the servers keep of one machine. */
  private static final int MAX_LOOKUPS = 8192;

  /** After a burst of reports, one is sent in this time, however many names clients invent. */
  private static final Duration SPACING = Duration.ofSeconds(30);

  private static final int BURST = 10;

  private final String node;
  private final String datacenter;

  /** The last time of each, in seconds. */
  private final Map<ServiceLookup, Long> unsent = new LinkedHashMap<>();

  /** The times that the servers have. */
  private final Map<ServiceLookup, Long> sent = new HashMap<>();

  private boolean incomplete;
  private boolean announced;
  private long refreshAt;

  /** When a whole burst is allowed again. */
  private long restedAt;

  LookupReports(String node, String datacenter) {
    this.node = node;
    this.datacenter = datacenter;
  }

  void collect(RecentLookups recent, long seconds) {
    if (!recent.collect(each -> add(each, seconds))) {
      incomplete = true;
    }
  }

  private void add(ServiceLookup of, long seconds) {
    ServiceLookup lookup =
        of.datacenter().equalsIgnoreCase(datacenter)
            ? new ServiceLookup(of.service(), "", of.via(), of.client())
            : of;
    if (unsent.size() < MAX_LOOKUPS || unsent.containsKey(lookup)) {
      unsent.put(lookup, seconds);
    } else {
      incomplete = true;
    }
  }

  /**
   * The report that is due; null if none is.
   *
   * @param stopping whether the agent waits to stop, which only a new lookup justifies
   */
  FleetCommands.@Nullable ReportLookups due(long nanos, long seconds, boolean stopping) {
    boolean isNew = hasNew();
    boolean wanted = isNew || !announced || (nanos >= refreshAt && !unsent.isEmpty());
    boolean allowed = restedAt - nanos < BURST * SPACING.toNanos();
    if (!(stopping ? isNew : wanted && allowed)) {
      return null;
    }
    List<LastLookup> all = new ArrayList<>();
    unsent.forEach((lookup, time) -> all.add(new LastLookup(lookup, time)));
    return new FleetCommands.ReportLookups(node, all, incomplete, seconds);
  }

  /** A lookup after a long pause counts as new, so that a restart does not lose a nightly job's. */
  private boolean hasNew() {
    for (Map.Entry<ServiceLookup, Long> each : unsent.entrySet()) {
      Long known = sent.get(each.getKey());
      if (known == null || each.getValue() - known > 2 * REFRESH.toSeconds()) {
        return true;
      }
    }
    return false;
  }

  void accepted(FleetCommands.ReportLookups report, long nanos) {
    if (sent.size() >= MAX_LOOKUPS) {
      sent.clear();
    }
    for (LastLookup each : report.lookups()) {
      sent.put(each.lookup(), each.time());
      Long newest = unsent.remove(each.lookup());
      if (newest != null && newest != each.time()) {
        // At the end, so that busy lookups cannot fill every report.
        unsent.put(each.lookup(), newest);
      }
    }
    announced = true;
    incomplete &= !report.incomplete();
    restedAt = Math.max(restedAt, nanos) + SPACING.toNanos();
    if (report.lookups().size() < FleetCommands.ReportLookups.MAX_LOOKUPS) {
      refreshAt = nanos + REFRESH.toNanos();
    }
  }

  /** Treats every lookup as new again. */
  void repeat() {
    announced = false;
    sent.clear();
  }
}
