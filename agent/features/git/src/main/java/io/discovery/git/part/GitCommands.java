package io.discovery.git.part;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.PartCommand;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of {@link GitState}. A commit may be larger than a log entry, so its changes are staged
 * in parts, and one further entry publishes all of them. The start of a term drops what the
 * previous leader has staged.
 */
public sealed interface GitCommands extends PartCommand {

  /**
   * Adds changes that readers do not see yet.
   *
   * @param termStart {@link Snapshot#termStart} of the leader; in another term it is a conflict
   * @param part consecutive; part 0 replaces what was staged before
   */
  record Stage(String source, long termStart, int part, List<GitKey> changes)
      implements GitCommands {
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
  record Publish(
      String source,
      long termStart,
      int parts,
      long baseIndex,
      GitRevision revision,
      boolean overwrite)
      implements GitCommands {}

  /** Sets the problem of a source, or clears it, and drops its staged changes. */
  record Report(String source, @Nullable GitProblem problem) implements GitCommands {}

  /** Gives the edited keys of a source the values of its commit again. */
  record Reset(String source) implements GitCommands {}

  /** Removes a source. Its keys stay in the store, without an owner. */
  record Forget(String source) implements GitCommands {}

  @Override
  default void encode(Entry.Builder entry) {
    entry.setGit(GitCodec.encode(this).toByteString());
  }

  /** The name of the source. */
  String source();

  @Override
  default int since() {
    return FeatureLevel.GIT;
  }

  @Override
  default boolean grows(Snapshot state) {
    return this instanceof Stage c
        && c.changes().stream()
            .anyMatch(each -> each.value() != null && state.kv().growsBy(each.key(), each.value()));
  }

  @Override
  default void require(CommandRequirements required, Snapshot state) {
    required.writeKeys(GitState.in(state).source(source()).revision().prefix());
  }

  @Override
  default boolean isReservedForServers() {
    return true;
  }

  @Override
  default List<AuditedChange> audit(Snapshot before) {
    return switch (this) {
      case Reset _ -> AuditedChange.one("git.reset", source());
      case Forget _ -> AuditedChange.one("git.forget", source());
      case Stage _, Publish _, Report _ -> List.of();
    };
  }
}
