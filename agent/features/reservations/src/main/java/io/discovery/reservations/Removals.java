package io.discovery.reservations;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which refused instances leave the catalog. Times are monotonic, ns. One thread. */
final class Removals {
  /** Puppet writes one file after the other, and the next policy may allow the instance. */
  static final Duration DELAY = Duration.ofSeconds(10);

  private final Map<InstanceKey, Long> refusedSince = new HashMap<>();

  /**
   * Returns the instances to remove now. A misspelled role refuses all instances, so a service
   * loses one only while DNS has an instance that a policy selects. Instances on servers and
   * external ones are allowed with any role, and prove nothing.
   */
  List<Survey.Finding> due(List<Survey.Finding> findings, Registry registry, long now) {
    Set<InstanceKey> allowed = keys(findings, Survey.Finding::isSelected);
    Set<InstanceKey> refused = keys(findings, each -> each.verdict() == Survey.Verdict.REFUSED);
    refusedSince.keySet().retainAll(refused);
    refused.forEach(key -> refusedSince.putIfAbsent(key, now));
    Map<String, Boolean> served = new HashMap<>();
    return findings.stream()
        .filter(each -> now - refusedSince.getOrDefault(each.key(), now) >= DELAY.toNanos())
        .filter(each ->
            served.computeIfAbsent(
                each.service(), name -> anyServes(registry.instances(name), allowed)))
        .toList();
  }

  private static boolean anyServes(List<Instance> instances, Set<InstanceKey> allowed) {
    return instances.stream()
        .filter(
            each -> each.status() == CheckStatus.PASSING && !InstanceSelection.isOutOfService(each))
        .anyMatch(each ->
            allowed.contains(
                new InstanceKey(
                    FoldedNames.fold(each.node().value().name()), each.service().value().id())));
  }

  private static Set<InstanceKey> keys(
      List<Survey.Finding> findings, Predicate<Survey.Finding> filter) {
    return findings.stream().filter(filter).map(Survey.Finding::key).collect(Collectors.toSet());
  }
}
