package io.discovery.localstate.explanation;

import io.discovery.document.Problem;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.Owner;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.List;

/** Finds where instances are declared, and explains the state of those declarations. */
final class DefinitionLocations {
  private DefinitionLocations() {}

  static boolean isFrom(ServiceReport.Declared declared, ExplanationInput.File file) {
    return declared.owner() instanceof Owner.File owner && owner.path().equals(file.path());
  }

  /** Whether the file's problem already appears in a refused check of the instance. */
  static boolean isReportedByCheck(ServiceReport.Declared declared, ExplanationInput.File file) {
    return declared.checks().stream()
        .anyMatch(each ->
            each.kind() instanceof CheckKind.Refused refused
                && refused.problem().source().equals(file.path()));
  }

  /** {@code file:line}, or only the file; empty if no file declares the instance. */
  static String of(ServiceReport.Declared declared, List<ExplanationInput.File> files) {
    String path = declared.owner() instanceof Owner.File owner ? owner.path() : "";
    return of(path, DeclaredId.service(declared.service().id()), files);
  }

  /** The same for a check, which may be in another file than its service. */
  static String of(ServiceReport.Measured measured, List<ExplanationInput.File> files) {
    return of(measured.file(), DeclaredId.check(measured.check().id()), files);
  }

  private static String of(String path, DeclaredId id, List<ExplanationInput.File> files) {
    for (ExplanationInput.File file : files) {
      Declared.Location place = file.path().equals(path) ? file.places().get(id) : null;
      if (place != null) {
        return path + ":" + place.at().line();
      }
    }
    return path;
  }

  /** Explains the declaration of an instance that is in effect. */
  static ExplanationStep definition(
      ServiceReport.Declared declared, List<ExplanationInput.File> files) {
    return switch (declared.owner()) {
      case Owner.Agent _ -> Link.DEFINITION.fine("the agent itself declares it");
      case Owner.Api _ -> Link.DEFINITION.fine("it was registered over the API on its node");
      case Owner.File owner -> {
        for (ExplanationInput.File file : files) {
          if (isFrom(declared, file)
              && !file.problems().isEmpty()
              && !isReportedByCheck(declared, file)) {
            Problem problem = file.problems().getFirst();
            yield Link.DEFINITION.note(
                "the newest version of "
                    + owner.path()
                    + " is refused, so an older version is in effect; the problem is at "
                    + problem.withoutRemedy(),
                remedy(problem));
          }
        }
        yield Link.DEFINITION.fine(of(declared, files) + " declares it");
      }
    };
  }

  /** Explains a refused file of which nothing is in effect. */
  static ExplanationStep refusal(ExplanationInput.File file) {
    Problem problem = file.problems().getFirst();
    return Link.DEFINITION.stops(
        "its definition is refused: " + problem.withoutRemedy(), remedy(problem));
  }

  private static String remedy(Problem problem) {
    return problem.remedy().isEmpty()
        ? "correct the file; the agent reloads it automatically"
        : problem.remedy();
  }

  static ExplanationStep departure(ServiceReport.Gone gone) {
    String when = AgeText.text(gone.age()) + " ago";
    return switch (gone.owner()) {
      case Owner.File _ when !gone.failedCheck().isEmpty() ->
          Link.DEFINITION.stops(
              "it was deregistered "
                  + when
                  + " by deregister_critical_service_after of its check "
                  + gone.failedCheck(),
              "repair the program, and the service returns; to see the check's results, run: "
                  + ShellWords.of("discovery", "history", gone.failedCheck()));
      case Owner.File file when gone.overridden() ->
          Link.DEFINITION.stops(
              "it was deregistered over the API "
                  + when
                  + ", although "
                  + file.path()
                  + " declares it",
              "to restore the service, run \"discovery reload\"; to remove it permanently, delete"
                  + " its definition from the file");
      case Owner.File file ->
          Link.DEFINITION.stops(
              "it was removed " + when + ", because " + file.path() + " no longer declared it",
              "if that was a mistake, restore the file");
      case Owner.Api _, Owner.Agent _ ->
          Link.DEFINITION.stops(
              "it was deregistered (over the API, or by deregister_critical_service_after) " + when,
              "if that was a mistake, register it again");
    };
  }
}
