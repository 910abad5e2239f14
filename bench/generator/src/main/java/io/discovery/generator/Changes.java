package io.discovery.generator;

import io.discovery.catalog.registry.Registry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The changes that have not reached all subscribers yet, and how long the others took. Any thread.
 */
final class Changes {
  private record Change(long number, String node, long madeAt, Set<String> waiting) {}

  private final Map<String, Set<String>> subscribers = new HashMap<>();
  private final Map<String, List<Change>> pending = new HashMap<>();
  private final Map<String, List<Double>> millis = new HashMap<>();
  private long last;

  synchronized void subscribe(String service, String agent) {
    subscribers.computeIfAbsent(service, _ -> new HashSet<>()).add(agent);
  }

  /** An agent that is to be cut off holds back no change. */
  synchronized void forget(String agent) {
    subscribers.values().forEach(each -> each.remove(agent));
  }

  /** Notes a change of the service's check on that node; returns its number. */
  synchronized long begin(String service, String node) {
    Change change =
        new Change(
            ++last,
            node,
            System.nanoTime(),
            new HashSet<>(subscribers.getOrDefault(service, Set.of())));
    if (!change.waiting().isEmpty()) {
      pending.computeIfAbsent(service, _ -> new ArrayList<>()).add(change);
    }
    return last;
  }

  synchronized void seen(String service, String agent, Registry registry) {
    for (Iterator<Change> all = pending.getOrDefault(service, List.of()).iterator();
        all.hasNext(); ) {
      Change each = all.next();
      String output =
          registry
              .node(each.node())
              .map(node -> node.checks().get(service))
              .map(check -> check.value().output())
              .orElse("");
      if (!output.isEmpty()
          && Long.parseLong(output) >= each.number()
          && each.waiting().remove(agent)
          && each.waiting().isEmpty()) {
        all.remove();
        millis
            .computeIfAbsent(
                service.equals(Generator.COMMON) ? "common" : "others", _ -> new ArrayList<>())
            .add((System.nanoTime() - each.madeAt()) / 1e6);
      }
    }
  }

  /** The number of changes that began before that one and have not reached all subscribers. */
  synchronized long pendingUpTo(long number) {
    return pending.values().stream()
        .flatMap(List::stream)
        .filter(each -> each.number() <= number)
        .count();
  }

  /** Returns and forgets the durations of completed changes, ms, as a JSON object. */
  synchronized String takeMillis() {
    String json =
        "{\"common\": %s, \"others\": %s}"
            .formatted(
                millis.getOrDefault("common", List.of()), millis.getOrDefault("others", List.of()));
    millis.clear();
    return json;
  }
}
