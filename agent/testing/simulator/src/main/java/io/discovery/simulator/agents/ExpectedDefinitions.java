package io.discovery.simulator.agents;

import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The services that should be declared on one machine, according to the documented rules: a file
 * takes precedence over the API and deletes its registration; if the API removes a service of a
 * file, the service returns with the next process, a reload or a change of the file. This model
 * does not depend on how the agent implements the rules.
 */
final class ExpectedDefinitions {
  private SortedMap<String, ServiceDefinition> files = new TreeMap<>();
  private final SortedMap<String, ServiceDefinition> registered = new TreeMap<>();
  private final Set<String> hidden = new HashSet<>();
  private boolean filesRead;
  private boolean storeRead;

  /**
   * A new process starts.
   *
   * @param stored the registrations of the API on disk
   * @param unsure ids whose last change was not confirmed as durable; for these, the disk decides
   */
  void processStarted(Map<String, ServiceDefinition> stored, Set<String> unsure) {
    for (String id : unsure) {
      ServiceDefinition found = stored.get(id);
      if (found == null) {
        registered.remove(id);
      } else {
        registered.put(id, found);
      }
    }
    files = new TreeMap<>();
    hidden.clear();
    filesRead = false;
    storeRead = false;
  }

  /** The process has read the stored registrations. Returns the ids that files take over. */
  Set<String> storeRead() {
    storeRead = true;
    return takenOver();
  }

  /** The process has read these files. Returns the ids that they take over from the API. */
  Set<String> filesRead(SortedMap<String, ServiceDefinition> now) {
    hidden.removeIf(id -> !now.containsKey(id) || !now.get(id).equals(files.get(id)));
    files = new TreeMap<>(now);
    filesRead = true;
    return takenOver();
  }

  private Set<String> takenOver() {
    Set<String> taken = new HashSet<>();
    if (storeRead) {
      taken.addAll(files.keySet());
      taken.retainAll(registered.keySet());
      registered.keySet().removeAll(taken);
    }
    return taken;
  }

  /** A user registers a service through the API. Returns whether that is allowed. */
  boolean register(ServiceDefinition definition) {
    String id = definition.service().id();
    boolean allowed = !files.containsKey(id);
    if (allowed) {
      registered.put(id, definition);
    }
    return allowed;
  }

  /** A user deregisters a service through the API. Returns whether it exists. */
  boolean deregister(String id) {
    boolean known = service(id) != null;
    if (known && files.containsKey(id)) {
      hidden.add(id);
    }
    registered.remove(id);
    return known;
  }

  /** A user has requested a reload. */
  void reloaded() {
    hidden.clear();
  }

  /** The current declaration of the service, or null. */
  @Nullable Service service(String id) {
    ServiceDefinition definition = definition(id);
    return definition == null ? null : definition.service();
  }

  private @Nullable ServiceDefinition definition(String id) {
    ServiceDefinition file = files.get(id);
    if (file == null) {
      return registered.get(id);
    }
    return hidden.contains(id) ? null : file;
  }

  /** The ids of the checks that are declared with a service. */
  Set<String> checksOf(String id) {
    ServiceDefinition definition = definition(id);
    return definition == null
        ? Set.of()
        : definition.checks().stream().map(CheckDefinition::id).collect(Collectors.toSet());
  }

  /** Whether the agent can determine that the service is not declared. */
  boolean isUndeclared(String id) {
    return filesRead && storeRead && service(id) == null;
  }

  /** All declared services, by id. */
  SortedMap<String, Service> services() {
    Set<String> ids = new HashSet<>(files.keySet());
    ids.addAll(registered.keySet());
    SortedMap<String, Service> all = new TreeMap<>();
    for (String id : ids) {
      Service service = service(id);
      if (service != null) {
        all.put(id, service);
      }
    }
    return all;
  }
}
