package io.discovery.config.schema;

import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Determines the value of one {@link FollowedKey} from the changes of all files. Deterministic;
 * used by one thread. Times are monotonic, in nanoseconds.
 */
public interface FileFollower<V> {
  /** Takes the content of a new or changed file, with or without the key; returns its problems. */
  List<Problem> read(String path, Value.Obj top, DefinitionPermissions trust);

  /** A file or directory cannot be read or parsed. The reader of definitions reports that. */
  void unreadable(String path);

  void removed(long now, String path);

  /**
   * Called after the changes of one moment; returns the conflicts between entries.
   *
   * @param order of paths, as the agent reads its files at a start
   */
  default List<Problem> resolve(Comparator<String> order) {
    return List.of();
  }

  /** The value in effect; a change is noticed with {@code equals}. */
  V inEffect();

  /** What the log calls a refused part, such as {@code watch}. */
  String subject();

  /** What stays in effect of a refused file; empty if the file's last good state stays as it is. */
  default Optional<InEffect> kept(String path) {
    return Optional.empty();
  }

  /** Sets whether a Puppet run is in progress; called before the changes of the run are read. */
  default void puppetRun(long now, boolean live) {}

  /** Whether something stays in effect only until the end of the Puppet run. */
  default boolean keepsForRun() {
    return false;
  }
}
