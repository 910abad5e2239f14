package io.discovery.localstate;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The registrations made over the API, in their stored form: services with their checks, and
 * separate checks.
 */
final class ApiRegistrations {
  private final Map<String, ServiceDefinition> services = new HashMap<>();
  private final Map<String, CheckDefinition> standalone = new HashMap<>();

  /** Id of a check to the id of the service in which it was declared. */
  private final Map<String, String> inside = new HashMap<>();

  @Nullable ServiceDefinition service(String id) {
    return services.get(id);
  }

  @Nullable CheckDefinition check(String id) {
    String serviceId = inside.get(id);
    ServiceDefinition around = serviceId == null ? null : services.get(serviceId);
    if (around == null) {
      return standalone.get(id);
    }
    for (CheckDefinition check : around.checks()) {
      if (check.id().equals(id)) {
        return check;
      }
    }
    return null;
  }

  Collection<ServiceDefinition> services() {
    return services.values();
  }

  Set<String> serviceIds() {
    return Set.copyOf(services.keySet());
  }

  Set<String> checkIds() {
    Set<String> ids = new HashSet<>(standalone.keySet());
    ids.addAll(inside.keySet());
    return ids;
  }

  /**
   * Registers a service. The checks in the service that it replaces are kept unless {@code
   * replaceChecks} is true.
   */
  void register(ServiceDefinition given, boolean replaceChecks, StepContext step) {
    String id = given.service().id();
    for (CheckDefinition check : given.checks()) {
      if (!id.equals(inside.get(check.id()))) {
        deregisterCheck(check.id(), step);
      }
    }
    List<CheckDefinition> checks = new ArrayList<>(given.checks());
    ServiceDefinition old = services.get(id);
    if (replaceChecks) {
      dropStandaloneOf(id, step);
    } else if (old != null) {
      Set<String> named = new HashSet<>();
      given.checks().forEach(check -> named.add(check.id()));
      old.checks().stream().filter(check -> !named.contains(check.id())).forEach(checks::add);
    }
    put(new ServiceDefinition(given.service(), checks), step);
  }

  private void put(ServiceDefinition definition, StepContext step) {
    String id = definition.service().id();
    forgetInside(services.put(id, definition), step);
    for (CheckDefinition check : definition.checks()) {
      inside.put(check.id(), id);
      step.touchedChecks.add(check.id());
    }
    step.touchedServices.add(id);
    step.store(new Output.Storing.PutService(definition));
  }

  private void forgetInside(@Nullable ServiceDefinition definition, StepContext step) {
    if (definition != null) {
      for (CheckDefinition check : definition.checks()) {
        inside.remove(check.id());
        step.touchedChecks.add(check.id());
      }
    }
  }

  void register(CheckDefinition check, StepContext step) {
    if (inside.containsKey(check.id())) {
      deregisterCheck(check.id(), step);
    }
    standalone.put(check.id(), check);
    step.touchedChecks.add(check.id());
    step.store(new Output.Storing.PutCheck(check));
  }

  /** Deletes a service with the checks in it and, with {@code all}, all other checks of it. */
  void deregisterService(String id, boolean all, StepContext step) {
    ServiceDefinition old = services.remove(id);
    if (old != null) {
      forgetInside(old, step);
      step.touchedServices.add(id);
      step.store(new Output.Storing.DropService(id));
    }
    if (all) {
      dropStandaloneOf(id, step);
    }
  }

  private void dropStandaloneOf(String serviceId, StepContext step) {
    List<String> ids = new ArrayList<>();
    for (CheckDefinition check : standalone.values()) {
      if (check.serviceId().equals(serviceId)) {
        ids.add(check.id());
      }
    }
    ids.sort(null);
    ids.forEach(id -> deregisterCheck(id, step));
  }

  /** Deletes a check, in a service or separate; does nothing if it is unknown. */
  void deregisterCheck(String id, StepContext step) {
    if (standalone.remove(id) != null) {
      step.touchedChecks.add(id);
      step.store(new Output.Storing.DropCheck(id));
    }
    String serviceId = inside.get(id);
    ServiceDefinition around = serviceId == null ? null : services.get(serviceId);
    if (around != null) {
      List<CheckDefinition> rest = new ArrayList<>(around.checks());
      rest.removeIf(check -> check.id().equals(id));
      put(new ServiceDefinition(around.service(), rest), step);
    }
  }
}
