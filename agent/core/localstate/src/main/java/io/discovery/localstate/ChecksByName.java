package io.discovery.localstate;

import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.localstate.FileDefinitions.FileCheck;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks of files whose {@code service_id} is the name of a service and no id. Such a check
 * applies to every instance with that name, because a dead instance would otherwise look healthy.
 */
final class ChecksByName {
  /** The checks for a service id that no file declares. */
  private List<FileCheck> candidates = List.of();

  /** For each id of a check, its copies by id; there are several for several instances. */
  private Map<String, Map<String, FileCheck>> byOrigin = Map.of();

  private Map<String, FileCheck> copies = Map.of();

  /** The check with this id as it applies, given the one that a file declares with it. */
  @Nullable FileCheck resolve(String id, @Nullable FileCheck declared) {
    return declared == null || byOrigin.containsKey(id) ? copies.get(id) : declared;
  }

  void filesChanged(FileDefinitions files) {
    candidates =
        files.checks.values().stream()
            .filter(check -> !target(check).isEmpty() && !files.services.containsKey(target(check)))
            .toList();
  }

  /** Follows a change of services, and marks the checks that it affects. */
  void update(FileDefinitions files, ApiRegistrations api, StepContext step) {
    List<FileCheck> unmatched =
        candidates.stream().filter(check -> api.service(target(check)) == null).toList();
    Map<String, List<String>> ids = unmatched.isEmpty() ? Map.of() : idsByName(files, api);
    Map<String, Map<String, FileCheck>> before = byOrigin;
    step.touchedChecks.addAll(before.keySet());
    step.touchedChecks.addAll(copies.keySet());
    byOrigin = new HashMap<>();
    copies = new HashMap<>();
    for (FileCheck check : unmatched) {
      String id = check.definition().id();
      List<String> instances = ids.get(FoldedNames.fold(target(check)));
      if (instances != null) {
        Map<String, FileCheck> applied = copiesOf(check, instances);
        byOrigin.put(id, applied);
        copies.putAll(applied);
        // DefinitionSet reports it for the services of files.
        if (!before.containsKey(id) && instances.stream().noneMatch(files.services::containsKey)) {
          step.warn(
              "check %s in %s has the name of a service in place of its id, so it applies to every instance with that name; set service_id to %s"
                  .formatted(id, check.path(), String.join(" or ", instances)));
        }
      }
    }
    step.touchedChecks.addAll(byOrigin.keySet());
    step.touchedChecks.addAll(copies.keySet());
  }

  private static String target(FileCheck check) {
    return check.definition().serviceId();
  }

  private static Map<String, List<String>> idsByName(FileDefinitions files, ApiRegistrations api) {
    return Stream.concat(
            files.services.values().stream().map(FileDefinitions.FileService::definition),
            api.services().stream())
        .map(ServiceDefinition::service)
        .sorted(Comparator.comparing(Service::id))
        .collect(
            Collectors.groupingBy(
                service -> FoldedNames.fold(service.name()),
                Collectors.mapping(Service::id, Collectors.toList())));
  }

  private static Map<String, FileCheck> copiesOf(FileCheck check, List<String> instances) {
    CheckDefinition definition = check.definition();
    Map<String, FileCheck> copies = new HashMap<>();
    for (String instance : instances) {
      String id = instances.size() == 1 ? definition.id() : definition.id() + ":" + instance;
      copies.put(id, new FileCheck(check.path(), "", definition.movedTo(id, instance)));
    }
    return copies;
  }
}
