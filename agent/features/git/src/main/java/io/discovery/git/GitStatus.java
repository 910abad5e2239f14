package io.discovery.git;

import io.discovery.api.parts.Fault;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Risk;
import io.discovery.document.shell.ShellWords;
import io.discovery.git.part.GitProblem;
import io.discovery.git.part.GitSource;
import io.discovery.git.part.GitState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A source as one server sees it.
 *
 * @param settings null if this server has no such entry of {@code git_sync}
 * @param problem the replicated problem, or one that this server sees itself; null if none
 */
public record GitStatus(
    String name, @Nullable GitSettings settings, GitSource source, @Nullable GitProblem problem) {

  /** Time to commit a value that was set by hand in an emergency. */
  private static final Duration EDIT_DELAY = Duration.ofHours(1);

  static GitStatus of(String name, @Nullable GitSettings settings, Snapshot state) {
    GitSource source = GitState.in(state).source(name);
    GitSource.Reported reported = source.problem();
    GitProblem problem = reported == null ? null : reported.what();
    if (settings == null) {
      problem =
          new GitProblem(
              "configuration",
              "",
              "",
              0,
              "the source is missing from git_sync on at least one server. To keep the source,"
                  + " add it to git_sync on all servers."
                  + " To remove the source but keep its keys,"
                  + " run: "
                  + ShellWords.of("discovery", "git", "forget", name));
    }
    return new GitStatus(name, settings, source, problem);
  }

  /**
   * The {@link #findings} as risks. Their texts may quote keys and values, so they are left out.
   */
  static List<Fault> faults(List<GitStatus> all) {
    return List.of(
        new Fault(
            Risk.GIT,
            Fault.USUAL_DELAY,
            all.stream().filter(each -> each.problem != null).map(GitStatus::name).toList(),
            "The keys keep their last values. \"discovery git status\" shows cause and remedy."),
        new Fault(
            Risk.EDITS,
            EDIT_DELAY,
            all.stream()
                .filter(each -> !each.source.edited().isEmpty())
                .map(GitStatus::name)
                .toList(),
            "Commit the changes, or undo them. \"discovery git status\" shows the keys."));
  }

  /** A prefix of all keys that the source owns or is going to write. */
  public String prefix() {
    String owned = source.revision().prefix();
    if (settings == null) {
      return owned;
    }
    String wanted = settings.mapping().prefix();
    if (source.revision().commit().isEmpty()) {
      return wanted;
    }
    int same = 0;
    while (same < Math.min(owned.length(), wanted.length())
        && owned.charAt(same) == wanted.charAt(same)) {
      same++;
    }
    return owned.substring(0, same);
  }

  /** What an operator should know, one sentence each; empty if the keys are those of the branch. */
  public List<String> findings() {
    List<String> found = new ArrayList<>();
    if (problem != null) {
      String commit = CommitPlan.abbreviated(problem.commit());
      found.add(
          "Git source %s %s: %s"
              .formatted(
                  name,
                  commit.isEmpty() ? "is not updated" : "has not applied commit " + commit,
                  problem.text()));
    }
    if (!source.edited().isEmpty()) {
      found.add(
          "Git source %s: keys were edited by hand (%s); commit the change, or undo it with: %s"
              .formatted(
                  name,
                  CommitPlan.examples(source.edited()),
                  ShellWords.of("discovery", "git", "reset", name)));
    }
    return found;
  }
}
