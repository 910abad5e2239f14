package io.discovery.notify.core;

import java.util.List;
import java.util.Map;

/** Collects failures that begin at about the same time, so that they get one message. */
final class Batch {
  private Batch() {}

  /**
   * Returns the failures to report now. The first one waits for those that followed it within the
   * hold time, until each has lasted that long. So a restart beside a real failure is not reported.
   *
   * @param since when each unreported failure began
   * @param wait how long a failure must last
   */
  static <K> List<K> due(long now, Map<K, Long> since, long wait, Timing timing) {
    long first = since.values().stream().mapToLong(Long::longValue).min().orElse(now);
    boolean waits =
        since.values().stream()
            .anyMatch(each -> each - first <= timing.hold() && now - each < wait);
    return waits
        ? List.of()
        : since.entrySet().stream()
            .filter(each -> now - each.getValue() >= wait)
            .map(Map.Entry::getKey)
            .limit(Decisions.MAX_MEMBERS)
            .toList();
  }
}
