package io.discovery.localstate.files;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The definitions in effect, and the problems that only show when files are judged together.
 *
 * <p>A check that is in another file than its service must not get lost, because the service would
 * then look healthy. If the id in a new file is taken, a critical check stands in for it. If it has
 * the name of its service in place of the id, that is reported here, and the local state applies it
 * to the instances with that name.
 */
final class Placement {
  private final Function<String, Declared> declaredIn;
  private final SortedMap<String, Declaration> inEffect;
  private final Map<String, List<Problem>> problems = new HashMap<>();

  /**
   * @param declaredIn what the file with a path declares
   */
  Placement(IdClaims claims, Function<String, Declared> declaredIn) {
    this.declaredIn = declaredIn;
    inEffect = new TreeMap<>(claims.inEffect());
    reportNames();
    claims.conflicts().forEach(each -> refuse(each, claims.isWhole(each.claim().path)));
  }

  /** By path. */
  SortedMap<String, Declaration> inEffect() {
    return Collections.unmodifiableSortedMap(inEffect);
  }

  List<Problem> problemsOf(String path) {
    return problems.getOrDefault(path, List.of());
  }

  private void reportNames() {
    Set<String> ids = new HashSet<>();
    Map<String, List<String>> idsByName = new HashMap<>();
    for (Declaration each : inEffect.values()) {
      for (ServiceDefinition definition : each.services()) {
        String name = FoldedNames.fold(definition.service().name());
        ids.add(definition.service().id());
        idsByName.computeIfAbsent(name, _ -> new ArrayList<>()).add(definition.service().id());
      }
    }
    inEffect.forEach((path, declaration) -> {
      for (CheckDefinition check : declaration.checks()) {
        List<String> named = idsByName.get(FoldedNames.fold(check.serviceId()));
        if (named != null && !ids.contains(check.serviceId())) {
          reportName(path, check, named);
        }
      }
    });
  }

  private void reportName(String path, CheckDefinition check, List<String> services) {
    var _ =
        problem(
            path,
            DeclaredId.check(check.id()),
            "service_id",
            check.serviceId(),
            "the check "
                + check.id()
                + " has the name of a service in place of its id, so it applies to every instance"
                + " with that name",
            "set service_id to " + String.join(" or ", services.stream().sorted().toList()));
  }

  private void refuse(IdClaims.Conflict conflict, boolean hasLastGood) {
    String path = conflict.claim().path;
    DeclaredId taken = conflict.taken();
    Problem problem =
        problem(
            path,
            taken,
            "id",
            taken.id(),
            "the " + taken.kind().word() + " id is already used by " + conflict.holder().path,
            "give it another id, or remove it from one of the two files");
    // A service that has a check with this id loses nothing, as with a copy of its file.
    if (conflict.claim().wanted instanceof IdClaim.CheckItem(CheckDefinition check)
        && !hasLastGood
        && !check.serviceId().isEmpty()
        && !conflict.holder().checks(check.serviceId())) {
      Declaration rest = inEffect.getOrDefault(path, Declaration.NONE);
      List<CheckDefinition> checks = new ArrayList<>(rest.checks());
      checks.add(
          check.movedTo(check.id() + ":" + check.serviceId(), check.serviceId()).refused(problem));
      inEffect.put(path, new Declaration(rest.services(), checks));
    }
  }

  private Problem problem(
      String path, DeclaredId of, String key, String value, String reason, String remedy) {
    Declared.Location place = declaredIn.apply(path).locations().get(of);
    Problem problem =
        new Problem(
            path,
            place == null ? Position.START : place.at(),
            place == null ? key : place.path() + "." + key,
            '"' + value + '"',
            reason,
            remedy);
    problems.computeIfAbsent(path, _ -> new ArrayList<>()).add(problem);
    return problem;
  }
}
