package io.discovery.catalog;

import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the record of expected instances, which only servers have. Lists are ordered by node and
 * id. No absence or removal that it returns is of a registered instance.
 */
public final class Expectations {
  private Expectations() {}

  /** All absent instances. */
  public static List<Absence> absent(Snapshot state) {
    return shown(state, state.expected().absences().values());
  }

  /** The absent instances of a service. */
  public static List<Absence> absent(Snapshot state, String service) {
    return shown(state, state.expected().absencesOf(service));
  }

  /** The absent instances of a machine. */
  public static List<Absence> absentOn(Snapshot state, String node) {
    return shown(state, state.expected().absencesOn(node));
  }

  private static List<Absence> shown(Snapshot state, Collection<Absence> all) {
    return all.isEmpty()
        ? List.of()
        : all.stream().filter(each -> each.declared() && !isRegistered(state, each.key())).toList();
  }

  /** The registered and the absent instances of a service. */
  public static List<Instance> instances(Snapshot state, String service) {
    return Stream.concat(
            state.registry().instances(service).stream(),
            absent(state, service).stream().map(Absence::instance))
        .sorted(
            Comparator.comparing(each ->
                new InstanceKey(
                    FoldedNames.fold(each.node().value().name()), each.service().value().id())))
        .toList();
  }

  /** The instances that the restart budget of a service counts as stopped, declared or not. */
  public static List<Absence> stopped(Snapshot state, String service) {
    return counted(state, state.expected().absencesOf(service));
  }

  /** The same for the instances of a machine. */
  public static List<Absence> stoppedOn(Snapshot state, String node) {
    return counted(state, state.expected().absencesOn(node));
  }

  private static List<Absence> counted(Snapshot state, List<Absence> all) {
    return all.stream()
        .filter(each ->
            each.stopped() && state.clusterTime() - each.sinceMillis() < Absence.STOPPED_MILLIS)
        .toList();
  }

  /**
   * Why an instance is no longer expected; null if it never was, or if that is over a day ago.
   *
   * @param serviceId empty for the machine itself
   */
  public static @Nullable Removal removal(Snapshot state, String node, String serviceId) {
    InstanceKey key = new InstanceKey(FoldedNames.fold(node), serviceId);
    return isRegistered(state, key) ? null : state.expected().removals().get(key);
  }

  /** The removals of a service's instances. Looks at all removals. */
  public static List<Removal> removals(Snapshot state, String service) {
    return state.expected().removals().values().stream()
        .filter(
            each -> each.service().equalsIgnoreCase(service) && !isRegistered(state, each.key()))
        .toList();
  }

  /** The removals of a machine and its instances. */
  public static List<Removal> removalsOn(Snapshot state, String node) {
    return state.expected().removalsOn(node).stream()
        .filter(each -> !isRegistered(state, each.key()))
        .toList();
  }

  static boolean isRegistered(Snapshot state, InstanceKey key) {
    NodeEntry node = state.registry().nodes().get(key.node());
    return node != null
        && (key.serviceId().isEmpty() || node.services().containsKey(key.serviceId()));
  }
}
