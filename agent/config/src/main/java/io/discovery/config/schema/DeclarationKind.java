package io.discovery.config.schema;

import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import java.util.List;
import java.util.Optional;

/**
 * How the declarations under one {@link FollowedKey} are read and combined. A kind has no state:
 * {@link FileFollower} knows what stays of a broken or removed file.
 *
 * @param <T> one declaration
 * @param <V> the value of the key; a change is noticed with {@code equals}
 */
public interface DeclarationKind<T, V> {
  /** The newest version of a file. */
  enum Status {
    ACCEPTED,
    REFUSED,
    /** The file or directory cannot be read, parsed or understood. */
    UNREADABLE
  }

  /**
   * What is known of one path.
   *
   * @param items those of the last accepted version
   */
  record OfFile<T>(String path, Status status, List<T> items) {}

  /**
   * The content of a file.
   *
   * @param items are used only if it is accepted
   */
  record Reading<T>(boolean accepted, List<T> items, List<Problem> problems) {}

  /** The value of all files, and the conflicts between their declarations. */
  record Combined<V>(V value, List<Problem> conflicts) {}

  /**
   * Reads a new or changed file, with or without the key.
   *
   * @param lastGood the items of its last accepted version
   */
  Reading<T> read(String path, Value.Obj top, DefinitionPermissions trust, List<T> lastGood);

  /** Whether a declaration ends one of a removed file before the Puppet run is over. */
  boolean replaces(T declared, T removed);

  /**
   * Returns what is in effect.
   *
   * @param files as the agent reads them at a start, followed by the removed ones that still count
   */
  Combined<V> combine(List<OfFile<T>> files);

  /** What the log calls a refused part, such as {@code watch}. */
  String subject();

  /** What stays in effect of a refused file; empty if the file's last good state stays as it is. */
  default Optional<InEffect> kept(OfFile<T> file) {
    return Optional.empty();
  }

  /** Whether the removal of a file waits for the end of a Puppet run. */
  default boolean awaitsRun() {
    return true;
  }
}
