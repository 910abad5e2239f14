package io.discovery.agent.risks;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tells which names have been in a changing set without a break. Belongs to one thread. */
final class Lasting {
  private final Map<String, Long> since = new TreeMap<>();

  /** Takes the present names, and returns those that have been present for that long, sorted. */
  List<String> step(long now, Collection<String> present, long nanos) {
    since.keySet().retainAll(Set.copyOf(present));
    present.forEach(each -> since.putIfAbsent(each, now));
    return since.entrySet().stream()
        .filter(each -> now - each.getValue() >= nanos)
        .map(Map.Entry::getKey)
        .toList();
  }
}
