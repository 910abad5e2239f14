package io.discovery.config.files;

import io.discovery.config.schema.FileFollower;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import io.discovery.localstate.files.DefinitionSet.Report;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Optional;

/** The log lines of definition files, one per problem. */
final class DefinitionLog {
  private static final Logger LOG = System.getLogger("io.discovery.files");

  private DefinitionLog() {}

  static void log(Report report, FollowedFiles followed) {
    switch (report) {
      case Report.Refused refused ->
          refused
              .problems()
              .forEach(problem -> LOG.log(Level.WARNING, refusal(refused, problem, followed)));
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

  private static String refusal(Report.Refused refused, Problem problem, FollowedFiles followed) {
    FileFollower<?, ?> follower = followed.followerOf(problem);
    Optional<InEffect> kept =
        follower != null
            ? follower.kept(refused.path())
            : Optional.of(
                refused.inEffect() == InEffect.NONE
                    ? followed.kept(refused.path())
                    : refused.inEffect());
    return line(
        (follower == null ? "definition" : follower.subject()) + " refused",
        problem,
        " in_force=" + kept.map(each -> each.name().toLowerCase(Locale.ROOT)).orElse("unchanged"));
  }

  static void logRetained(String path, FollowedFiles followed) {
    for (String key : followed.retainedKeys(path)) {
      log("declarations kept until the end of the Puppet run file=" + path + " key=" + key);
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
