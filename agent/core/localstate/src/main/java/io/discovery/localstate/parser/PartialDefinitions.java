package io.discovery.localstate.parser;

import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The usable part of a file in which only checks of services are invalid: all definitions, with the
 * invalid checks critical. So an invalid check neither removes its service nor makes it look
 * healthy.
 */
final class PartialDefinitions {
  /**
   * Folded keys that identify a check and its service. A check with an invalid identity cannot be
   * replaced.
   */
  private static final Set<String> IDENTITY = Set.of("id", "checkid", "name", "serviceid");

  private final Declared declared;

  /** The first problem of each check, by its id. */
  private final Map<String, Problem> problemByCheck = new HashMap<>();

  private PartialDefinitions(Declared declared) {
    this.declared = declared;
  }

  /**
   * Returns the usable part; empty if anything else is invalid.
   *
   * @param declared the parsed part of the file
   * @param problems all problems of the file
   */
  static Optional<Declared> of(Declared declared, List<Problem> problems) {
    PartialDefinitions remains = new PartialDefinitions(declared);
    for (Problem problem : problems) {
      String check = remains.checkWith(problem.key());
      if (check == null) {
        return Optional.empty();
      }
      remains.problemByCheck.putIfAbsent(check, problem);
    }
    // When the list is full, further problems may have been dropped.
    return problems.size() < Problems.MAX_KEPT ? remains.declared() : Optional.empty();
  }

  private @Nullable String checkWith(String key) {
    for (Map.Entry<DeclaredId, Declared.Location> each : declared.locations().entrySet()) {
      String path = each.getValue().path();
      if (each.getKey().kind() == DeclaredId.Kind.CHECK
          && (key + ".").startsWith(path + ".")
          && !IDENTITY.contains(Keys.fold(key.substring(path.length()).replace(".", "")))) {
        return each.getKey().id();
      }
    }
    return null;
  }

  private Optional<Declared> declared() {
    List<ServiceDefinition> services = new ArrayList<>();
    for (ServiceDefinition each : declared.declaration().services()) {
      services.add(new ServiceDefinition(each.service(), critical(each.checks()), each.announce()));
    }
    List<CheckDefinition> checks = critical(declared.declaration().checks());
    // A typing error in a node check must not make all services of the node critical.
    boolean ofNode =
        checks.stream().anyMatch(each -> isRefused(each) && each.serviceId().isEmpty());
    return ofNode
        ? Optional.empty()
        : Optional.of(new Declared(new Declaration(services, checks), declared.locations()));
  }

  private static boolean isRefused(CheckDefinition check) {
    return check.kind() instanceof CheckKind.Refused;
  }

  private List<CheckDefinition> critical(List<CheckDefinition> checks) {
    return checks.stream().map(this::critical).toList();
  }

  private CheckDefinition critical(CheckDefinition check) {
    Problem why = problemByCheck.get(check.id());
    return why == null ? check : check.refused(why);
  }
}
