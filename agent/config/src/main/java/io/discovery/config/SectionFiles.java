package io.discovery.config;

import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.DefinitionSet.PathState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Determines which entries the files declare under one top-level key. Like a definition, an entry
 * takes effect without a reload, and the last good entries of a broken file stay in effect. Only
 * files that nobody but root and the agent's user can write are accepted.
 *
 * <p>Deterministic; used by one thread.
 */
public final class SectionFiles<T> {
  /** A top-level key with a list of objects. */
  public interface Section<T> {
    String key();

    /** Reads one object. The result is valid only if no problem was added. */
    T read(Fields fields);

    /** Why an entry cannot be in effect beside another one; empty if it can. */
    String conflict(T entry, T other);

    /** Most entries in effect. */
    int limit();
  }

  private record Entry<T>(T value, String path, Position at, String key) {}

  /** The last good entries of a file, and the problems of its present content. */
  private record OfFile<T>(PathState state, List<Entry<T>> entries, List<Problem> problems) {}

  private final Section<T> section;
  private final SortedMap<String, OfFile<T>> byPath = new TreeMap<>();
  private Map<String, List<Problem>> conflicts = Map.of();
  private List<T> inEffect = List.of();

  public SectionFiles(Section<T> section) {
    this.section = section;
  }

  /** The key of the section. */
  public String key() {
    return section.key();
  }

  /**
   * Reads the entries of changed files.
   *
   * @return the changes with the problems of their entries, and the unchanged files in which a
   *     conflict has begun or ended
   */
  public SortedMap<String, PathState> observe(SortedMap<String, PathState> changes) {
    changes.forEach(this::observe);
    Map<String, List<Problem>> before = conflicts;
    resolveConflicts();
    SortedMap<String, PathState> evaluated = new TreeMap<>(changes);
    byPath.forEach(
        (path, file) -> {
          boolean affected =
              changes.containsKey(path) || !Objects.equals(before.get(path), conflicts.get(path));
          if (affected && file.state() instanceof PathState.Contents contents) {
            List<Problem> all = new ArrayList<>(contents.otherProblems());
            all.addAll(problemsOf(path));
            evaluated.put(path, contents.otherProblems(all));
          }
        });
    return evaluated;
  }

  private void observe(String path, PathState state) {
    OfFile<T> before = byPath.remove(path);
    List<Entry<T>> lastGood = before == null ? List.of() : before.entries();
    OfFile<T> file =
        switch (state) {
          case PathState.Gone _ -> new OfFile<>(state, List.of(), List.of());
          case PathState.Contents contents when before != null || mayHaveKey(contents) ->
              read(path, contents, lastGood);
          case PathState.Contents _, PathState.Unreadable _ ->
              new OfFile<>(state, lastGood, List.of());
        };
    if (!file.entries().isEmpty() || !file.problems().isEmpty()) {
      byPath.put(path, file);
    }
  }

  /** Saves parsing thousands of definitions once more. */
  private boolean mayHaveKey(PathState.Contents contents) {
    return Keys.fold(new String(contents.bytes(), StandardCharsets.ISO_8859_1))
        .contains(Keys.fold(section.key()));
  }

  private OfFile<T> read(String path, PathState.Contents contents, List<Entry<T>> lastGood) {
    Value.Obj top;
    try {
      top = Documents.readObject(path, contents.bytes());
    } catch (DocumentException e) {
      // The reader of the definitions in the same file reports the problem.
      return new OfFile<>(contents, lastGood, List.of());
    }
    Problems problems = new Problems(path);
    Fields fields = Fields.of(top, problems);
    List<Entry<T>> entries = new ArrayList<>();
    for (Fields each : entries(fields, section.key())) {
      entries.add(new Entry<>(section.read(each), path, each.at(), each.path()));
      each.finish();
    }
    DefinitionPermissions trust = contents.trust();
    if (!entries.isEmpty() && !trust.commands()) {
      fields.refuse(
          section.key(),
          trust.reason().replaceFirst("^commands", "these entries"),
          trust.remedy().replace("\"args\"", '"' + section.key() + '"'));
    }
    return new OfFile<>(contents, problems.none() ? entries : lastGood, problems.all());
  }

  /** The objects under a key: a list of them, or a single one. */
  static List<Fields> entries(Fields top, String key) {
    return top.raw(key) instanceof Value.Obj one
        ? List.of(Fields.of(one, key, top.problems()))
        : top.children(key);
  }

  /** Of two entries in conflict, the first in the order of paths is in effect. */
  private void resolveConflicts() {
    List<Entry<T>> accepted = new ArrayList<>();
    Map<String, List<Problem>> found = new HashMap<>();
    for (OfFile<T> file : byPath.values()) {
      for (Entry<T> entry : file.entries()) {
        String why = conflict(entry, accepted);
        if (why.isEmpty()) {
          accepted.add(entry);
        } else {
          found
              .computeIfAbsent(entry.path(), _ -> new ArrayList<>())
              .add(
                  new Problem(
                      entry.path(),
                      entry.at(),
                      entry.key(),
                      "",
                      why,
                      "change or remove one of them"));
        }
      }
    }
    conflicts = found;
    inEffect = accepted.stream().map(Entry::value).toList();
  }

  private String conflict(Entry<T> entry, List<Entry<T>> accepted) {
    for (Entry<T> other : accepted) {
      String why = section.conflict(entry.value(), other.value());
      if (!why.isEmpty()) {
        return why + " the entry at " + other.path() + ":" + other.at().line();
      }
    }
    return accepted.size() < section.limit()
        ? ""
        : "there are more than " + section.limit() + " entries";
  }

  private List<Problem> problemsOf(String path) {
    OfFile<T> file = byPath.get(path);
    List<Problem> all = new ArrayList<>(file == null ? List.of() : file.problems());
    all.addAll(conflicts.getOrDefault(path, List.of()));
    return all.subList(0, Math.min(all.size(), Problems.MAX_KEPT));
  }

  /** The entries of all files that are in effect. */
  public List<T> inEffect() {
    return inEffect;
  }

  /** The files whose present entries are refused. */
  public Set<String> refusedFiles() {
    return byPath.entrySet().stream()
        .filter(each -> !each.getValue().problems().isEmpty())
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether the problem is one of this section, not of a definition in the same file. */
  public boolean has(Problem problem) {
    return problemsOf(problem.source()).contains(problem);
  }
}
