package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.BuiltInChecks;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Determines the owner of each id. The agent itself takes precedence over files, and files over the
 * API.
 *
 * <p>An API client cannot register an id that a file declares; the refusal names the file. If a
 * file declares an id that was registered over the API, the registration is deleted, so that it
 * does not reappear when the file is removed. As in Consul, an API client can remove a service that
 * a file declares, until the definition changes, a reload, or a restart. It cannot remove the check
 * of a file, because a dead instance would then look healthy.
 */
final class Ownership {
  private static final String OWN_ID = "the agent itself uses that id; choose another id";
  private static final String BUILT_IN = "is built into this agent and cannot be deregistered";

  private final Map<String, Service> ownServices = new HashMap<>();
  private final Map<String, CheckDefinition> ownChecks = new HashMap<>();
  private final ApiRegistrations api = new ApiRegistrations();
  private final ChecksByName byName = new ChecksByName();

  /** Services that were removed although a file declares them. */
  private final Set<String> hiddenServices = new HashSet<>();

  /** Of those services, the ones that a critical check has removed, each with that check's id. */
  private final Map<String, String> failedServices = new HashMap<>();

  private FileDefinitions files = FileDefinitions.NONE;

  Ownership(Declaration own) {
    for (ServiceDefinition definition : own.services()) {
      ownServices.put(definition.service().id(), definition.service());
      definition.checks().forEach(check -> ownChecks.put(check.id(), check));
    }
    own.checks().forEach(check -> ownChecks.put(check.id(), check));
  }

  void touchOwn(StepContext step) {
    step.touchedServices.addAll(ownServices.keySet());
    step.touchedChecks.addAll(ownChecks.keySet());
  }

  @Nullable Owned<Service> service(String id) {
    Service own = ownServices.get(id);
    if (own != null) {
      return new Owned<>(own, new Owner.Agent());
    }
    FileDefinitions.FileService file = files.services.get(id);
    if (file != null) {
      return hiddenServices.contains(id)
          ? null
          : new Owned<>(file.definition().service(), new Owner.File(file.path()));
    }
    ServiceDefinition registered = api.service(id);
    return registered == null ? null : new Owned<>(registered.service(), new Owner.Api());
  }

  /**
   * The owner for log lines: the path of a file, {@code api} or {@code agent}; empty if there is
   * none.
   */
  String source(SyncItem subject) {
    Owned<?> owned =
        switch (subject) {
          case SyncItem.OfNode _ -> null;
          case SyncItem.OfService s -> service(s.id());
          case SyncItem.OfCheck c -> check(c.id());
        };
    return owned == null
        ? ""
        : switch (owned.owner()) {
          case Owner.Agent _ -> "agent";
          case Owner.File file -> file.path();
          case Owner.Api _ -> "api";
        };
  }

  /** Whether the service was removed over the API although a file declares it. */
  boolean isOverridden(String id) {
    return hiddenServices.contains(id);
  }

  /** Whether a critical check has removed the service of a file; its checks go on running. */
  boolean hasFailed(String id) {
    return failedServices.containsKey(id);
  }

  /** The id of that check; else empty. */
  String failedCheck(String id) {
    return failedServices.getOrDefault(id, "");
  }

  /** When a new service may be answered; only files can set this. */
  AnnouncePolicy announce(String id) {
    FileDefinitions.FileService file = files.services.get(id);
    return file == null || ownServices.containsKey(id)
        ? AnnouncePolicy.AT_ONCE
        : file.definition().announce();
  }

  @Nullable Owned<CheckDefinition> check(String id) {
    CheckDefinition own = ownChecks.get(id);
    if (own != null) {
      return new Owned<>(own, new Owner.Agent());
    }
    FileDefinitions.FileCheck file = byName.resolve(id, files.checks.get(id));
    if (file != null) {
      boolean hidden = hiddenServices.contains(file.inside()) && !hasFailed(file.inside());
      return hidden ? null : new Owned<>(file.definition(), new Owner.File(file.path()));
    }
    CheckDefinition registered = api.check(id);
    return registered == null ? null : new Owned<>(registered, new Owner.Api());
  }

