package io.discovery.localstate;

import io.discovery.localstate.definition.BuiltInChecks;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The declarations of the definition files, by id. Ids are unique, because {@code DefinitionSet}
 * refuses duplicates. If a duplicate occurs nevertheless, the first path in order takes precedence,
 * and a warning names both files.
 */
final class FileDefinitions {
  static final FileDefinitions NONE = new FileDefinitions();

  record FileService(String path, ServiceDefinition definition) {}

  /**
   * A check in a file.
   *
   * @param inside id of the service in which it was declared, or empty for a separate check
   */
  record FileCheck(String path, String inside, CheckDefinition definition) {}

  final Map<String, FileService> services = new HashMap<>();
  final Map<String, FileCheck> checks = new HashMap<>();

  private FileDefinitions() {}

  static FileDefinitions of(SortedMap<String, Declaration> byPath, StepContext step) {
    FileDefinitions layer = new FileDefinitions();
    byPath.forEach((path, declaration) -> layer.add(path, declaration, step));
    return layer;
  }

  private void add(String path, Declaration declaration, StepContext step) {
    for (ServiceDefinition definition : declaration.services()) {
      String id = definition.service().id();
      FileService first = services.putIfAbsent(id, new FileService(path, definition));
      if (first != null) {
        warnTwice("service", id, first.path(), path, step);
        continue;
      }
      definition.checks().forEach(check -> add(path, id, check, step));
    }
    declaration.checks().forEach(check -> add(path, "", check, step));
  }

  private void add(String path, String inside, CheckDefinition check, StepContext step) {
    String reserved = BuiltInChecks.reserved(check.id());
    if (reserved != null) {
      step.warn("check " + check.id() + " in " + path + " is ignored: " + reserved);
      return;
    }
    FileCheck first = checks.putIfAbsent(check.id(), new FileCheck(path, inside, check));
    if (first != null) {
      warnTwice("check", check.id(), first.path(), path, step);
    }
  }

  private static void warnTwice(
      String what, String id, String first, String path, StepContext step) {
    step.warn(
        ("%s %s is declared twice, so the agent uses the definition in %s and ignores the one in"
                + " %s; give one of them another id")
            .formatted(what, id, first, path));
  }

  @Nullable ServiceDefinition service(String id) {
    FileService service = services.get(id);
    return service == null ? null : service.definition();
  }
}
