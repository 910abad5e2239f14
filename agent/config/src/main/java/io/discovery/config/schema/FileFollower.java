package io.discovery.config.schema;

import io.discovery.config.schema.DeclarationKind.OfFile;
import io.discovery.config.schema.DeclarationKind.Status;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The life cycle of the files of one {@link FollowedKey}. A broken file keeps its last good
 * declarations. A file whose removal is delayed keeps those that no other file has replaced, and
 * never displaces a present one. Deterministic; used by one thread.
 */
public final class FileFollower<T, V> {
  private final DeclarationKind<T, V> kind;

  /** Without the accepted files that declare nothing. */
  private final Map<String, OfFile<T>> present = new TreeMap<>();

  private final Map<String, OfFile<T>> retained = new TreeMap<>();
  private V inEffect;

  FileFollower(DeclarationKind<T, V> kind) {
    this.kind = kind;
    inEffect = kind.combine(List.of()).value();
  }

  /** Takes the content of a new or changed file, with or without the key; returns its problems. */
  List<Problem> read(String path, Value.Obj top, DefinitionPermissions trust) {
    List<T> lastGood = file(path).items();
    DeclarationKind.Reading<T> reading = kind.read(path, top, trust, lastGood);
    remove(path);
    if (!reading.accepted()) {
      present.put(path, new OfFile<>(path, Status.REFUSED, lastGood));
    } else if (!reading.items().isEmpty()) {
      present.put(path, new OfFile<>(path, Status.ACCEPTED, reading.items()));
    }
    return reading.problems();
  }

  /** A file or directory cannot be read or parsed. The reader of definitions reports that. */
  void unreadable(String path) {
    present.put(path, new OfFile<>(path, Status.UNREADABLE, file(path).items()));
    retained.remove(path);
  }

  /** A file is gone, but counts until {@link #remove}. */
  void retain(String path) {
    OfFile<T> file = present.remove(path);
    if (file != null && kind.awaitsRun()) {
      retained.put(path, file);
    }
  }

  /** Whether declarations of that file count although it is gone. */
  boolean retains(String path) {
    return retained.containsKey(path) && !file(path).items().isEmpty();
  }

  void remove(String path) {
    present.remove(path);
    retained.remove(path);
  }

  private OfFile<T> file(String path) {
    OfFile<T> empty = new OfFile<>(path, Status.ACCEPTED, List.of());
    return present.getOrDefault(path, retained.getOrDefault(path, empty));
  }

  /**
   * Called after the changes of one moment; returns the conflicts between declarations.
   *
   * @param order of paths, as the agent reads its files at a start
   */
  List<Problem> resolve(Comparator<String> order) {
    List<OfFile<T>> files = new ArrayList<>();
    for (String path : present.keySet().stream().sorted(order).toList()) {
      files.add(file(path));
    }
    for (String path : retained.keySet().stream().sorted(order).toList()) {
      retained.put(path, withoutReplaced(file(path)));
      files.add(file(path));
    }
    DeclarationKind.Combined<V> combined = kind.combine(files);
    inEffect = combined.value();
    return combined.conflicts();
  }

  private OfFile<T> withoutReplaced(OfFile<T> removed) {
    List<T> rest = removed.items().stream().filter(each -> !isReplaced(each)).toList();
    return new OfFile<>(removed.path(), removed.status(), rest);
  }

  private boolean isReplaced(T removed) {
    for (OfFile<T> file : present.values()) {
      for (T each : file.items()) {
        if (file.status() == Status.ACCEPTED && kind.replaces(each, removed)) {
          return true;
        }
      }
    }
    return false;
  }

  V inEffect() {
    return inEffect;
  }

  /** See {@link DeclarationKind#subject}. */
  public String subject() {
    return kind.subject();
  }

  /** See {@link DeclarationKind#kept}. */
  public Optional<InEffect> kept(String path) {
    return kind.kept(file(path));
  }
}
