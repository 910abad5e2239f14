package io.discovery.rolling;

import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.ServiceReport;
import io.discovery.rolling.core.InstanceHealth;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds this machine's instances by their ids; {@link DeclaredInstance} judges each. Blocks; one
 * thread.
 */
final class LocalHealth {
  private final AgentParts agent;
  private final Scheduler scheduler;

  /** The names of the instances that were asked for, by which they are found once they are gone. */
  private final Map<String, String> names = new HashMap<>();

  LocalHealth(AgentParts agent, Scheduler scheduler) {
    this.agent = agent;
    this.scheduler = scheduler;
  }

  /** The health of an instance, or of {@link InstanceHealth#NODE}; null if it is not declared. */
  @Nullable InstanceHealth of(String id) {
    // Read first, so that a result is never taken for newer than it is.
    long now = scheduler.nanos();
    DeclaredInstance instance = declared(id);
    if (instance == null) {
      return deregistered(id);
    }
    if (!id.equals(InstanceHealth.NODE)) {
      names.put(id, instance.declared().service().name());
    }
    return instance.health(now);
  }

  /** The ids of the instances whose checks pass, and have not failed recently. */
  List<String> stable() {
    return agent.local().view().services().keySet().stream().filter(this::isStable).toList();
  }

  private boolean isStable(String id) {
    DeclaredInstance instance = declared(id);
    return instance != null && instance.isStable(scheduler.millis());
  }

  /**
   * An instance that its file still declares was not removed, but has been critical for too long.
   */
  private @Nullable InstanceHealth deregistered(String id) {
    String name = names.get(id);
    if (name != null
        && report(name).gone().stream()
            .anyMatch(it -> it.service().id().equals(id) && it.overridden())) {
      return new InstanceHealth(
          Long.MAX_VALUE,
          Long.MAX_VALUE,
          CheckStatus.CRITICAL,
          CheckStatus.CRITICAL,
          id + " is deregistered");
    }
    names.remove(id);
    return null;
  }

  /** Forgets the instances, once the machine has no turn. */
  void clear() {
    names.clear();
  }

  /** The statuses of these instances and of the machine. */
  Map<String, CheckStatus> statuses(List<String> ids) {
    Map<String, CheckStatus> statuses = new TreeMap<>();
    for (String id : Stream.concat(ids.stream(), Stream.of(InstanceHealth.NODE)).toList()) {
      InstanceHealth health = of(id);
      if (health != null) {
        statuses.put(id, health.status());
      }
    }
    return statuses;
  }

  /** See {@link DeclaredInstance#isBeingRegistered}. */
  boolean isBeingRegistered(String id) {
    DeclaredInstance instance = declared(id);
    return instance != null && instance.isBeingRegistered();
  }

  /** See {@link DeclaredInstance#served}. */
  boolean served(String id, Duration ago) {
    DeclaredInstance instance = declared(id);
    return instance != null && instance.served(ago);
  }

  /** The report of any instance also has the checks of the machine. */
  private @Nullable DeclaredInstance declared(String id) {
    Map<String, Service> services = agent.local().view().services();
    Service service =
        id.equals(InstanceHealth.NODE)
            ? services.values().stream().findFirst().orElse(null)
            : services.get(id);
    if (service == null) {
      return null;
    }
    return report(service.name()).declared().stream()
        .filter(each -> each.service().id().equals(service.id()))
        .findFirst()
        .map(each -> new DeclaredInstance(agent, id, each))
        .orElse(null);
  }

  private ServiceReport report(String service) {
    return agent.local().serviceReport(service).toCompletableFuture().join();
  }
}
