package io.discovery.git;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.document.LogText;
import io.discovery.document.shell.ShellWords;
import io.discovery.git.part.GitCommands;
import io.discovery.git.part.GitKey;
import io.discovery.git.part.GitProblem;
import io.discovery.git.part.GitSource;
import io.discovery.git.part.GitState;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Brings one source to the newest commit of its branch. It has no thread and no clock. Its methods
 * block, and throw {@link CommandFailure} if this server is not the leader any more. Belongs to one
 * thread.
 */
final class Synchronizer {
  private static final System.Logger LOG = System.getLogger("io.discovery.git");

  /** A part is complete at this size, bytes. Other writes wait for no more than one part. */
  static final int PART_BYTES = 256 << 10;

  /** What a change takes in a log entry beside its key and value, at most, bytes. */
  private static final int CHANGE_BYTES = 16;

  /** The same commit and the same keys in effect would fail in the same way. */
  private record Rejected(String commit, long baseIndex, SyncFailure why) {}

  private final GitSettings settings;
  private final CatalogAccess catalog;
  private @Nullable Rejected rejected;

  Synchronizer(GitSettings settings, CatalogAccess catalog) {
    this.settings = settings;
    this.catalog = catalog;
  }

  /**
   * Fetches the branch and applies its newest commit. If that fails, the reason is replicated.
   *
   * @param termStart {@link Snapshot#termStart} of the term in which this server leads
   * @param accepted beginning of the id of a commit that an operator accepts; empty: none
   * @return whether the newest commit is in effect
   */
  boolean sync(GitRepository repository, long termStart, String accepted) throws IOException {
    String head = "";
    try {
      head = repository.fetch();
      apply(repository, head, termStart, !accepted.isEmpty() && head.startsWith(accepted));
      report(null);
      return true;
    } catch (SyncFailure e) {
      report(e.asProblem(head));
      return false;
    }
  }

  /** Fetches the branch and returns what its newest commit would change. */
  CommitPlan preview(GitRepository repository) throws IOException, SyncFailure {
    String head = repository.fetch();
    Snapshot state = catalog.published().snapshot();
    GitSource source = GitState.in(state).source(settings.name());
    String _ = checkPath(repository, head, source);
    return CommitPlan.of(repository, settings.mapping(), head, source, state.kv());
  }

  /**
   * Returns a message if the commit lacks the directory {@code path}, or an empty text. That fails
   * only while the source has no keys; otherwise an operator may accept their deletion.
   */
  private String checkPath(GitRepository repository, String head, GitSource source)
      throws IOException, SyncFailure {
    String path = settings.mapping().path();
    if (repository.hasDirectory(head, path)) {
      return "";
    }
    String missing = "path \"%s\" is not a directory in this commit".formatted(path);
    if (source.owned().byName().isEmpty()) {
      throw new SyncFailure(
          SyncFailure.Kind.PATH,
          missing
              + "; correct \"path\" or \"branch\", or commit a file there. Symbolic links"
              + " and submodules"
              + " are not followed");
    }
    return missing;
  }

  private void apply(GitRepository repository, String head, long termStart, boolean accepted)
      throws IOException, SyncFailure {
    Snapshot state = catalog.published().snapshot();
    GitSource source = GitState.in(state).source(settings.name());
    String missing = checkPath(repository, head, source);
    if (source.revision().commit().equals(head)
        && source.revision().mapping().equals(settings.mapping().fingerprint())) {
      return;
    }
    Rejected before = rejected;
    if (!accepted
        && before != null
        && before.commit().equals(head)
        && before.baseIndex() == source.index()) {
      throw before.why();
    }
    CommitPlan plan;
    try {
      plan = CommitPlan.of(repository, settings.mapping(), head, source, state.kv());
    } catch (SyncFailure e) {
      rejected = new Rejected(head, source.index(), e);
      throw e;
    }
    String reasons = accepted ? "" : plan.whyWaiting(settings.maxDeletePercent());
    if (!reasons.isEmpty()) {
      SyncFailure waiting =
          new SyncFailure(
              SyncFailure.Kind.WAITING,
              "%s; review the changes (%s), then push a correction or run: %s"
                  .formatted(
                      missing.isEmpty() ? reasons : missing + ", so " + reasons,
                      ShellWords.of("discovery", "git", "diff", settings.name()),
                      ShellWords.of("discovery", "git", "accept", CommitPlan.abbreviated(head))));
      // Keys of others may be deleted at any time, so that reason is checked at every poll.
      rejected = plan.overwritten().isEmpty() ? new Rejected(head, source.index(), waiting) : null;
      throw waiting;
    }
    int parts = stage(plan.changes(), termStart);
    long index =
        write(
            new GitCommands.Publish(
                settings.name(), termStart, parts, source.index(), plan.revision(), accepted));
    logApplied(plan, index);
  }

