package io.discovery.localstate;

import io.discovery.catalog.registry.Service;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The declared services, which of them may already be registered, and their checks. */
final class Services {
  private final Map<String, Service> declared = new HashMap<>();

  /** Declared services that wait for a check before they are registered. */
  private final Set<String> settling = new TreeSet<>();

  /** Id of a service, declared or not, to the ids of its declared checks. */
  private final Map<String, Set<String>> checksByService = new HashMap<>();

  /** Id of a declared check to the id of its service. */
  private final Map<String, String> serviceByCheck = new HashMap<>();

  @Nullable Service get(String id) {
    return declared.get(id);
  }

  boolean has(String id) {
    return declared.containsKey(id);
  }

  Iterable<String> ids() {
    return declared.keySet();
  }

  /** The service, or null if it may not be registered yet. */
  @Nullable Service settled(String id) {
    return settling.contains(id) ? null : declared.get(id);
  }

  boolean isSettling(String id) {
    return settling.contains(id);
  }

  Set<String> settling() {
    return Set.copyOf(settling);
  }

  void put(Service service) {
    declared.put(service.id(), service);
  }

  void remove(String id) {
    declared.remove(id);
    settling.remove(id);
  }

  void settle(String id) {
    settling.remove(id);
  }

  void unsettle(String id) {
    settling.add(id);
  }

  /** Ids of the declared checks of a service; for the empty id those of the node. */
  Set<String> checksOf(String serviceId) {
    return checksByService.getOrDefault(serviceId, Collections.emptySet());
  }

  /**
   * Assigns a check to a service, or to the node if {@code serviceId} is empty. Null means that the
   * check is no longer declared.
   */
  void assign(String checkId, @Nullable String serviceId) {
    String old =
        serviceId == null ? serviceByCheck.remove(checkId) : serviceByCheck.put(checkId, serviceId);
    if (old != null && !old.equals(serviceId)) {
      checksByService.computeIfPresent(
          old, (_, ids) -> ids.remove(checkId) && ids.isEmpty() ? null : ids);
    }
    if (serviceId != null) {
      checksByService.computeIfAbsent(serviceId, _ -> new TreeSet<>()).add(checkId);
    }
  }
}
