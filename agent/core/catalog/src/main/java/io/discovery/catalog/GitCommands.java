package io.discovery.catalog;

import io.discovery.catalog.git.GitKey;
import io.discovery.catalog.git.GitProblem;
import io.discovery.catalog.git.GitRevision;
import io.discovery.catalog.git.GitSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commands of {@link Command.Git}. A commit may be larger than a log entry, so its changes are
 * staged in parts, and one further entry publishes all of them. The start of a term drops what the
 * previous leader has staged.
 */
public final class GitCommands {
  private GitCommands() {}

  /**
   * Adds changes that readers do not see yet.
   *
   * @param termStart {@link Snapshot#termStart} of the leader; in another term it is a conflict
   * @param part consecutive; part 0 replaces what was staged before
   */
  public record Stage(String source, long termStart, int part, List<GitKey> changes)
      implements Command.Git {
    public Stage {
      changes = List.copyOf(changes);
    }
  }

  /**
   * Applies the staged changes at one index, or none of them.
   *
   * @param parts number of parts; 0 if the commit changes no key
   * @param baseIndex {@link GitSource#index} of the state from which the changes were computed
   * @param overwrite whether keys that the source does not own may get another value
   */
  public record Publish(
      String source,
      long termStart,
      int parts,
      long baseIndex,
      GitRevision revision,
      boolean overwrite)
      implements Command.Git {}

  /** Sets the problem of a source, or clears it, and drops its staged changes. */
  public record Report(String source, @Nullable GitProblem problem) implements Command.Git {}

  /** Gives the edited keys of a source the values of its commit again. */
  public record Reset(String source) implements Command.Git {}

  /** Removes a source. Its keys stay in the store, without an owner. */
  public record Forget(String source) implements Command.Git {}
}
