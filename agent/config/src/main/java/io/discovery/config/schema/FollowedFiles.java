package io.discovery.config.schema;

import io.discovery.document.DocumentException;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.ReadGuard;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.files.Removals;
import io.discovery.localstate.parser.SourceKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Parses changed files once, passes them to the {@link FileFollower} of every followed key, and
 * adds their problems to those of the definitions in the same files. Deterministic; used by one
 * thread.
 */
public final class FollowedFiles {
  /** A file with a followed key, and the problems of its content with those who found them. */
  private record OfFile(PathState.Contents contents, Map<Problem, FileFollower<?, ?>> problems) {}

  private final Map<FollowedKey<?>, FileFollower<?, ?>> followers = new LinkedHashMap<>();
  private final Map<String, OfFile> byPath = new HashMap<>();
  private Map<String, Map<Problem, FileFollower<?, ?>>> conflicts = Map.of();

  private final Comparator<String> order;
  private final List<String> configKeys;
  private final Withdrawals withdrawals;
  private final Removals<String> removals = new Removals<>(Duration.ZERO);

  /** The paths that have had a content. Others, such as directories, have nothing to retain. */
  private final Set<String> files = new HashSet<>();

  /** For files in one directory. */
  public FollowedFiles(ConfigSchema schema) {
    this(schema, Comparator.naturalOrder());
  }

  /**
   * @param order of paths, as the agent reads its files at a start
   */
  public FollowedFiles(ConfigSchema schema, Comparator<String> order) {
    this.order = order;
    configKeys = schema.names();
    withdrawals = new Withdrawals(schema);
    schema
        .followed()
        .forEach(key -> followers.put(key, new FileFollower<>(key.kind().apply(schema))));
  }

  /**
   * Reads changed files.
   *
   * @param now monotonic, nanoseconds
   * @return the changes with their problems, and the unchanged files in which a conflict has begun
   *     or ended
   */
  public SortedMap<String, PathState> observe(long now, SortedMap<String, PathState> changes) {
    SortedMap<String, PathState> evaluated = new TreeMap<>();
    changes.forEach((path, state) -> evaluated.put(path, observe(now, path, state)));
    Map<String, Map<Problem, FileFollower<?, ?>>> before = conflicts;
    conflicts = resolve();
    byPath.forEach((path, file) -> {
      if (changes.containsKey(path) || !Objects.equals(before.get(path), conflicts.get(path))) {
        evaluated.put(path, file.contents().otherProblems(List.copyOf(problemsOf(path).keySet())));
      }
    });
    return evaluated;
  }

  /** Returns the state for the reader of definitions. */
  private PathState observe(long now, String path, PathState state) {
    byPath.remove(path);
    removals.cancel(path);
    switch (state) {
      case PathState.Gone _ -> {
        withdrawals.removed(path);
        if (files.remove(path) && removals.delay(now, path)) {
          followers.values().forEach(each -> each.retain(path));
        } else {
          remove(path);
        }
      }
      case PathState.Unreadable _ -> unreadable(path);
      case PathState.Contents contents -> {
        files.add(path);
        try {
          return observe(path, contents, contents.format().readObject(path, contents.bytes()));
        } catch (DocumentException e) {
          unreadable(path);
        }
      }
    }
    return state;
  }

  private PathState observe(String path, PathState.Contents contents, Value.Obj top) {
    Map<Problem, FileFollower<?, ?>> problems;
    try {
      problems = read(path, top, contents.trust());
    } catch (DocumentException e) {
      unreadable(path);
      return new PathState.Unreadable(e.problem());
    }
    Problem obstacle = withdrawals.obstacle(path, top, problems.keySet());
    for (var each : followers.entrySet()) {
      if (top.has(each.getKey().name())) {
        byPath.put(path, new OfFile(contents, problems));
      } else if (obstacle == null) {
        var _ = each.getValue().read(path, top, contents.trust());
      } else {
        each.getValue().unreadable(path);
      }
    }
    // The reader of definitions would accept such a file as one without definitions.
    if (obstacle != null && SourceKind.classify(top, configKeys) == SourceKind.CONFIG) {
      byPath.remove(path);
      return new PathState.Unreadable(obstacle);
    }
    return contents;
  }