  /** Returns the number of parts. */
  private int stage(List<GitKey> changes, long termStart) throws SyncFailure {
    int parts = 0;
    int from = 0;
    long bytes = 0;
    for (int i = 0; i < changes.size(); i++) {
      bytes += GitKey.bytes(changes.get(i)) + CHANGE_BYTES;
      if (bytes >= PART_BYTES || i == changes.size() - 1) {
        long _ =
            write(
                new GitCommands.Stage(
                    settings.name(), termStart, parts++, changes.subList(from, i + 1)));
        from = i + 1;
        bytes = 0;
      }
    }
    return parts;
  }

  /** Returns the index of the command. */
  private long write(Command command) throws SyncFailure {
    CatalogAccess.Applied applied;
    try {
      applied = submit(command);
    } catch (CommandFailure e) {
      if (e.kind() == CommandFailure.Kind.STORAGE_FULL) {
        throw new SyncFailure(SyncFailure.Kind.STORE, String.valueOf(e.getMessage()));
      }
      throw e;
    }
    return switch (applied.result()) {
      case Command.Result.Done _ -> applied.index();
      case Command.Result.Refused refused ->
          throw new SyncFailure(SyncFailure.Kind.STORE, refused.why());
      case Command.Result.Conflict _ ->
          throw new CommandFailure(
              CommandFailure.Kind.BUSY,
              "the synchronisation with Git was interrupted by a leader change or by another write"
                  + " to the keys");
    };
  }

  private CatalogAccess.Applied submit(Command command) {
    return CommandFailure.await(catalog.submit(command));
  }

  /** Replicates and logs a problem, or its end, unless the state has it already. */
  void report(@Nullable GitProblem problem) {
    GitSource source = GitState.in(catalog.published().snapshot()).source(settings.name());
    GitSource.Reported before = source.problem();
    boolean changed = !Objects.equals(problem, before == null ? null : before.what());
    if (changed && problem == null) {
      LOG.log(Level.INFO, "git source is up to date again name=" + settings.name());
    } else if (changed && problem != null) {
      LOG.log(
          Level.WARNING,
          "a Git source cannot be updated, so its keys stay unchanged: name=%s problem=%s%s: %s"
              .formatted(
                  settings.name(),
                  problem.kind(),
                  problem.commit().isEmpty()
                      ? ""
                      : " commit=" + CommitPlan.abbreviated(problem.commit()),
                  problem.text()));
    }
    if ((changed || source.staged().parts() > 0)
        && submit(new GitCommands.Report(settings.name(), problem)).result()
            instanceof Command.Result.Refused refused) {
      throw new CommandFailure(CommandFailure.Kind.REFUSED, refused.why());
    }
  }

  /** Logs the keys that were edited by hand, and undoes the edits if the settings say so. */
  void handleEdits(GitSource source) {
    String keys =
        "name=%s keys=%s"
            .formatted(settings.name(), LogText.value(CommitPlan.examples(source.edited())));
    if (settings.revertEdits()) {
      CatalogAccess.Applied _ = submit(new GitCommands.Reset(settings.name()));
      LOG.log(
          Level.WARNING,
          "keys that were edited by hand have been reset to their values in Git: "
              + keys
              + "; change these keys in Git instead");
    } else {
      LOG.log(
          Level.WARNING,
          "keys differ from git %s: they were edited by hand; commit the change, or undo it with: %s"
              .formatted(keys, ShellWords.of("discovery", "git", "reset", settings.name())));
    }
  }

  private void logApplied(CommitPlan plan, long index) {
    LOG.log(
        Level.INFO,
        "git commit applied name=%s commit=%s author=%s written=%d deleted=%d index=%d"
            .formatted(
                settings.name(),
                CommitPlan.abbreviated(plan.revision().commit()),
                LogText.value(plan.revision().author()),
                plan.changes().size() - plan.deleted().size(),
                plan.deleted().size(),
                index));
    if (!plan.links().isEmpty()) {
      LOG.log(
          Level.WARNING,
          ("Git source %s creates no keys for symbolic links and submodules (%s); replace them with"
                  + " regular files, or add their paths to \"exclude\"")
              .formatted(settings.name(), LogText.value(CommitPlan.examples(plan.links()))));
    }
  }
}