  /** Replaces the declarations of all files, and marks the differences as affected. */
  void files(SortedMap<String, Declaration> byPath, StepContext step) {
    FileDefinitions old = files;
    files = FileDefinitions.of(byPath, step);
    Set<String> services = new TreeSet<>(old.services.keySet());
    services.addAll(files.services.keySet());
    for (String id : services) {
      ServiceDefinition now = files.service(id);
      if (now == null || !now.equals(old.service(id))) {
        hiddenServices.remove(id);
        failedServices.remove(id);
        step.touchedServices.add(id);
      }
    }
    Set<String> checks = new TreeSet<>(old.checks.keySet());
    checks.addAll(files.checks.keySet());
    // Even those that are equal, because they may have moved out of a removed service.
    step.touchedChecks.addAll(checks);
    takeOver(step);
    byName.filesChanged(files);
    byName.update(files, api, step);
  }

  private void takeOver(StepContext step) {
    for (String id : api.serviceIds()) {
      FileDefinitions.FileService file = files.services.get(id);
      if (file != null) {
        step.notice(taken("service", id, file.path()));
        api.deregisterService(id, false, step);
      }
    }
    for (String id : api.checkIds()) {
      FileDefinitions.FileCheck file = files.checks.get(id);
      if (file != null) {
        step.notice(taken("check", id, file.path()));
        api.deregisterCheck(id, step);
      }
    }
  }

  private static String taken(String what, String id, String path) {
    return what
        + " taken over id="
        + id
        + " file="
        + path
        + "; the definition in this file replaces the registration made over the API, which is"
        + " deleted";
  }

  /** Puts all declarations of files in effect again. */
  void reloaded(StepContext step) {
    for (String id : hiddenServices) {
      step.touchedServices.add(id);
      files.checks.forEach((checkId, check) -> {
        if (check.inside().equals(id)) {
          step.touchedChecks.add(checkId);
        }
      });
    }
    hiddenServices.clear();
    failedServices.clear();
  }

  /** Registers a service with its checks; refuses it if one of the ids has another owner. */
  void register(ServiceDefinition given, boolean replaceChecks, StepContext step) {
    refuseTaken(given.service().id(), step);
    given.checks().forEach(check -> refuseTakenCheck(check.id(), step));
    if (!step.refused()) {
      api.register(given, replaceChecks, step);
      byName.update(files, api, step);
    }
  }

  /** Registers a check; refuses it if its id has another owner. */
  void register(CheckDefinition given, StepContext step) {
    refuseTakenCheck(given.id(), step);
    if (!step.refused()) {
      api.register(given, step);
    }
  }

  private void refuseTaken(String id, StepContext step) {
    FileDefinitions.FileService file = files.services.get(id);
    if (ownServices.containsKey(id)) {
      refuse("service", id, "cannot be registered: " + OWN_ID, step);
    } else if (file != null) {
      refuse("service", id, belongsToFile(file.path()), step);
    }
  }

  private FileDefinitions.@Nullable FileCheck fileCheck(String id) {
    return files.checks.getOrDefault(id, byName.resolve(id, null));
  }

  private void refuseTakenCheck(String id, StepContext step) {
    FileDefinitions.FileCheck file = fileCheck(id);
    String reserved = BuiltInChecks.reserved(id);
    if (reserved != null) {
      refuse("check", id, "cannot be registered: " + reserved, step);
    } else if (ownChecks.containsKey(id)) {
      refuse("check", id, "cannot be registered: " + OWN_ID, step);
    } else if (file != null) {
      refuse("check", id, belongsToFile(file.path()), step);
    }
  }

  private static String belongsToFile(String path) {
    return "is declared by "
        + path
        + ", so it cannot be registered over the API; edit that file instead, or first remove the"
        + " definition from the file";
  }

  private static void refuse(String what, String id, String why, StepContext step) {
    step.refuse(false, what + " \"" + id + "\" " + why);
  }

