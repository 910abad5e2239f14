package io.discovery.config.files;

import io.discovery.config.PolicyFiles;
import io.discovery.config.Sections;
import io.discovery.config.WatchFiles;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.DefinitionSet.InEffect;
import io.discovery.localstate.definition.DefinitionSet.Report;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;

/** The log lines of definition files, one per problem. */
final class DefinitionLog {
  private static final Logger LOG = System.getLogger("io.discovery.files");

  private DefinitionLog() {}

  static void log(Report report, WatchFiles watches, PolicyFiles policies, Sections sections) {
    switch (report) {
      case Report.Refused refused -> {
        for (Problem problem : refused.problems()) {
          if (policies.isOfPolicy(problem)) {
            LOG.log(Level.WARNING, line("policy file refused", problem, " in_force=unchanged"));
            continue;
          }
          String key = sections.keyOf(problem);
          if (!key.isEmpty()) {
            LOG.log(Level.WARNING, line(key + " refused", problem, " in_force=unchanged"));
            continue;
          }
          boolean watch = watches.isOfWatch(problem);
          InEffect kept =
              watch || refused.inEffect() == InEffect.NONE
                  ? watches.inEffect(refused.path())
                  : refused.inEffect();
          LOG.log(
              Level.WARNING,
              line(
                  watch ? "watch refused" : "definition refused",
                  problem,
                  " in_force=" + kept.name().toLowerCase(Locale.ROOT)));
        }
      }
      case Report.Repaired repaired ->
          LOG.log(Level.INFO, "definition file no longer refused file=" + repaired.path());
      case Report.Kept kept -> {
        for (DeclaredId id : kept.ids()) {
          LOG.log(
              Level.INFO,
              "definition kept until the end of the Puppet run file="
                  + kept.path()
                  + " kind="
                  + id.kind().word()
                  + " id="
                  + id.id());
        }
      }
      case Report.Noticed noticed -> {
        for (Problem problem : noticed.notices()) {
          LOG.log(Level.INFO, line("definition accepted with a notice", problem, ""));
        }
      }
    }
  }

  static void log(String change) {
    LOG.log(Level.INFO, change);
  }

  private static String line(String what, Problem problem, String more) {
    StringBuilder line = new StringBuilder(what);
    line.append(" file=").append(problem.source());
    line.append(" line=").append(problem.at().line());
    line.append(" column=").append(problem.at().column());
    if (!problem.key().isEmpty()) {
      line.append(" key=").append(problem.key());
    }
    if (!problem.value().isEmpty()) {
      line.append(" value=").append(problem.value());
    }
    line.append(" reason=\"").append(problem.reason()).append('"').append(more);
    if (!problem.remedy().isEmpty()) {
      line.append("; ").append(problem.remedy());
    }
    return line.toString();
  }
}