  private void remove(String path) {
    followers.values().forEach(each -> each.remove(path));
  }

  private void unreadable(String path) {
    followers.values().forEach(each -> each.unreadable(path));
  }

  /** Passes a file to the followers of the keys that it has. */
  private Map<Problem, FileFollower<?, ?>> read(
      String path, Value.Obj top, DefinitionPermissions trust) throws DocumentException {
    Map<Problem, FileFollower<?, ?>> problems = new LinkedHashMap<>();
    for (var each : followers.entrySet()) {
      FileFollower<?, ?> follower = each.getValue();
      if (top.has(each.getKey().name())) {
        ReadGuard.read(path, () -> follower.read(path, top, trust))
            .forEach(problem -> problems.putIfAbsent(problem, follower));
      }
    }
    return problems;
  }

  /**
   * The problems of the followed keys in one document, wherever it will be installed.
   *
   * @throws DocumentException if a follower fails unexpectedly
   */
  public static Set<Problem> check(ConfigSchema schema, String source, Value.Obj top)
      throws DocumentException {
    return new FollowedFiles(schema).read(source, top, DefinitionPermissions.FULL).keySet();
  }

  private Map<String, Map<Problem, FileFollower<?, ?>>> resolve() {
    Map<String, Map<Problem, FileFollower<?, ?>>> found = new HashMap<>();
    for (FileFollower<?, ?> follower : followers.values()) {
      for (Problem conflict : follower.resolve(order)) {
        var ofFile = found.computeIfAbsent(conflict.source(), _ -> new LinkedHashMap<>());
        if (ofFile.size() < Problems.MAX_KEPT) {
          ofFile.put(conflict, follower);
        }
      }
    }
    return found;
  }

  private Map<Problem, FileFollower<?, ?>> problemsOf(String path) {
    OfFile file = byPath.get(path);
    Map<Problem, FileFollower<?, ?>> all =
        new LinkedHashMap<>(file == null ? Map.of() : file.problems());
    all.putAll(conflicts.getOrDefault(path, Map.of()));
    return all;
  }

  /**
   * Withdraws what a file declares under one key, until the file is read again. If it turns out to
   * be gone, no Puppet run retains it: it may have been removed long ago.
   */
  public void forget(FollowedKey<?> key, String path) {
    Objects.requireNonNull(followers.get(key)).remove(path);
    files.remove(path);
    conflicts = resolve();
  }

  /** Who has found the problem; null if it is one of a definition. */
  public @Nullable FileFollower<?, ?> followerOf(Problem problem) {
    return problemsOf(problem.source()).get(problem);
  }

  /** What the followers keep of a refused file, as far as they tell. */
  public InEffect kept(String path) {
    return followers.values().stream()
        .flatMap(each -> each.kept(path).stream())
        .findFirst()
        .orElse(InEffect.NONE);
  }

  /** Sets whether a Puppet run is in progress; called before the changes of the run are read. */
  public void puppetRun(long now, boolean live) {
    removals.puppetRun(live);
    List<String> due = removals.takeDue(now);
    if (!due.isEmpty()) {
      due.forEach(this::remove);
      conflicts = resolve();
    }
  }

  /** Whether a removal waits for the end of the Puppet run. */
  public boolean keepsForRun() {
    return removals.awaitsRun();
  }

  /** The keys under which a removed file is still in effect. */
  public List<String> retainedKeys(String path) {
    List<String> keys = new ArrayList<>();
    for (var each : followers.entrySet()) {
      if (each.getValue().retains(path)) {
        keys.add(each.getKey().name());
      }
    }
    return keys;
  }

  public FollowedValues inEffect() {
    Map<FollowedKey<?>, Object> values = new LinkedHashMap<>();
    followers.forEach((key, follower) -> values.put(key, follower.inEffect()));
    return new FollowedValues(Collections.unmodifiableMap(values));
  }
}
