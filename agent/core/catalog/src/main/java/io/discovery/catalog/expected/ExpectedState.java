package io.discovery.catalog.expected;

import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The record of expected instances. The keys are folded names. Read it with {@code Expectations}.
 *
 * @param plans of registered nodes, so the size of the registry limits them
 * @param absences those of a reinstalled machine may still be registered
 * @param byService the keys of the absences
 * @param bytes approximate memory of the absences
 * @param index last change of an absence or a removal
 */
public record ExpectedState(
    PSortedMap<String, MachinePlan> plans,
    PSortedMap<InstanceKey, Absence> absences,
    PSortedMap<String, PSortedSet<InstanceKey>> byService,
    PSortedMap<InstanceKey, Removal> removals,
    long bytes,
    long index) {
  public static final ExpectedState EMPTY =
      new ExpectedState(
          TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0, 0);

  /** Most memory of the absences: some 10,000 usual instances, bytes. */
  public static final long MAX_BYTES = 16L << 20;

  /** Most removals: as many as there can be absences. */
  public static final int MAX_REMOVALS = 10_000;

  /** Only the restore of a state that no server has saved can cause that. */
  public boolean isOverLimit() {
    return bytes > MAX_BYTES || removals.size() > MAX_REMOVALS;
  }

  public ExpectedState at(long changed) {
    return new ExpectedState(plans, absences, byService, removals, bytes, changed);
  }

  /** Only the absences that a reader may see. */
  public ExpectedState filtered(BiPredicate<AclRule.Resource, String> visible) {
    ExpectedState kept = EMPTY;
    for (Absence each : absences.values()) {
      if (visible.test(AclRule.Resource.NODE, each.key().node())
          && visible.test(AclRule.Resource.SERVICE, each.service().name())) {
        kept = kept.plus(each);
      }
    }
    return kept;
  }

  /** Only the absences of a service. */
  public ExpectedState ofService(String service) {
    ExpectedState kept = EMPTY;
    for (Absence each : absencesOf(service)) {
      kept = kept.plus(each);
    }
    return kept;
  }

  /** The same record, in which no removal of these services is unreported. */
  public ExpectedState settled(Set<String> services) {
    ExpectedState next = this;
    for (Removal each : removals.values()) {
      if (each.unreported() && services.contains(FoldedNames.fold(each.service()))) {
        next = next.plus(each.settled());
      }
    }
    return next;
  }

  /** The cluster time at which the next entry expires; {@link Long#MAX_VALUE} without any. */
  public long nextExpiry() {
    return LongStream.concat(
            absences.values().stream().mapToLong(Absence::untilMillis),
            removals.values().stream().mapToLong(each -> each.millis() + Removal.KEPT_MILLIS))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  public MachinePlan plan(String node) {
    return plans.getOrDefault(FoldedNames.fold(node), MachinePlan.NONE);
  }

  public List<Absence> absencesOn(String node) {
    return onNode(absences, node);
  }

  /** Stops at the first one, because a full record asks once for each absence that it ends. */
  public boolean hasDeclaredAbsence(String node) {
    String folded = FoldedNames.fold(node);
    Map.Entry<InstanceKey, Absence> each = absences.ceilingEntry(new InstanceKey(folded, ""));
    while (each != null && each.getKey().node().equals(folded)) {
      if (each.getValue().declared()) {
        return true;
      }
      each = absences.higherEntry(each.getKey());
    }
    return false;
  }

  public List<Absence> absencesOf(String service) {
    PSortedSet<InstanceKey> keys = byService.get(FoldedNames.fold(service));
    return keys == null
        ? List.of()
        : keys.stream()
            .map(key -> Invariant.present(absences.get(key), "absence of a service"))
            .toList();
  }

  public List<Removal> removalsOn(String node) {
    return onNode(removals, node);
  }

  private static <T> List<T> onNode(PSortedMap<InstanceKey, T> all, String node) {
    String folded = FoldedNames.fold(node);
    List<T> found = new ArrayList<>();
    Map.Entry<InstanceKey, T> each = all.ceilingEntry(new InstanceKey(folded, ""));
    while (each != null && each.getKey().node().equals(folded)) {
      found.add(each.getValue());
      each = all.higherEntry(each.getKey());
    }
    return found;
  }

  public ExpectedState with(String node, MachinePlan plan) {
    if (plan.equals(plan(node))) {
      return this;
    }
    String key = FoldedNames.fold(node);
    return new ExpectedState(
        plan.equals(MachinePlan.NONE) ? plans.minus(key) : plans.plus(key, plan),
        absences,
        byService,
        removals,
        bytes,
        index);
  }

  public ExpectedState plus(Absence added) {
    InstanceKey key = added.key();
    ExpectedState rest = withoutAbsence(key);
    String service = FoldedNames.fold(added.service().name());
    PSortedSet<InstanceKey> keys = rest.byService.getOrDefault(service, TreePSet.empty());
    return new ExpectedState(
        plans,
        absences.plus(key, added),
        rest.byService.plus(service, keys.plus(key)),
        removals,
        rest.bytes + added.bytes(),
        index);
  }

  public ExpectedState withoutAbsence(InstanceKey key) {
    Absence old = absences.get(key);
    if (old == null) {
      return this;
    }
    String service = FoldedNames.fold(old.service().name());
    PSortedSet<InstanceKey> keys = byService.getOrDefault(service, TreePSet.empty()).minus(key);
    return new ExpectedState(
        plans,
        absences.minus(key),
        keys.isEmpty() ? byService.minus(service) : byService.plus(service, keys),
        removals,
        bytes - old.bytes(),
        index);
  }

  public ExpectedState plus(Removal added) {
    return new ExpectedState(
        plans, absences, byService, removals.plus(added.key(), added), bytes, index);
  }

  public ExpectedState withoutRemoval(InstanceKey key) {
    return removals.containsKey(key)
        ? new ExpectedState(plans, absences, byService, removals.minus(key), bytes, index)
        : this;
  }
}