  /**
   * Removes a service with its API checks. Its checks from files become pending until the service
   * returns.
   */
  void deregisterService(String id, StepContext step) {
    FileDefinitions.FileService file = files.services.get(id);
    if (ownServices.containsKey(id)) {
      refuse("service", id, BUILT_IN, step);
    } else if (service(id) == null) {
      step.refuse(true, unknownService(id));
    } else if (file != null) {
      hiddenServices.add(id);
      step.touchedServices.add(id);
      file.definition().checks().forEach(check -> step.touchedChecks.add(check.id()));
      step.notice(hidden(id, file.path()));
    }
    if (!step.refused()) {
      api.deregisterService(id, true, step);
      byName.update(files, api, step);
    }
  }

  /**
   * Removes a service whose check was critical for too long. Services of the agent itself stay. No
   * program registers the service of a file again, so that one returns with its check.
   */
  void deregisterCritical(String id, String checkId, StepContext step) {
    if (service(id) == null || ownServices.containsKey(id)) {
      return;
    }
    String text =
        "service deregistered id=%s check=%s; the check has been critical for longer than its deregister_critical_service_after"
            .formatted(id, checkId);
    if (files.services.containsKey(id)) {
      step.warn(text + "; the service returns when that check recovers");
      hiddenServices.add(id);
      failedServices.put(id, checkId);
      step.touchedServices.add(id);
    } else {
      step.warn(text);
      deregisterService(id, step);
    }
  }

  /** Puts the failed services in effect again whose check has recovered, or is gone. */
  void recover(Predicate<String> isCritical, StepContext step) {
    failedServices
        .entrySet()
        .removeIf(each -> {
          Owned<CheckDefinition> check = check(each.getValue());
          if (check != null
              && check.value().serviceId().equals(each.getKey())
              && isCritical.test(each.getValue())) {
            return false;
          }
          hiddenServices.remove(each.getKey());
          step.touchedServices.add(each.getKey());
          return true;
        });
  }

  /** Removes a check. */
  void deregisterCheck(String id, StepContext step) {
    FileDefinitions.FileCheck file = fileCheck(id);
    if (AnnouncePolicy.isCheckId(id)) {
      refuse(
          "check",
          id,
          "cannot be deregistered: the agent itself removes it after the Puppet run; to"
              + " add the service to DNS now, set \"announce\": \"at_once\" in its definition",
          step);
    } else if (Intervention.Key.ofCheck(id) != null) {
      refuse(
          "check",
          id,
          "cannot be deregistered, because it represents maintenance or a drain; end that"
              + " with \"discovery maint -disable\" or \"discovery drain -disable\", and add"
              + " \"-service ID\" if it applies to a service",
          step);
    } else if (ownChecks.containsKey(id) || id.equals(Check.SERF_HEALTH)) {
      refuse("check", id, BUILT_IN, step);
    } else if (check(id) == null) {
      step.refuse(true, "Unknown check \"" + id + "\"; /v1/agent/checks lists the known ids");
    } else if (file != null) {
      refuse(
          "check",
          id,
          "is declared by "
              + file.path()
              + ", so it cannot be deregistered over the API; remove it from that file",
          step);
    } else {
      api.deregisterCheck(id, step);
    }
  }

  static String unknownService(String id) {
    return "Unknown service \""
        + id
        + "\": No service registered with ID \""
        + id
        + "\"; /v1/agent/services lists the known ids";
  }

  private static String hidden(String id, String path) {
    return "service "
        + id
        + " was deregistered, but "
        + path
        + " still declares it; unless you remove it from that file, it is registered again after a"
        + " reload, a restart or a change of its definition";
  }

  /**
   * Restores the registrations from before the restart. Those whose id has another owner now are
   * deleted.
   */
  void restored(Input.Restored stored, StepContext step) {
    // Restored registrations need not be stored again.
    StepContext transientStep = new StepContext(step.now);
    for (ServiceDefinition definition : stored.services()) {
      String id = definition.service().id();
      if (ownServices.containsKey(id)) {
        step.warn(
            "the saved API registration of service "
                + id
                + " is deleted, because the agent itself uses that id");
        step.store(new Output.Storing.DropService(id));
      } else {
        api.register(definition, false, transientStep);
      }
    }
    stored.checks().forEach(check -> api.register(check, transientStep));
    step.touchedServices.addAll(transientStep.touchedServices);
    step.touchedChecks.addAll(transientStep.touchedChecks);
    takeOver(step);
    byName.update(files, api, step);
  }
}
